// Tests that each plan still shows its defect of libcmap 3.1.7 or libqb 2.0.6
// (findings-corosync.md and findings-libqb.md in docs/corosync). All are on the client's side, and
// need a fault or a second task to show.
#include <gtest/gtest.h>

#include <ostream>
#include <string>

#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace fixed_cases {
namespace {

struct Defect {
  std::string name;        // the plan's name
  Transport transport;     // the transport over which the defect shows
  std::string shows;       // a text in the trace, host level included
  std::string never = {};  // a text that the trace must not have
};

void PrintTo(const Defect& defect, std::ostream* out) { *out << defect.name; }

const Defect kDefects[] = {

    {"answers-shifted", Transport::kShm, "0 < 2 CS_OK\n"},
    {"answers-shifted", Transport::kShm, "0 < 3 CS_ERR_ACCESS\n"},
    {"answers-swapped", Transport::kShm, "0 < 2 CS_ERR_NOT_EXIST\n"},
    {"answers-swapped", Transport::kSocket, "0 < 4 CS_OK task=1\n"},
    {"first-connections-at-once", Transport::kShm, "0 < 2 CS_ERR_BAD_HANDLE\n"},
    {"first-connections-at-once", Transport::kSocket, "0 < 2 CS_ERR_BAD_HANDLE\n"},
    {"answer-of-another", Transport::kShm, "0 = crash SIGSEGV\n"},
    {"event-lost", Transport::kShm, "0 < 5 CS_OK ready=in\n", "0 ! 1 "},
    {"no-handle-ever-after", Transport::kShm, "0 < 1 CS_ERR_LIBRARY\n"},
    {"no-handle-ever-after", Transport::kSocket, "0 < 1 CS_ERR_LIBRARY\n"},
    {"wake-up-spins", Transport::kShm, "0 = livelock "},
    {"closed-twice", Transport::kShm, "0 | close 64 result=-9\n"},
    {"closed-twice", Transport::kSocket, "0 | close 64 result=-9\n"},
    {"shortcut-without-place", Transport::kShm, "0 < 3 CS_ERR_INVALID_PARAM\n"},
    {"shortcut-without-place", Transport::kShm, "0 = crash SIGSEGV\n"},
    {"statistics-beyond-buffer", Transport::kShm, "0 < 1 CS_OK type=uint64 len=8 "},
    {"statistics-beyond-buffer", Transport::kShm, "0 = crash SIGSEGV\n"},
    {"statistics-beyond-buffer", Transport::kSocket, "0 = crash SIGSEGV\n"},
    {"string-of-freed-memory", Transport::kShm,
     "2000000000 < 3 CS_ERR_INVALID_PARAM touched=value\n"},
    {"string-of-freed-memory", Transport::kSocket,
     "2000000000 < 3 CS_ERR_INVALID_PARAM touched=value\n"},
    {"connection-left-open", Transport::kShm, "0 < 2 CS_OK\n", "| shutdown "},
    {"connection-left-open", Transport::kSocket, "0 < 2 CS_OK\n", "| shutdown "},
};

class DefectTest : public testing::TestWithParam<Defect> {};

TEST_P(DefectTest, IsShownByItsPlan) {
  CMAPSIM_NEEDS_LIBCMAP();
  const Defect& defect = GetParam();
  const auto target = OpenForTest(defect.transport);
  ASSERT_NE(target, nullptr);
  const auto trace =
      target->Run(ReadPlan("fixtures/plans/defects/" + defect.name + ".yaml"), TraceLevel::kHost);
  ASSERT_TRUE(trace.has_value()) << trace.error();
  const size_t end = std::min<size_t>(trace->size(), 20'000);
  EXPECT_NE(trace->find(defect.shows), std::string_view::npos)
      << "expected " << defect.shows << trace->substr(trace->size() - end);
  if (!defect.never.empty()) {
    EXPECT_EQ(trace->find(defect.never), std::string_view::npos) << *trace;
  }
}

INSTANTIATE_TEST_SUITE_P(Each, DefectTest, testing::ValuesIn(kDefects));

}  // namespace
}  // namespace fixed_cases
}  // namespace cmapsim
