// The program behind cmap_cluster_test (conformance/cluster/defs.bzl): runs cmapsim on a cluster's
// plan, which writes JUnit XML with a test case for each clause.
//
//   cluster_runner tools/cmapsim cluster two-nodes.yaml
//   cluster_runner tools/cmapsim fuzz --runs=100 two-nodes.yaml
//
// Options that follow from Bazel's environment variables are put before the given ones.

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <exception>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "conformance/report/junit.h"
#include "sim/core/process/process.h"
#include "sim/core/shell.h"
#include "tools/bazel_variables.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

// Runs a command, and copies what it prints to standard output. A command or a path that cmapsim
// has wrapped gets one line again, because tools/for_user.sh replaces paths line by line.
ErrorOr<EndedProcess> RunAndShow(const std::vector<std::string>& words) {
  std::array<int, 2> ends = {};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return Error("a pipe cannot be made");
  const auto child =
      Spawn({.words = words, .descriptors = {{ends[1], STDOUT_FILENO}, {ends[1], STDERR_FILENO}}});
  close(ends[1]);
  EndedProcess ended;
  std::string line;
  const auto show = [&] {
    ended.output += line;
    static_cast<void>(WriteOutput({}, std::exchange(line, {})));  // the XML has it, too
  };
  bool in_indent = false;  // of a line that continues the one before
  for (char c = 0; read(ends[0], &c, 1) == 1;) {
    if (in_indent && c == ' ') continue;
    in_indent = c == '\n' && (line.ends_with(" \\") || line.ends_with("/\\"));
    if (in_indent) {
      line.pop_back();
      continue;
    }
    line += c;
    if (c == '\n') show();
  }
  show();
  close(ends[0]);
  if (!child) return Error(words[0] + ": " + child.error());
  ended.status = ShellStatus(AwaitEnd(*child));
  return ended;
}

// `mode`: cluster, sweep or fuzz.
std::vector<std::string> WordsOf(const BazelTest& bazel, const std::string& command,
                                 const std::string& mode, const std::vector<std::string>& given) {
  std::vector<std::string> words = {command, mode};
  if (mode == "cluster") {
    words.push_back("--trace=" +
                    fs::path(bazel.FindingsFolder()).replace_filename("cluster.trace").string());
  } else {
    words.insert(words.end(), {"--cluster", "--jobs=1", "--output=" + bazel.FindingsFolder(),
                               "--shard=" + std::to_string(bazel.shard_index + 1) + "/" +
                                   std::to_string(bazel.shard_total)});
  }
  if (!bazel.xml_output_file.empty()) words.push_back("--junit=" + bazel.xml_output_file);
  if (mode == "fuzz") words.push_back("--seed=" + std::to_string(bazel.seed.value_or(1)));
  words.insert(words.end(), given.begin(), given.end());
  return words;
}

// For a command that has ended before it could write its own.
std::string Junit(const EndedProcess& ended) {
  JunitSuite suite("cluster", "cluster");
  const std::string message = "cmapsim ended with status " + std::to_string(ended.status);
  const std::string error =
      JunitElement("error", {{"message", message}, {"type", "not complete"}}, ended.output);
  suite.AddCase("complete", error);
  return JunitDocument(suite.Text());
}

int Main(int argc, char** argv) {
  TakeSigpipe();
  if (argc < 4) return FailWith("expected CMAPSIM cluster|sweep|fuzz [OPTION]... PLAN");
  const auto bazel = BeginBazelTest();
  if (!bazel) return FailWith(bazel.error());
  const std::string mode = argv[2];
  const std::vector<std::string> given(argv + 3, argv + argc);
  auto ended = RunAndShow(WordsOf(*bazel, argv[1], mode, given));
  if (!ended) return FailWith(ended.error());
  if (mode == "cluster" && ended->status != kConforms) {
    std::string again = "again: cmapsim cluster";
    for (const std::string& word : given) again += " " + ShellWord(word);
    ended->output += again + "\n";
    if (auto written = WriteOutput({}, again + "\n"); !written) return FailWith(written.error());
  }
  if (bazel->xml_output_file.empty() || fs::exists(bazel->xml_output_file)) return ended->status;
  const auto written = WriteOutput(bazel->xml_output_file, Junit(*ended));
  return written ? ended->status : FailWith(written.error());
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) {
  cmapsim::g_speaker = "cmap_cluster_test";
  try {
    return cmapsim::Main(argc, argv);
  } catch (const std::exception& e) {
    return cmapsim::FailWith(std::string("an internal error: ") + e.what());
  }
}
