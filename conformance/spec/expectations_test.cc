#include "conformance/spec/expectations.h"

#include <gtest/gtest.h>

#include "conformance/spec/versions.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace spec {
namespace {

constexpr char kFile[] =
    "target: mine\n"
    "compatible: no\n"
    "version: 4.0\n"
    "expectations:\n"
    "  - clause: cmap_dispatch.one\n"
    "    situation: deleted_tracker.only\n"
    "    accept: [\"CS_ERR_BAD_HANDLE, 0 callbacks\", blocked]\n"
    "    versions: 3.1.7, 3.1.8\n"
    "    libqb: 1.0.3..2.0.10\n"
    "    mended: libqb 2.1.0\n"
    "    reason: it is so\n"
    "    evidence: a.yaml\n"
    "    shows: [shm, live socket]\n"
    "  - {clause: cmap_dispatch.all, accept: waited, reason: slow, evidence: b.yaml}\n";

std::string ErrorOf(const std::string& text) {
  const auto loaded = LoadExpectations(text, "e.yaml");
  return loaded ? "no error" : loaded.error();
}

TEST(ExpectationsTest, AFileIsRead) {
  const auto all = LoadExpectations(kFile, "e.yaml");
  ASSERT_TRUE(all.has_value()) << all.error();
  EXPECT_EQ(all->target, "mine");
  EXPECT_FALSE(all->compatible);
  EXPECT_EQ(all->version, "4.0");
  ASSERT_EQ(all->list().size(), 2U);
  const Expectation& first = all->list()[0];
  EXPECT_EQ(first.versions, (std::vector<std::string>{"3.1.7", "3.1.8"}));
  EXPECT_EQ(first.libqb, std::vector<std::string>{"1.0.3..2.0.10"});
  EXPECT_EQ(first.mended_libqb, "2.1.0");
  EXPECT_EQ(first.line, 5);
  EXPECT_EQ(first.shows, (std::vector<std::string>{"shm", "live socket"}));
  EXPECT_TRUE(first.Accepts("blocked"));
  EXPECT_TRUE(first.Accepts("CS_ERR_BAD_HANDLE, 0 callbacks"));
  EXPECT_FALSE(first.Accepts("CS_ERR_BAD_HANDLE"));
}

TEST(ExpectationsTest, UndefinedBehaviourHasOneOutcome) {
  for (const std::string written : {"crash", "crash SIGSEGV", "crash SIGSEGV, crash SIGABRT"}) {
    const auto all = LoadExpectations("target: x\nexpectations:\n  - {clause: cmap_get.returns, " +
                                          ("accept: [" + written) + "], reason: b, evidence: c}\n",
                                      "e.yaml");
    ASSERT_TRUE(all.has_value()) << all.error();
    const Expectation& e = all->list().at(0);
    EXPECT_EQ(e.accept, std::vector<std::string>{"crash"}) << written;
    for (const char* outcome : {"crash SIGSEGV", "crash SIGBUS", "crash SIGABRT", "crash SIGILL"}) {
      EXPECT_TRUE(e.Accepts(outcome)) << written << ": " << outcome;
    }
    for (const char* outcome : {"crash SIGPIPE", "crash out-of-memory", "exit 11", "hang"}) {
      EXPECT_FALSE(e.Accepts(outcome)) << written << ": " << outcome;
    }
  }
}

TEST(ExpectationsTest, ClauseAndSituationFindOne) {
  const auto all = LoadExpectations(kFile, "e.yaml");
  ASSERT_TRUE(all.has_value());
  EXPECT_NE(all->Find("cmap_dispatch.one", SituationId::kOnlyDeletedTrackers), nullptr);
  EXPECT_EQ(all->Find("cmap_dispatch.one", {}), nullptr);
  EXPECT_NE(all->Find("cmap_dispatch.all", {}), nullptr);
}

TEST(ExpectationsTest, MistakesNameTheirPlace) {
  EXPECT_EQ(ErrorOf("target: x\nexpectation: []\n"),
            "e.yaml:2:1: unknown field \"expectation\"; did you mean \"expectations\"?");
  EXPECT_EQ(ErrorOf("target: x\ntarget: y\n"), "e.yaml:2:1: duplicate field \"target\"");
  EXPECT_EQ(ErrorOf("compatible: yes\n"), "e.yaml:1:1: missing field \"target\"");
  EXPECT_EQ(ErrorOf("target: x\ncompatible: maybe\n"), "e.yaml:2:13: expected \"yes\" or \"no\"");
  EXPECT_NE(ErrorOf("target: [\n").find("e.yaml:"), std::string::npos);
  const std::string unknown = ErrorOf(
      "target: x\nexpectations:\n"
      "  - {clause: cmap_dispatch.two, accept: a, reason: b, evidence: c}\n");
  EXPECT_EQ(unknown.substr(0, 12), "e.yaml:3:14:") << unknown;
  EXPECT_NE(unknown.find("cmap_dispatch.two"), std::string::npos);
  EXPECT_EQ(
      ErrorOf("target: x\nexpectations:\n  - {clause: cmap_dispatch.one, accept: a, reason: b, "
              "evidence: c, shows: tcp}\n"),
      "e.yaml:3:75: expected \"shm\", \"socket\", \"live shm\" or \"live socket\"");
  const std::string one =
      "target: x\nexpectations:\n  - {clause: cmap_dispatch.one, accept: a, reason: b, evidence: "
      "c, ";
  EXPECT_EQ(ErrorOf(one + "versions: 3.1.10..3.0.0}\n"),
            "e.yaml:3:78: \"3.1.10..3.0.0\" is not a valid version or range; expected a version "
            "such as 3.1.7, or an ascending range such as 3.0.0..3.1.10");
  EXPECT_EQ(ErrorOf(one + "mended: soon}\n"),
            "e.yaml:3:76: \"soon\" is not a single version; expected a value such as \"3.2.0\" or "
            "\"libqb 2.1.0\"");
  EXPECT_NE(ErrorOf("target: x\nexpectations:\n  - {clause: cmap_dispatch.one, accept: a}\n")
                .find("missing field \"reason\""),
            std::string::npos);
  EXPECT_NE(ErrorOf(std::string(kFile) +
                    "  - {clause: cmap_dispatch.all, accept: a, reason: b, evidence: c}\n")
                .find("e.yaml:15:5: duplicate expectation"),
            std::string::npos);
}

TEST(ExpectationsTest, UnknownIdsNameTheNearest) {
  EXPECT_EQ(
      ErrorOf("target: x\nexpectations:\n"
              "  - {clause: cmap_dispatch.oen, accept: a, reason: b, evidence: c}\n"),
      "e.yaml:3:14: unknown clause \"cmap_dispatch.oen\"; did you mean \"cmap_dispatch.one\"?");
  EXPECT_EQ(ErrorOf("target: x\nexpectations:\n"
                    "  - {clause: cmap_dispatch.one, situation: deleted_tracker.onyl, accept: a,\n"
                    "     reason: b, evidence: c}\n"),
            "e.yaml:3:44: unknown situation \"deleted_tracker.onyl\"; "
            "did you mean \"deleted_tracker.only\"?");
}

std::string SituationsIn(const std::string& clause, const std::string& sentence) {
  const auto all =
      LoadExpectations("target: x\nexpectations:\n  - {clause: " + clause + ", situation: \"" +
                           sentence + "\", accept: a, reason: b, evidence: c}\n",
                       "e.yaml");
  if (!all) return all.error();
  std::string ids;
  for (const Expectation& e : all->list()) ids += (ids.empty() ? "" : " ") + e.situation.Id();
  return ids;
}

TEST(ExpectationsTest, ASentenceStillNamesItsSituation) {
  const std::string text =
      ReadWhole("fixtures/stored/expectations-with-sentences.yaml").value_or("");
  const auto stored = LoadExpectations(text, "stored.yaml");
  ASSERT_TRUE(stored.has_value()) << stored.error();
  EXPECT_EQ(stored->list().size(), 159U);
  for (const Expectation& e : stored->list()) {
    // Skip this situation, because entries with `calls` have replaced it.
    if (e.situation.Id() == "fault.request_cut_off") continue;
    const Expectation* today = CorosyncExpectations().Find(e.clause, e.situation);
    ASSERT_NE(today, nullptr) << e.clause << " " << e.situation.Id();
    EXPECT_EQ(e.accept, today->accept) << e.clause << " " << e.situation.Id();
  }
  EXPECT_EQ(SituationsIn("cmap_set.returns", "a fault struck in the call"), "fault.in_call");
  EXPECT_EQ(SituationsIn("cmap_set.returns", "a signal's handler"), "signal.handler");
  EXPECT_EQ(SituationsIn("cmap_set.returns", "a signal handler"), "signal.handler");
  EXPECT_EQ(SituationsIn("cmap_set.returns", "cmap_set, a handle that was never issued"),
            "handle.never_issued(cmap_set)");
  EXPECT_EQ(SituationsIn("undocumented.track_add.null_key", "changes, with CMAP_TRACK_PREFIX"),
            "changes.prefix");
  EXPECT_EQ(
      SituationsIn("cmap_set.errors.CS_ERR_TRY_AGAIN", "The service answers so: it is overloaded."),
      "plan(cmap_set.CS_ERR_TRY_AGAIN.overload)");
  EXPECT_EQ(SituationsIn("cmap_dispatch.errors.CS_ERR_INTERRUPT", "A signal interrupts recv."),
            "plan(cmap_dispatch.CS_ERR_INTERRUPT.shm) plan(cmap_dispatch.CS_ERR_INTERRUPT.socket)");
  EXPECT_EQ(SituationsIn("undocumented.dispatch_errno",
                         "ONE, an event pending, recv number 1 fails with EINTR"),
            "dispatch_cell(ONE.pending.recv.1.EINTR)");
  EXPECT_EQ(SituationsIn("cmap_set.returns", "sevral tasks"),
            "e.yaml:3:43: unknown situation \"sevral tasks\"; `cmapsim explain situations` lists "
            "the valid ones");
}

TEST(ExpectationsTest, VersionsDecideWhichBuildsMustOrMayNotDepart) {
  Expectation e;
  EXPECT_FALSE(e.IsRequiredOf({"3.1.7", "2.0.6"})) << "no version is known to show it";
  e.versions = {"3.0.0..3.1.10"};
  e.mended = "3.2.0";
  EXPECT_TRUE(e.IsRequiredOf({"3.1.7"}));
  EXPECT_FALSE(e.IsRequiredOf({"3.1.11"})) << "nobody has looked";
  EXPECT_FALSE(e.IsAbsentFrom({"3.1.11"}));
  EXPECT_TRUE(e.IsAbsentFrom({"3.2.0"}));
  EXPECT_FALSE(e.IsAbsentFrom({}));
  e.libqb = {"1.0.3..2.0.10"};
  e.mended_libqb = "2.1.0";
  EXPECT_TRUE(e.IsRequiredOf({"3.1.7", "2.0.6"}));
  EXPECT_FALSE(e.IsRequiredOf({"3.1.7", ""}));
  EXPECT_TRUE(e.IsAbsentFrom({"3.1.7", "2.1.0"}));
  e.since_libqb = "2.0.9";
  EXPECT_TRUE(e.IsAbsentFrom({"3.1.7", "2.0.8"}));
  EXPECT_FALSE(e.IsAbsentFrom({"3.1.7", "2.0.10"}));
  EXPECT_FALSE(e.IsAbsentFrom({"3.1.7", ""}));
}

TEST(ExpectationsTest, CorosyncsAreCompiledIn) {
  const Expectations& corosync = CorosyncExpectations();
  EXPECT_EQ(corosync.target, "corosync");
  EXPECT_TRUE(corosync.compatible);
  EXPECT_NE(corosync.Find("cmap_dispatch.one", SituationId::kOnlyDeletedTrackers), nullptr);
  for (const Expectation& e : corosync.list()) {
    const std::string versions = e.calls.empty() ? "3.0.0..3.2.0" : "3.1.7";
    EXPECT_EQ(e.versions, std::vector{versions}) << e.clause;
    EXPECT_FALSE(e.accept.empty()) << e.clause;
  }
}

constexpr char kFailedCalls[] =
    "target: corosync\n"
    "expectations:\n"
    "  - {clause: \"cmap_[sg]et.returns\", situation: errno.in_request, calls: [send, recv],\n"
    "     errnos: [EINTR], accept: wrong result, reason: r, evidence: e}\n";

Situation InRequest(const std::string& failure) { return {SituationId::kErrnoInRequest, failure}; }

TEST(ExpectationsTest, AnEntryForFailedCallsCoversOnlyWhatItNames) {
  const auto all = LoadExpectations(kFailedCalls, "e.yaml");
  ASSERT_TRUE(all.has_value()) << all.error();
  EXPECT_TRUE(all->Accepts("cmap_set.returns", InRequest("send.EINTR"), "wrong result"));
  EXPECT_TRUE(all->Accepts("cmap_get.returns", InRequest("recv.EINTR"), "wrong result"));
  EXPECT_FALSE(all->Accepts("cmap_inc.returns", InRequest("send.EINTR"), "wrong result"));
  EXPECT_FALSE(all->Accepts("cmap_set.returns", InRequest("poll.EINTR"), "wrong result"));
  EXPECT_FALSE(all->Accepts("cmap_set.returns", InRequest("send.ENOMEM"), "wrong result"));
  EXPECT_FALSE(all->Accepts("cmap_set.returns", InRequest("send.EINTR"), "crash"));
  EXPECT_FALSE(all->Accepts("cmap_set.returns", {}, "wrong result"));
}

TEST(ExpectationsTest, OnlyAFileWithoutFailedCallsInheritsThem) {
  auto older = LoadExpectations("target: corosync\n", "e.yaml").value();
  auto newer = LoadExpectations(kFailedCalls, "e.yaml").value();
  older.InheritLaterEntries();
  newer.InheritLaterEntries();
  EXPECT_TRUE(older.Accepts("cmap_inc.returns", InRequest("send.EINTR"), "wrong result"));
  EXPECT_FALSE(newer.Accepts("cmap_inc.returns", InRequest("send.EINTR"), "wrong result"));
  EXPECT_EQ(older.Find("cmap_dispatch.one", SituationId::kOnlyDeletedTrackers), nullptr);
}

TEST(ExpectationsTest, ACopyOfAnEarlierRevisionInheritsOnlyWhatWasAddedSince) {
  const std::string text = ReadWhole("fixtures/stored/expectations-with-calls.yaml").value();
  const Situation too_big = {SituationId::kErrnoInDispatch, "poll.EMSGSIZE"};
  auto earlier = LoadExpectations(text, "e.yaml").value();
  earlier.InheritLaterEntries();
  EXPECT_TRUE(earlier.Accepts("cmap_dispatch.returns", too_big, "CS_ERR_TOO_BIG"));
  EXPECT_FALSE(earlier.Accepts("cmap_set.returns", InRequest("send.EINTR"), "event late"));
  const Expectation* wide = earlier.Find("cmap_set.returns", InRequest("send.EINTR"), "crash");
  EXPECT_TRUE(wide->Accepts("crash") && wide->in.empty() && wide->after.empty());
  const std::string revision = std::to_string(CorosyncExpectations().revision);
  auto current = LoadExpectations("revision: " + revision + "\n" + text, "e.yaml").value();
  current.InheritLaterEntries();
  EXPECT_FALSE(current.Accepts("cmap_dispatch.returns", too_big, "CS_ERR_TOO_BIG"));
}

TEST(ExpectationsTest, InAndAfterNameFunctionsOfAnEntryWithCalls) {
  const auto error_of = [](const std::string& fields) {
    const auto all = LoadExpectations(
        "target: t\nexpectations:\n  - {clause: cmap_set.returns, accept: crash, reason: r, "
        "evidence: e, " +
            fields + "}\n",
        "e.yaml");
    return all ? "" : all.error();
  };
  const std::string calls = "situation: errno.in_request, calls: [send], ";
  EXPECT_EQ(error_of(calls + "in: [cmap_get], after: [cmap_inc, wrong result]"), "");
  EXPECT_NE(error_of(calls + "in: [cmap_gte]").find("cmap_get"), std::string::npos);
  EXPECT_NE(error_of(calls + "in: [wrong result]"), "");
  EXPECT_EQ(error_of(calls + "caller: libqb"), "");
  EXPECT_NE(error_of(calls + "caller: libc").find("\"libqb\" or \"libcmap\""), std::string::npos);
  EXPECT_NE(error_of("caller: libqb").find("calls: [recv]"), std::string::npos);
  EXPECT_NE(error_of("after: [cmap_get]").find("calls: [recv]"), std::string::npos);
}

TEST(VersionsTest, ARangeHasBothItsEnds) {
  const std::vector<std::string> range = {"3.0.0..3.1.10"};
  for (const char* inside : {"3.0.0", "3.0.4", "3.1.7", "3.1.7-1+deb12u2", "3.1.9.12", "3.1.10"}) {
    EXPECT_TRUE(IncludesVersion(range, inside)) << inside;
  }
  // 3.1.10.12 is twelve commits after the last version, which nobody has tested.
  for (const char* outside : {"", "unknown", "2.4.6", "3.1.10.12", "3.1.11", "3.2", "10.0"}) {
    EXPECT_FALSE(IncludesVersion(range, outside)) << outside;
  }
}

TEST(VersionsTest, ASingleVersionIncludesItsBuilds) {
  EXPECT_TRUE(IncludesVersion({"3.0.4", "3.1.7"}, "3.1.7-1+deb12u2"));
  EXPECT_FALSE(IncludesVersion({"3.0.4", "3.1.7"}, "3.1.70"));
  EXPECT_FALSE(IncludesVersion({"3.0.4", "3.1.7"}, "3.1.7.12"));
}

TEST(VersionsTest, MistakesAreFound) {
  EXPECT_TRUE(AreVersions("3.1.7"));
  EXPECT_TRUE(AreVersions("3.0.0..3.1.10"));
  for (const char* wrong : {"", "3.0.0..", "..3.1.7", "3.1.10..3.1.9", "old..new"}) {
    EXPECT_FALSE(AreVersions(wrong)) << wrong;
  }
}

TEST(VersionsTest, PeopleReadWords) {
  EXPECT_EQ(VersionWords({"3.0.0..3.1.10", "3.2.1"}), "3.0.0 to 3.1.10, 3.2.1");
}

}  // namespace
}  // namespace spec
}  // namespace cmapsim
