// Compares runs of the system's libcmap with their recordings, and tests that a difference is
// reported.
//
// To record the runs again after an intended change, set CMAPSIM_RECORD to the directory of the
// recordings (see "Recorded runs" in docs/development/testing.md).
#include "conformance/fixed_cases/recorded_runs.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "conformance/targets/simulated/test_support.h"
#include "sim/core/process/files.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace fixed_cases {
namespace {

// Runs over shared memory are recorded first. Runs over sockets get a separate recording only if
// they differ.
void Record(const std::string& path, Transport transport, const std::string& trace) {
  if (transport == Transport::kShm) {
    std::ofstream(path) << trace;
    return;
  }
  const std::string own = path + "." + std::string(TransportName(transport));
  std::filesystem::remove(own);
  if (ReadWhole(path).value_or("") != trace) std::ofstream(own) << trace;
}

class RecordedRunsTest : public SimulatedTest {};

TEST_P(RecordedRunsTest, TheSystemsLibraryDoesWhatIsRecorded) {
  if (const char* const directory = std::getenv("CMAPSIM_RECORD")) {
    for (const auto& [file, plan] : ParseAll(PlansIn("recorded"))) {
      const auto trace = target_->Run(plan, TraceLevel::kApi);
      ASSERT_TRUE(trace.has_value()) << trace.error();
      Record(std::string(directory) + "/" + file.stem(), GetParam(), RecordingOf(*trace));
    }
    return;
  }
  // Runs all plans twice, so that the first plan also runs after the last one.
  for (int round = 0; round < 2; ++round) {
    const auto cases = RunRecordedPlans(*target_);
    ASSERT_TRUE(cases.has_value()) << cases.error();
    EXPECT_GT(cases->size(), 10U);
    for (const WrittenCase& one : *cases) {
      EXPECT_FALSE(one.unlike_corosync) << one.plan << ": " << one.detail;
    }
  }
}

WrittenCase CompareTexts(const std::string& recording, const std::string& trace) {
  return CompareWithRecording({"a.yaml", "# One key is read.\n"}, recording, trace);
}

TEST(RecordedRunTest, ALongRunIsRecordedByDigests) {
  std::string trace;
  for (int i = 0; i < 10'000; ++i) trace += "0 < 1 CS_OK\n";
  const std::string recording = RecordingOf(trace);
  EXPECT_LT(recording.size(), trace.size() / 20);
  EXPECT_FALSE(CompareTexts(recording, trace).unlike_corosync);
  EXPECT_TRUE(CompareTexts(recording, trace + "0 = finished\n").unlike_corosync);
  trace[trace.size() / 2 + 4] = '2';
  EXPECT_TRUE(CompareTexts(recording, trace).detail.starts_with("expected \"lines 5001-5100: "));
}

TEST(RecordedRunTest, ShowsTheFirstLineThatDiffers) {
  const std::string recording = "- > 0 get\n- < 0 CS_OK\n- = finished\n";
  EXPECT_FALSE(CompareTexts(recording, "0 > 0 get\n7 < 0 CS_OK\n7 = finished\n").unlike_corosync);
  const WrittenCase other =
      CompareTexts(recording, "0 > 0 get\n0 < 0 CS_ERR_ACCESS\n0 = finished\n");
  EXPECT_TRUE(other.unlike_corosync);
  EXPECT_EQ(other.detail,
            "expected \"- < 0 CS_OK\" (as in corosync 3.1.7), got \"- < 0 CS_ERR_ACCESS\"; test "
            "case: One key is read.");
  EXPECT_TRUE(CompareTexts(recording, "0 > 0 get\n").unlike_corosync);
  EXPECT_FALSE(CompareTexts(recording, "0 < 0 NOT_OFFERED\n").seen) << "a library that lacks it";
}

TEST(RecordedRunTest, IgnoresWhetherTheLibraryUsesLibqb) {
  const std::string recording = RecordingOf("0 * 0 host.send.short nth=1\n");
  EXPECT_FALSE(
      CompareTexts(recording, "0 * 0 host.send.short nth=1 caller=libcmap\n").unlike_corosync);
  EXPECT_TRUE(
      CompareTexts(recording, "0 * 0 host.send.short nth=2 caller=libcmap\n").unlike_corosync);
}

INSTANTIATE_TEST_SUITE_P(Transports, RecordedRunsTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace fixed_cases
}  // namespace cmapsim
