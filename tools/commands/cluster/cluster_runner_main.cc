// The program behind cmap_cluster_test (conformance/cluster/defs.bzl): runs cmapsim on a cluster's
// plan, which writes JUnit XML with a test case for each clause.
//
//   cluster_runner tools/cmapsim cluster two-nodes.yaml
//   cluster_runner tools/cmapsim fuzz --runs=100 two-nodes.yaml
//
// Options that follow from Bazel's environment variables are put before the given ones.

#include <csignal>
#include <filesystem>
#include <string>
#include <vector>

#include "sim/core/process/process.h"
#include "sim/core/shell.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/start/bazel_variables.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

// `mode`: cluster, table, sweep or fuzz.
std::vector<std::string> CommandLineForMode(const BazelTest& bazel, const std::string& command,
                                            const std::string& mode,
                                            const std::vector<std::string>& given) {
  std::vector<std::string> words = {command, mode == "table" ? "cluster" : mode};
  if (mode == "cluster") {
    words.push_back("--trace=" +
                    fs::path(bazel.FindingsDirectory()).replace_filename("cluster.trace").string());
  } else {
    words.insert(words.end(), {mode == "table" ? "--each-failure" : "--cluster", "--jobs=1",
                               "--output=" + bazel.FindingsDirectory(),
                               "--shard=" + std::to_string(bazel.shard_index + 1) + "/" +
                                   std::to_string(bazel.shard_total)});
  }
  if (!bazel.xml_output_file.empty()) words.push_back("--junit=" + bazel.xml_output_file);
  if (mode == "fuzz") words.push_back("--seed=" + std::to_string(bazel.seed.value_or(1)));
  words.insert(words.end(), given.begin(), given.end());
  return words;
}

int Main(int argc, char** argv) {
  if (argc < 4) return FailWith("expected CMAPSIM cluster|table|sweep|fuzz [OPTION]... PLAN");
  const auto bazel = BeginBazelTest();
  if (!bazel) return FailWith(bazel.error());
  NoteUnusedFilter(*bazel);
  const std::string mode = argv[2];
  const std::vector<std::string> given(argv + 3, argv + argc);
  std::signal(SIGCHLD, SIG_DFL);  // if it is ignored, the status of the child is lost
  // Bazel's SIGTERM at the timeout reaches the child too. Wait until that has written its results.
  InstallInterruptHandlers();
  const auto child = Spawn({.words = CommandLineForMode(*bazel, argv[1], mode, given)});
  if (!child) return FailWith(argv[1] + (": " + child.error()));
  const int status = ShellStatus(AwaitEnd(*child));
  if (mode != "cluster" || status == kConforms) return status;
  std::string again = "again: cmapsim cluster";
  for (const std::string& word : given) again += " " + ShellWord(word);
  static_cast<void>(WriteOutput({}, again + "\n"));
  return status;
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) {
  return cmapsim::RunTestProgram("cmap_cluster_test", &cmapsim::Main, argc, argv);
}
