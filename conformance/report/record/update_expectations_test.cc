#include "conformance/report/record/update_expectations.h"

#include <gtest/gtest.h>

#include "conformance/report/made_up_reports.h"
#include "conformance/spec/expectations.h"

namespace cmapsim {
inline namespace report {
namespace made_up {
namespace {

constexpr char kHead[] = "# mine\ntarget: mine\nexpectations:\n";
constexpr char kAll[] =
    "  # why\n  - clause: cmap_dispatch.all\n    accept: [waited]\n    reason: slow\n"
    "    evidence: a.yaml\n";
constexpr char kOne[] =
    "  - {clause: cmap_dispatch.one, accept: [\"a, ]b\"], reason: b, evidence: c}\n";

SituationSummary SituationWithOutcome(const std::string& clause, const std::string& outcome,
                                      Verdict finding) {
  return {.clause = clause,
          .verdict = finding,
          .outcomes = {{outcome, 1}},
          .findings = {{outcome, finding}}};
}

TargetReport ReportOf(const std::vector<SituationSummary>& met) {
  TargetReport report = Report({}, met);
  report.target.version = "1.4.2";
  for (const SituationSummary& one : met) {
    report.results.push_back(
        Of(one.clause, "p", one.verdict, kPass, "it \"fails\"", "found/" + one.clause + ".yaml"));
  }
  return report;
}

std::string UpdatedExpectationsText(const std::string& text,
                                    const std::vector<SituationSummary>& met,
                                    std::string* said = nullptr) {
  const auto update = UpdateExpectations(text, {ReportOf(met)}, "cmapsim check");
  if (!update) return update.error();
  if (said != nullptr) {
    said->clear();
    for (const std::string& change : update->changes) *said += change + "\n";
  }
  // The new file must parse.
  const auto again = LoadExpectations(update->text, "new.yaml");
  return again ? update->text : again.error();
}

TEST(UpdateExpectationsTest, KeepsEntriesThatHoldOrWereNotMet) {
  const std::string text = std::string(kHead) + kAll + kOne;
  EXPECT_EQ(UpdatedExpectationsText(text, {}), text);
  EXPECT_EQ(
      UpdatedExpectationsText(text, {SituationWithOutcome("cmap_dispatch.all", "waited", kKnown)}),
      text);
}

TEST(UpdateExpectationsTest, WritesACrashWithoutItsSignal) {
  SituationSummary met = SituationWithOutcome("cmap_get.returns", "crash SIGSEGV", Verdict::kFail);
  met.outcomes.emplace_back("crash SIGBUS", 1);
  met.findings["crash SIGBUS"] = Verdict::kFail;
  const std::string text = UpdatedExpectationsText(kHead + std::string(kAll), {met});
  EXPECT_NE(text.find("accept: [\"crash\"]\n"), text.npos) << text;
}

TEST(UpdateExpectationsTest, WritesOneEntryWithTheFaultsThatAreToBlame) {
  const FaultEffect in_get = {"cmap_get.returns",
                              {SituationId::kErrnoInRequest, "malloc.ENOMEM"},
                              "crash in the call",
                              true};
  const FaultEffect in_dispatch = {"cmap_dispatch.returns",
                                   {SituationId::kErrnoInDispatch, "realloc.ENOMEM"},
                                   "crash in the call",
                                   true};
  FaultEffect innocent = in_get;
  innocent.fault = {SituationId::kErrnoInRequest, "recv.EINTR"};
  SituationSummary get = SituationWithOutcome("cmap_get.returns", "crash SIGABRT", kFail);
  get.suspects["crash SIGABRT"] = {{in_get}, {innocent, in_get}};
  SituationSummary dispatch = SituationWithOutcome("cmap_dispatch.all", "crash SIGABRT", kFail);
  dispatch.suspects["crash SIGABRT"] = {{in_dispatch}};
  EXPECT_EQ(UpdatedExpectationsText("target: mine\n", {get, dispatch}),
            "target: mine\nexpectations:\n  - clause: cmap_dispatch.returns:cmap_get.returns\n"
            "    calls: [malloc, realloc]\n    errnos: [ENOMEM]\n"
            "    accept: [\"crash in the call\"]\n    reason: \"Not explained yet. \"\n"
            "    evidence: \"cmapsim check\"\n");
}

TEST(UpdateExpectationsTest, AcceptsNoOtherErrnoOfACallAndNoOtherFunction) {
  const auto after = [](std::string_view clause, const char* fault) {
    return Suspects{{clause, {SituationId::kErrnoInRequest, fault}, "wrong result"}};
  };
  SituationSummary get = SituationWithOutcome("cmap_get.value", "another value", kFail);
  get.suspects["another value"] = {after("cmap_set.returns", "send.EINTR"),
                                   after("cmap_inc.returns", "send.EINTR"),
                                   after("cmap_set.returns", "recv.ENOMEM")};
  const auto known = LoadExpectations(UpdatedExpectationsText("target: mine\n", {get}), "new");
  ASSERT_TRUE(known);
  const auto accepts = [&known](std::string_view clause, const char* fault) {
    return known->Accepts(clause, {SituationId::kErrnoInRequest, fault}, "wrong result");
  };
  EXPECT_TRUE(accepts("cmap_inc.returns", "send.EINTR"));
  EXPECT_TRUE(accepts("cmap_set.returns", "recv.ENOMEM"));
  EXPECT_FALSE(accepts("cmap_set.returns", "send.ENOMEM"));
  EXPECT_FALSE(accepts("cmap_dec.returns", "send.EINTR"));
}

TEST(UpdateExpectationsTest, WritesARaceWithItsSituationAndNotWithItsFault) {
  SituationSummary race = SituationWithOutcome("cmap_dispatch.blocking", "blocked", kFail);
  race.situation = Situation(SituationId::kSeveralTasks).Id();
  race.suspects["blocked"] = {
      {{"cmap_dispatch.returns", SituationId::kUnderDeath, "never returns", true}}};
  const std::string text = UpdatedExpectationsText("target: mine\n", {race});
  EXPECT_NE(text.find("situation: " + race.situation), std::string::npos) << text;
}

TEST(UpdateExpectationsTest, DropsEntriesThatNoLongerShow) {
  std::string said;
  const auto kept = SituationWithOutcome("cmap_dispatch.all", "CS_OK", Verdict::kUnexpectedPass);
  EXPECT_EQ(UpdatedExpectationsText(std::string(kHead) + kAll + kOne, {kept}, &said),
            std::string(kHead) + "  # why\n" + kOne);
  EXPECT_EQ(said, "dropped: cmap_dispatch.all: [\"waited\"] no longer occurs\n");
  EXPECT_EQ(UpdatedExpectationsText(std::string(kHead) + kAll, {kept}),
            "# mine\ntarget: mine\nexpectations: []\n  # why\n");
}

TEST(UpdateExpectationsTest, AddsNewDeparturesWithTheirEvidence) {
  std::string said;
  const std::string entry =
      "  - clause: cmap_get.value\n    accept: [\"wrong\"]\n"
      "    reason: \"Not explained yet. it \\\"fails\\\"\"\n"
      "    evidence: \"found/cmap_get.value.yaml\"\n";
  const auto fails = SituationWithOutcome("cmap_get.value", "wrong", kFail);
  EXPECT_EQ(UpdatedExpectationsText(std::string(kHead) + kAll, {fails}, &said),
            std::string(kHead) + kAll + entry);
  EXPECT_EQ(said, "added: cmap_get.value: [\"wrong\"]\n");
  EXPECT_EQ(UpdatedExpectationsText("target: mine\nexpectations: []\n", {fails}),
            "target: mine\nexpectations:\n" + entry);
  EXPECT_EQ(UpdatedExpectationsText("target: mine\n", {fails}),
            "target: mine\nexpectations:\n" + entry);
}

TEST(UpdateExpectationsTest, AcceptsAnotherOutcomeAndSaysSo) {
  std::string said;
  const auto fails = SituationWithOutcome("cmap_dispatch.one", "blocked", kFail);
  EXPECT_EQ(UpdatedExpectationsText(std::string(kHead) + kOne, {fails}, &said),
            std::string(kHead) +
                "  - {clause: cmap_dispatch.one, accept: [\"a, ]b\", \"blocked\"], "
                "reason: b, evidence: c}\n");
  EXPECT_EQ(said, "now also accepted: cmap_dispatch.one: [\"blocked\"]\n");
}

TEST(UpdateExpectationsTest, AMendedDepartureIsNotExcusedAgain) {
  std::string said;
  const std::string text = std::string(kHead) + kAll + "    mended: 1.4.0\n";
  EXPECT_EQ(UpdatedExpectationsText(
                text, {SituationWithOutcome("cmap_dispatch.all", "waited", kFail)}, &said),
            text);
  EXPECT_EQ(said,
            "unchanged: cmap_dispatch.all: [\"waited\"] still fails the check, because it is "
            "marked as fixed in this version\n");
}

}  // namespace
}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
