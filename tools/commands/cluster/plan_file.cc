#include "tools/commands/cluster/plan_file.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <string_view>
#include <vector>

#include "conformance/cluster/known_settings.h"
#include "conformance/cluster/notes.h"
#include "conformance/cluster/pacemaker/cib.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/runner/stack_setup.h"
#include "conformance/fixed/read_file.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"
#include "sim/corosync/nodelist.h"

namespace cmapsim {
inline namespace tools {
namespace {

bool NeedsOtherBuild(const ClusterPlan& plan) {
  return std::ranges::count(plan.nodes, 1, &PlannedNode::build) > 0 ||
         std::ranges::count(plan.steps, 1, &ClusterStep::build) > 0;
}

// The field of a plan that names such a file. Empty: it is none of these.
std::string_view FieldOfFile(std::string_view text) {
  if (text.find("<configuration") != text.npos || text.starts_with("\xff\xfe<")) return "cib";
  const bool is_plan = IsClusterPlan(text) || text.find("cmapsim:") != text.npos;
  for (std::string_view rest = text; !is_plan && !rest.empty();) {
    const ConfigurationLine line(TakeTo(rest, "\n"));
    if (line.kind == ConfigurationLine::kOpens && line.name.ends_with("totem"))
      return "configuration";
  }
  return !is_plan && text.find("SBD_") != text.npos ? "sbd" : "";
}

int RingsIn(const std::vector<Setting>& settings) {
  int rings = 1;
  for (const Setting& setting : settings) {
    const std::string_view name = NameOfSetting(setting.key);
    if (name.starts_with("ring") && name.ends_with("_addr") && IsKnownSetting(setting.key)) {
      rings = std::max(rings, name[4] - '0' + 1);
    }
  }
  return rings;
}

// A plan for the files of a real cluster, each of which is known by what it has.
ErrorOr<std::string> PlanForFiles(const std::vector<std::string>& paths) {
  std::map<std::string_view, std::string> fields;
  for (const std::string& path : paths) {
    const auto text = ReadSettingsFile(path);
    if (!text) return Error(text.error());
    const std::string_view field = FieldOfFile(*text);
    if (field.empty() || !fields.emplace(field, path).second) {
      return Error(path +
                   (field.empty() ? ": is of an unknown type" : ": is the second of its kind") +
                   "; expected one plan, or a corosync.conf, what `cibadmin -Q` writes, and "
                   "optionally sbd's settings");
    }
  }
  if (!fields.contains("configuration"))
    return Error("the cluster's corosync.conf is missing; expected it beside " + paths[0]);
  std::string plan = "cmapsim: 1\ntalk: none\n";
  for (const auto& [field, path] : fields)
    plan.append(field)
        .append(": ")
        .append(FormatScalar(std::filesystem::absolute(path).native()))
        .append("\n");
  return plan;
}

// False only if a whole run shows that no command does.
bool MayRegisterDevice(const ClusterPlan& plan, const Builds& builds) {
  const auto run = RunCluster(plan, builds);
  return !run || run->trouble ||
         std::ranges::any_of(run->trace.events, [](const ClusterEvent& event) {
           const auto* const done = event.If<ev::Effect>();
           return done != nullptr && (done->effect == CommandEffect::kRegistersDevice ||
                                      done->effect == CommandEffect::kUsesSockets);
         });
}

}  // namespace

ErrorOr<ClusterPlanFile> ReadClusterPlan(std::vector<std::string> paths,
                                         const ErrorOr<Builds>& builds) {
  // What an example names stands beside it.
  for (std::string& path : paths) {
    if (std::error_code error; !std::filesystem::exists(path, error))
      path = FindShippedFile(path).value_or(path);
  }
  const std::string& path = paths.front();
  auto text = paths.size() == 1 ? ReadFile(path) : std::string();
  if (!text) return Error("plan " + path + ": " + text.error());
  const bool is_of_files =
      paths.size() > 1 || (!IsClusterPlan(*text) && !FieldOfFile(*text).empty());
  if (is_of_files && !(text = PlanForFiles(paths))) return Error(text.error());
  const auto names_in = [](const std::string& configuration) {
    return ReadFile(configuration).and_then([](const std::string& all) {
      return ConfigurationFile::Check(all).map([&] { return NamesInNodelist(all); });
    });
  };
  PlanSource source;
  auto plan = ParseClusterPlan(*text, is_of_files ? "" : path, names_in, &source);
  // A command may only mention the device's daemons, as `grep` does.
  if (source.device_starter == PlanSource::kCommands &&
      (!plan || (builds && !MayRegisterDevice(*plan, *builds)))) {
    source = {.device_starter = PlanSource::kCmapsim};
    plan = ParseClusterPlan(*text, path, names_in, &source);
  }
  if (!plan) return Error(plan.error());
  auto notes = CheckStack(*plan);
  if (!notes) return Error(notes.error());
  const std::string own =
      plan->configuration.empty() ? "" : ReadFile(plan->configuration).value_or("");
  const int rings =
      std::max({plan->rings, RingsIn(ConfigurationFile(own).settings()), RingsIn(source.settings)});
  return ClusterPlanFile{*plan, source, rings, is_of_files, std::move(*notes)};
}

ErrorOr<void> KeepIfStream(const ClusterPlan& plan, const std::string& folder,
                           std::vector<std::string>& paths) {
  const std::string& first = paths.front();
  std::error_code error;
  if (first != "-" && !first.starts_with("/dev/fd/") && first != "/dev/stdin" &&
      !std::filesystem::is_other(first, error)) {
    return {};
  }
  const std::string text = FormatClusterPlan(plan);
  paths = {folder + "/plan-" + Sha256Hex(text).substr(0, 8) + ".yaml"};
  return WriteFindingFile(paths.front(), text);
}

void SayNotes(const ClusterPlanFile& file, const Builds& builds) {
  const ClusterPlan& plan = file.plan;
  const auto say = [](const std::vector<std::string>& notes) {
    for (const std::string& note : notes) Inform("cmapsim: note: " + note);
  };
  // A daemon has the name of each key that it reads among its strings.
  const auto build_knows = [&](const std::string& key) {
    return std::ranges::any_of(std::array{&builds.first, &builds.other}, [&](const auto* build) {
      return ReadFile(build->daemon).value_or("").find('\0' + key + '\0') != std::string::npos;
    });
  };
  PlanSource own = {.file = plan.configuration};
  if (!own.file.empty())
    own.settings = ConfigurationFile(ReadFile(own.file).value_or("")).settings();
  say(NotesOnSettings(own, build_knows));
  say(NotesOnSettings(file.source, build_knows));
  say(file.notes);
  say(NotesOnCuts(plan, file.source, file.rings));
  say(NotesOnNodelist(plan, file.source, ConfigurationFor(plan, builds).value_or("")));
  if (NeedsOtherBuild(plan) && !builds.has_other) {
    say({"without --other=BUILD, the other build is the first one"});
  }
}

}  // namespace tools
}  // namespace cmapsim
