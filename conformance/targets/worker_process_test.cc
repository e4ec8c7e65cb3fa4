#include "conformance/targets/worker_process.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace targets {
namespace {

TEST(WorkerProcess, StopsACaseThatDoesNotEndWithoutCallingItAHang) {
  // The worker sends its greeting, a message of one byte, and never answers.
  auto worker = WorkerProcess::Start(
      {.executable = "/bin/sh",
       .arguments = {"-c", R"(printf '\001\000\000\000R' >&3; exec sleep 1000)"},
       .names_descriptors = false,
       .library_directory = "",
       .hang_sleep_ms = 1'000'000,
       .silence_ms = 2'000});
  ASSERT_TRUE(worker.has_value()) << worker.error();
  const auto trace = (*worker)->Run(Plan(), TraceLevel::kApi);
  ASSERT_FALSE(trace.has_value()) << *trace;
  EXPECT_NE(trace.error().find("timed out after 2s"), std::string::npos) << trace.error();
  EXPECT_TRUE((*worker)->died());
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim
