#include "conformance/programs/findings/causes.h"

#include <gtest/gtest.h>

#include "conformance/programs/findings/program_report.h"
#include "conformance/programs/findings/source_places.h"

namespace cmapsim {
inline namespace programs {
namespace {

ProgramCause CauseInCallback(const std::string& stack, const std::string& of_other_thread = "") {
  ProgramOutcome run;
  run.injected = {stack};
  run.trace = "0 > 0 dispatch\n0 > 1 get key=app.limit\n" + of_other_thread +
              "0 * 0 service.process.kill\n0 < 1 CS_ERR_LIBRARY\n";
  const Trial trial = {{{.kind = FaultKind::kServiceProcessKill}}, {}};
  CauseTable table;
  table.Add(0, {FindingKind::kCrash, ""}, run, trial);
  std::vector<ProgramCause> causes = table.Take();
  NameCauses(causes, {});
  return causes.at(0);
}

TEST(ProgramCause, NamesACallThatTheStackLacksAndKeepsItsId) {
  const ProgramCause cause = CauseInCallback("libcmap.so.4+0x2678 app:main");
  EXPECT_EQ(SentenceOnInjection(cause),
            "the fault is injected into cmap_get, which returns CS_ERR_LIBRARY");
  EXPECT_EQ(cause.id, "crash-service.process.kill");
}

TEST(ProgramCause, DoesNotCallTheDelayOfARaceAFault) {
  ProgramCause cause = CauseInCallback("libcmap.so.4+0x2678 app:main");
  cause.trial = {{{.kind = FaultKind::kServiceReplyDelay, .delay_ns = 20 * kMillisecond}}, {}};
  cause.trial.steps.emplace_back().key = "app.limit";
  EXPECT_EQ(SentenceOnInjection(cause), "");
}

TEST(ProgramCause, DoesNotNameTheCallOfAnotherThread) {
  EXPECT_EQ(CauseInCallback("libqb.so.100:qb_loop_run app:main").site.function, "");
  EXPECT_EQ(CauseInCallback("libcmap.so.4+0x2678 app:main", "0 > 2 set task=1\n").site.function,
            "");
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
