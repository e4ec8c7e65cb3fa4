#include "sim/core/process/process.h"

#include <gtest/gtest.h>
#include <sys/prctl.h>

#include <cstdlib>

#include "sim/core/process/proc.h"

namespace cmapsim {
inline namespace core {
namespace {

TEST(OutputOf, IsWhatTheProgramPrinted) {
  EXPECT_EQ(OutputOf({"printf", "one two"}), "one two");
  EXPECT_EQ(OutputOf({"sh", "-c", "echo $GREETING; echo ignored >&2"}, {"GREETING=hello"}),
            "hello\n");
  // This output is larger than a pipe's buffer.
  EXPECT_EQ(OutputOf({"head", "-c", "300000", "/dev/zero"})->size(), 300'000u);
}

TEST(OutputOf, IsNothingWhereTheProgramFailsOrIsMissing) {
  EXPECT_EQ(OutputOf({"false"}), std::nullopt);
  EXPECT_EQ(OutputOf({"/no/such/program"}), std::nullopt);
  EXPECT_EQ(OutputOf({"sh", "-c", "kill -9 $$"}), std::nullopt);
}

// Of two variables with one name, the dynamic linker and the shell take the last.
TEST(OutputOf, ReplacesAVariableOfTheCaller) {
  setenv("CMAPSIM_WHOSE", "the caller's", 1);
  EXPECT_EQ(OutputOf({"sh", "-c", "echo $CMAPSIM_WHOSE"}, {"CMAPSIM_WHOSE=new"}), "new\n");
}

TEST(StatOf, IsNotMisledByTheNameOfAThread) {
  char name[16] = {};
  prctl(PR_GET_NAME, name);
  prctl(PR_SET_NAME, "a) T 1 (b");
  const ProcStat stat = StatOf("/proc/thread-self");
  prctl(PR_SET_NAME, name);
  EXPECT_EQ(stat.state, 'R');
  EXPECT_GT(stat.page_faults, 0);
  EXPECT_EQ(StatOf(ProcOf(-1)).state, '?');
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
