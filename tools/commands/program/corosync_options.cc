#include "tools/commands/program/corosync_options.h"

#include <cstdio>

#include "conformance/cluster/plan/cluster_files.h"
#include "sim/core/files/encoding.h"
#include "sim/core/files/read_file.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/service/model/configured_keys.h"
#include "sim/world/bounds.h"
#include "sim/world/corosync/configuration.h"
#include "tools/commands/core/target/own_command.h"

namespace cmapsim {
inline namespace tools {
namespace {

ErrorOr<std::string> ReadConfiguration(const std::string& path, bool& is_converted) {
  const auto bytes = ReadFile(path);
  auto text = bytes.and_then(&DecodeText);
  if (!text) return text;
  if (auto valid = ConfigurationFile::Check(*text); !valid) return Error(valid.error());
  is_converted = NeedsConversion(*bytes);
  if (is_converted)
    std::fprintf(stderr, "cmapsim: note: %s\n", NoteOnConversion("--config=" + path).c_str());
  return text;
}

}  // namespace

std::string RealCorosyncOptions::Words() const {
  if (build.empty()) return {};
  return (build == kMachinesCorosync ? " --corosync" : PathOptionWord("--corosync", build)) +
         PathOptionWord("--config", configuration);
}

void AddCorosyncOptions(CommandLine& line, RealCorosyncOptions& options) {
  line.AddFlag("--corosync", takes::kBuild, options.build, kMachinesCorosync,
               "Use a real corosync: the installed one, or the one in --corosync=BUILD");
  line.AddOption("--config", takes::kInputFile, options.configuration,
                 "corosync.conf of the cluster; every node that it lists has joined");
}

ErrorOr<void> AddSimulatedCluster(const RealCorosyncOptions& options, Plan& plan) {
  if (!options.build.empty() || options.configuration.empty()) return {};
  const std::string option = "--config=" + options.configuration;
  if (plan.cluster.nodes > 0 || !plan.cluster.config.empty())
    return Error("both `cluster` and " + option + " define the nodes; remove one");
  bool is_converted = false;
  return ReadConfiguration(options.configuration, is_converted)
      .and_then([&plan](const std::string& text) -> ErrorOr<void> {
        if (ConfigurationFile(text).settings().empty()) return Error("the file has no settings");
        plan.cluster.config = text;
        return model::CheckCluster(plan.cluster);
      })
      .map_error([&option](const std::string& error) { return option + ": " + error; });
}

ErrorOr<std::optional<CorosyncSetup>> SetupOf(const RealCorosyncOptions& options) {
  if (options.build.empty()) return std::nullopt;
  const auto build = FindCorosyncBuild(options.build);
  if (!build) return Error(build.error());
  if (options.configuration.empty()) {
    return SetUpCorosync(*build, ClusterConfigurationOf({"node1"}, /*rings=*/1, build->encryption));
  }
  const std::string option = "--config=" + options.configuration + ": ";
  bool is_converted = false;
  const auto text = ReadConfiguration(options.configuration, is_converted);
  if (!text) return Error(option + text.error());
  std::fprintf(
      stderr, "cmapsim: %s%s, except that cmapsim overrides the log, state and watchdog settings\n",
      option.c_str(), is_converted ? "used after conversion" : "used unchanged");
  auto setup = SetUpCorosync(*build, *text);
  if (setup) setup->file = options.configuration;
  if (!setup || setup->nodes.size() <= kMostNodes) return setup;
  return Error(option + "has " + std::to_string(setup->nodes.size()) + " nodes; expected at most " +
               std::to_string(kMostNodes));
}

}  // namespace tools
}  // namespace cmapsim
