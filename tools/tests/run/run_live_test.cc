// Whole programs beside a real corosync and beside the simulated service: what they print is the
// same.
//
// The programs do not depend on when things happen, so that their output is one text. The same
// holds for cmapsim's service in a daemon's place.
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

#include "sim/plan/plan.h"
#include "sim/world/corosync/local/daemon.h"
#include "sim/world/sandbox/sandbox.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr char kCorosync[] = "/usr/sbin/corosync";

// What the command prints, and how it ended.
std::string OutputOf(const std::string& command) {
  FILE* const pipe = popen((command + " </dev/null").c_str(), "r");
  if (pipe == nullptr) return "cannot start " + command;
  std::string output;
  std::array<char, 4096> block;
  while (const size_t n = fread(block.data(), 1, block.size(), pipe))
    output.append(block.data(), n);
  return output + "status " + std::to_string(pclose(pipe)) + "\n";
}

class RunLiveTest : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override {
    if (access(kCorosync, X_OK) != 0) {
      GTEST_SKIP() << kCorosync << " is missing: install the package corosync";
    }
    if (const auto missing = SandboxUnavailable()) GTEST_SKIP() << *missing;
  }

  static std::string OutputWithRealDaemon(const std::string& program) {
    const auto output = RunInSandbox([&]() -> std::string {
      Daemon daemon({.transport = GetParam()});
      if (const auto started = daemon.Start(); !started) return started.error();
      return OutputOf(program);
    });
    return output ? *output : output.error();
  }

  static std::string OutputWithSimulatedService(const std::string& program) {
    const std::string plan = testing::TempDir() + "/transport.yaml";
    std::ofstream(plan) << "cmapsim: 1\ntransport: " << TransportName(GetParam()) << "\n";
    return OutputOf("tools/cmapsim run --plan=" + plan + " -- " + program);
  }
};

TEST_P(RunLiveTest, ProgramsPrintTheSame) {
  // Each row has a program, and a part of its output that shows that it has done its work.
  const std::pair<std::string, std::string> rows[] = {
      {"cmap_descriptor", "SO_PEERCRED: 0, "},
      {"close_range", "get: 1\nstatus 0\n"},
      {"sharing " + testing::TempDir() + "/socket", "heard of test.a: event 4, value 1\n"}};
  for (const auto& [name, text] : rows) {
    SCOPED_TRACE(name);
    const std::string program = "fixtures/programs/" + name;
    const std::string live = OutputWithRealDaemon(program);
    EXPECT_NE(live.find(text), live.npos) << live;
    EXPECT_EQ(OutputWithSimulatedService(program), live);
  }
}

// What a daemon shows of its machine and of what was before: keys, or the beginnings of keys.
constexpr std::array kNotCompared = {"system.qb_ipc_type ", "stats.knet.node1.link0.",
                                     "stats.ipcs.global.closed "};

// The first line in which the two differ, or nothing.
std::string FirstDifference(const std::string& left, const std::string& right) {
  std::istringstream left_lines(left);
  std::istringstream right_lines(right);
  std::string command;
  std::string a;
  std::string b;
  while (true) {
    const bool more = static_cast<bool>(std::getline(left_lines, a));
    if (more != static_cast<bool>(std::getline(right_lines, b)))
      return command + ": one is shorter";
    if (!more) return "";
    if (a.starts_with("$")) command = a;
    const bool compared =
        std::none_of(kNotCompared.begin(), kNotCompared.end(),
                     [&](const char* key) { return a.starts_with(key) && b.starts_with(key); });
    if (compared && a != b) return command + ": " + a + " | " + b;
  }
}

TEST_P(RunLiveTest, CorosyncCmapctlPrintsTheSameWhenServed) {
  const std::string program = "bash fixtures/cmapctl/run_lines.sh fixtures/cmapctl/lines.txt";
  const std::string live = OutputWithRealDaemon(program);
  const std::string transport(TransportName(GetParam()));
  const std::string served =
      OutputOf("tools/cmapsim serve --transport=" + transport + " -- " + program);
  constexpr int kLines = 100;
  EXPECT_GE(std::count(live.begin(), live.end(), '$'), kLines);
  EXPECT_EQ(FirstDifference(served, live), "");
}

INSTANTIATE_TEST_SUITE_P(Transports, RunLiveTest,
                         testing::Values(Transport::kShm, Transport::kSocket),
                         [](const auto& info) {
                           return info.param == Transport::kShm ? "Shm" : "Socket";
                         });

}  // namespace
}  // namespace tools
}  // namespace cmapsim
