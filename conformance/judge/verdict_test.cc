#include "conformance/judge/verdict.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace judge {
namespace {

constexpr SituationId kOnlyStale = SituationId::kOnlyDeletedTrackers;
constexpr char kAsCorosync[] = "CS_ERR_BAD_HANDLE, 0 callbacks";

Observation Seen(std::string_view clause, Situation situation, std::string outcome,
                 Conformity conformity) {
  return {clause, std::move(situation), std::move(outcome), conformity, 0, {}};
}

Expectations OwnExpectations(const std::string& expectations) {
  auto own = LoadExpectations("target: mine\nexpectations:" + expectations, "own.yaml");
  EXPECT_TRUE(own.has_value()) << own.error();
  return own.value_or(Expectations());
}

std::string BothVerdictsText(const Judgement& j) {
  return std::string(VerdictName(j.documented)) + " / " + std::string(VerdictName(j.compatible));
}

std::string VerdictsForCorosync(const Observation& seen, std::string_view version) {
  return BothVerdictsText(
      JudgementOf(seen, CorosyncExpectations(), {.corosync = std::string(version)}));
}

TEST(VerdictTest, AKeptPromisePasses) {
  const auto seen = Seen("cmap_dispatch.one", {}, "CS_OK, 1 callback", Conformity::kConforms);
  EXPECT_EQ(VerdictsForCorosync(seen, ""), "pass / pass");
  EXPECT_EQ(VerdictsForCorosync(seen, "3.1.7"), "pass / pass");
}

TEST(VerdictTest, ADepartureFails) {
  const auto seen = Seen("cmap_dispatch.one", {}, "blocked", Conformity::kDeparts);
  EXPECT_EQ(VerdictsForCorosync(seen, ""), "fail / fail");
}

TEST(VerdictTest, AKnownDepartureIsExpectedAndCompatible) {
  const auto seen = Seen("cmap_dispatch.one", kOnlyStale, kAsCorosync, Conformity::kDeparts);
  EXPECT_EQ(VerdictsForCorosync(seen, ""), "expected fail / pass");
  EXPECT_EQ(VerdictsForCorosync(seen, "3.1.7"), "expected fail / pass");
}

TEST(VerdictTest, AnotherDepartureInAKnownSituationFails) {
  const auto seen =
      Seen("cmap_dispatch.one", kOnlyStale, "CS_OK, 0 callbacks", Conformity::kDeparts);
  EXPECT_EQ(VerdictsForCorosync(seen, "3.1.7"), "fail / fail");
}

Expectations CopyOfShippedFile() {
  return LoadExpectations(CorosyncExpectationsText(), "copy.yaml").value();
}

TEST(VerdictTest, ABackportedFixPassesUnderTheShippedFile) {
  const auto seen =
      Seen("cmap_dispatch.one", kOnlyStale, "CS_OK, 1 callback", Conformity::kConforms);
  EXPECT_EQ(VerdictsForCorosync(seen, "3.1.7-1+deb12u2"), "pass / pass");
}

TEST(VerdictTest, AVersionWithoutItsKnownDeparturePassesUnexpectedlyUnderAUsersFile) {
  const auto seen =
      Seen("cmap_dispatch.one", kOnlyStale, "CS_OK, 1 callback", Conformity::kConforms);
  const auto of = [&, copy = CopyOfShippedFile()](const std::string& version) {
    return BothVerdictsText(JudgementOf(seen, copy, {.corosync = version}));
  };
  EXPECT_EQ(of("3.1.7"), "unexpected pass / unexpected pass");
  EXPECT_EQ(of("3.1.7-1+deb12u2"), "unexpected pass / unexpected pass");
  EXPECT_EQ(of("3.0.0"), "unexpected pass / unexpected pass");
  EXPECT_EQ(of("3.2.70"), "pass / pass");
  EXPECT_EQ(of(""), "pass / pass") << "an unknown build may do either";
}

TEST(VerdictTest, TheVersionMayStandInTheFile) {
  Expectations corosync = CopyOfShippedFile();
  corosync.version = "3.1.7";
  const auto seen =
      Seen("cmap_dispatch.one", kOnlyStale, "CS_OK, 1 callback", Conformity::kConforms);
  EXPECT_EQ(BothVerdictsText(JudgementOf(seen, corosync, {})), "unexpected pass / unexpected pass");
  EXPECT_EQ(BothVerdictsText(JudgementOf(seen, corosync, {.corosync = "9.0.0"})), "pass / pass");
}

TEST(VerdictTest, AMendedDepartureFailsIfItShowsAgain) {
  const Expectations own = OwnExpectations(
      "\n  - {clause: cmap_dispatch.all, accept: [waited], versions: 1.0.0..1.4.2, mended: 1.5.0,"
      " reason: slow, evidence: a.yaml}\n");
  const auto shown = Seen("cmap_dispatch.all", {}, "waited", Conformity::kDeparts);
  const auto kept = Seen("cmap_dispatch.all", {}, "CS_OK", Conformity::kConforms);
  const auto of = [&own](const Observation& seen, const std::string& version) {
    return VerdictName(JudgementOf(seen, own, {.corosync = version}).documented);
  };
  EXPECT_EQ(of(shown, "1.4.0"), "expected fail");
  EXPECT_EQ(of(kept, "1.4.0"), "unexpected pass");
  EXPECT_EQ(of(shown, "1.4.3"), "expected fail") << "nobody has looked";
  EXPECT_EQ(of(kept, "1.4.3"), "pass");
  EXPECT_EQ(of(shown, "1.5.0"), "fail");
  EXPECT_EQ(of(kept, "1.5.0"), "pass");
}

TEST(VerdictTest, UndocumentedOutcomesAreOnlyComparedWithCorosync) {
  const auto alike = Seen("undocumented.order.changes", {}, "in the order of the changes",
                          Conformity::kUndocumented);
  EXPECT_EQ(VerdictsForCorosync(alike, ""), "pass / pass");
  const auto unlike = Seen("undocumented.order.changes", {}, "not in the order of the changes",
                           Conformity::kUndocumented);
  EXPECT_EQ(VerdictsForCorosync(unlike, ""), "pass / fail");
  const auto unrecorded = Seen("undocumented.null_output", {SituationId::kFunction, "cmap_get"},
                               "crash", Conformity::kUndocumented);
  EXPECT_EQ(VerdictsForCorosync(unrecorded, ""), "pass / inconclusive");
}

TEST(VerdictTest, ATargetsOwnExpectationExcusesItself) {
  const Expectations own = OwnExpectations(
      "\n  - {clause: cmap_dispatch.all, accept: [waited], reason: slow, evidence: a.yaml}\n"
      "  - {clause: undocumented.order.changes, accept: [not in the order of the changes], "
      "reason: threads, evidence: b.yaml}\n");
  EXPECT_EQ(BothVerdictsText(JudgementOf(
                Seen("cmap_dispatch.all", {}, "waited", Conformity::kDeparts), own, {})),
            "expected fail / expected fail");
  EXPECT_EQ(BothVerdictsText(
                JudgementOf(Seen("undocumented.order.changes", {},
                                 "not in the order of the changes", Conformity::kUndocumented),
                            own, {})),
            "pass / expected fail");
}

TEST(VerdictTest, ATargetMayKeepAPromiseThatCorosyncBreaks) {
  const auto seen =
      Seen("cmap_dispatch.one", kOnlyStale, "CS_OK, 1 callback", Conformity::kConforms);
  EXPECT_EQ(BothVerdictsText(JudgementOf(seen, OwnExpectations(" []\n"), {})), "pass / pass");
  const auto broken = Seen("cmap_dispatch.one", kOnlyStale, kAsCorosync, Conformity::kDeparts);
  EXPECT_EQ(BothVerdictsText(JudgementOf(broken, OwnExpectations(" []\n"), {})), "fail / pass");
}

TEST(VerdictTest, UnknownIsNeverAPass) {
  const auto injected =
      Seen("cmap_set.returns", SituationId::kFaultInCall, "CS_ERR_INTERRUPT", Conformity::kUnknown);
  EXPECT_EQ(VerdictsForCorosync(injected, ""), "inconclusive / inconclusive");
  const auto open =
      Seen("cmap_set.returns", SituationId::kTooManyOrders, "not judged", Conformity::kUnknown);
  EXPECT_EQ(VerdictsForCorosync(open, ""), "inconclusive / inconclusive");
}

TEST(VerdictTest, TheWorseOfTwoCounts) {
  const Verdict order[] = {Verdict::kSkipped,        Verdict::kNotReached,   Verdict::kInconclusive,
                           Verdict::kPass,           Verdict::kExpectedFail, Verdict::kFlaky,
                           Verdict::kUnexpectedPass, Verdict::kFail};
  for (size_t better = 0; better < std::size(order); ++better) {
    for (size_t worse = better; worse < std::size(order); ++worse) {
      EXPECT_EQ(Worse(order[better], order[worse]), order[worse]);
      EXPECT_EQ(Worse(order[worse], order[better]), order[worse]);
    }
  }
}

}  // namespace
}  // namespace judge
}  // namespace cmapsim
