// Helpers for tests that run plans: the paths of worker and library, a fixture with a target, and
// functions that read and run plans.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/targets/simulated/simulated_target.h"
#include "sim/core/process/files.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace targets {

inline constexpr char kWorkerForTest[] = "sim/host/worker";
inline constexpr char kLibraryForTest[] = "../system/lib/x86_64-linux-gnu/libcmap.so.4";

#define CMAPSIM_NEEDS_LIBCMAP()                                                     \
  do {                                                                              \
    if (!std::filesystem::exists(kLibraryForTest)) {                                \
      GTEST_SKIP() << "no libcmap.so.4 is installed; install the package libcmap4"; \
    }                                                                               \
  } while (false)

// Opens a simulated target. After an error it fails the test and returns null.
inline std::unique_ptr<SimulatedTarget> OpenForTest(Transport transport,
                                                    const std::string& library = kLibraryForTest) {
  auto target =
      SimulatedTarget::Open({.worker = kWorkerForTest, .library = library, .transport = transport});
  if (!target) {
    ADD_FAILURE() << target.error();
    return nullptr;
  }
  return std::move(*target);
}

// The parameters shm and socket, for INSTANTIATE_TEST_SUITE_P.
inline auto BothTransports() { return testing::Values(Transport::kShm, Transport::kSocket); }
inline std::string NameOfTransport(const testing::TestParamInfo<Transport>& info) {
  return info.param == Transport::kShm ? "Shm" : "Socket";
}

// A fixture with a target on the virtual host, once for each transport. By default its library is
// the machine's libcmap.
class SimulatedTest : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    target_ = OpenForTest(GetParam(), Library());
    ASSERT_NE(target_, nullptr);
  }
  [[nodiscard]] virtual std::string Library() const { return kLibraryForTest; }

  std::unique_ptr<SimulatedTarget> target_;
};

// Reads and parses a plan file. An error fails the test, here and in the functions below.
inline Plan ReadPlan(const std::string& path) {
  const auto plan = ParsePlan(ReadWhole(path).value_or(""), path);
  EXPECT_TRUE(plan) << plan.error();
  return plan.value_or(Plan());
}

// Parses a plan from YAML text that lacks the line with the format's version.
inline Plan PlanOf(std::string_view text) {
  const auto plan = ParsePlan("cmapsim: 1\n" + std::string(text), "test");
  EXPECT_TRUE(plan) << plan.error();
  return plan.value_or(Plan());
}

// Runs the plan on the target, and returns its trace.
inline std::string TraceOf(Target& target, const Plan& plan, TraceLevel level = TraceLevel::kApi) {
  const auto trace = target.Run(plan, level);
  EXPECT_TRUE(trace) << trace.error();
  return std::string(trace.value_or(""));
}

// Runs the plan, and returns the detailed trace, which also has the interposed calls.
inline std::string HostTraceOf(Target& target, const Plan& plan) {
  return TraceOf(target, plan, TraceLevel::kHost);
}

// The paths of all plans in fixtures/plans, sorted.
inline std::vector<std::string> PlanFiles() {
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("fixtures/plans")) {
    if (entry.path().extension() == ".yaml") files.push_back(entry.path());
  }
  std::sort(files.begin(), files.end());
  return files;
}

}  // namespace targets
}  // namespace cmapsim
