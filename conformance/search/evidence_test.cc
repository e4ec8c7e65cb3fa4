// Checks each expectation of corosync. Its evidence plan must show the expected outcome in the
// places that it names, simulated or beside a real daemon, and no other departure.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/fixed_cases/errors.h"
#include "conformance/judge/judge.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/expectations.h"
#include "conformance/targets/live/live_test_support.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace search {
namespace {

// Runs the plan in this file over the target's transport, and returns the judge's observations.
// Returns none if the target cannot run the plan.
std::vector<Observation> ObserveEvidence(const std::string& path, Target& target,
                                         const JudgeOptions& options) {
  Plan plan = ReadPlan(path);
  plan.transport = target.info().transport;
  const auto trace = target.Run(plan, options.live ? TraceLevel::kApi : TraceLevel::kHost);
  if (!trace) {
    EXPECT_FALSE(plan.faults.empty()) << path << ": " << trace.error();
    return {};
  }
  std::vector<Observation> seen = Judge(plan, *trace, options);
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    for (const ErrorWitness& witness : pair.witnesses) {
      if (witness.path != path) continue;
      const WrittenCase shown = JudgeErrorWitness(pair, witness, *trace);
      if (shown.seen) seen.push_back(*shown.seen);
    }
  }
  return seen;
}

// Tells whether an observation has the expectation's clause, its situation and an accepted outcome.
bool Shows(const Expectation& e, const std::vector<Observation>& seen) {
  return std::any_of(seen.begin(), seen.end(), [&](const Observation& o) {
    return e.Covers(o.clause, o.situation) && e.Accepts(o.outcome);
  });
}

// Tells whether the expectation is about a broken promise, and not about undocumented behaviour.
bool IsDeparture(const Expectation& e) {
  return !e.calls.empty() ||
         ClauseRegister::Get().Find(e.clause)->level != ClauseLevel::kUndocumented;
}

bool ShowsOnlyLive(const Expectation& e) {
  return !e.shows.empty() && !IsListed("shm", e.shows) && !IsListed("socket", e.shows);
}

// Returns the expectations that have no `since_libqb`, because this machine's libqb may be older.
std::vector<Expectation> ExpectationsOfEachLibqb() {
  std::vector<Expectation> all = CorosyncExpectations().list();
  std::erase_if(all, [](const Expectation& e) { return !e.since_libqb.empty(); });
  return all;
}

// Returns "clause [situation] in evidence", for the messages of tests.
std::string Describe(const Expectation& e) {
  return e.clause + " [" + e.situation.Id() + "] in " + e.evidence;
}

class EvidenceTest : public testing::Test {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
      targets_[transport] = OpenForTest(transport);
      ASSERT_NE(targets_[transport], nullptr);
    }
  }

  const std::vector<Observation>& Observe(const std::string& path, Transport transport) {
    auto& seen = seen_[transport];
    const auto at = seen.find(path);
    if (at != seen.end()) return at->second;
    return seen[path] = ObserveEvidence(path, *targets_[transport], {.live = false});
  }

  const std::vector<Observation>& Observe(const std::string& path) {
    return Observe(path, ReadPlan(path).transport);
  }

  std::map<Transport, std::unique_ptr<Target>> targets_;
  std::map<Transport, std::map<std::string, std::vector<Observation>>> seen_;
};

TEST_F(EvidenceTest, ShowsWhatIsExpected) {
  for (const Expectation& e : ExpectationsOfEachLibqb()) {
    if (ShowsOnlyLive(e)) continue;
    EXPECT_TRUE(Shows(e, Observe(e.evidence))) << Describe(e);
  }
}

// The departure must not show over other transports.
TEST_F(EvidenceTest, ShowsItOverTheTransportsThatAreNamed) {
  for (const Expectation& e : ExpectationsOfEachLibqb()) {
    if (e.shows.empty()) continue;
    for (const auto& [transport, target] : targets_) {
      const std::string place(TransportName(transport));
      EXPECT_EQ(Shows(e, Observe(e.evidence, transport)), IsListed(place, e.shows))
          << place << ": " << Describe(e);
    }
  }
}

TEST_F(EvidenceTest, OfDeparturesSaysWhereItShows) {
  for (const Expectation& e : CorosyncExpectations().list()) {
    EXPECT_FALSE(IsDeparture(e) && e.shows.empty())
        << Describe(e) << ": add shows: [shm, socket, live shm, live socket] as far as it is true";
  }
}

TEST_F(EvidenceTest, ShowsNothingThatIsNotExpected) {
  std::set<std::string> plans;
  for (const Expectation& e : CorosyncExpectations().list()) plans.insert(e.evidence);
  for (const std::string& plan : plans) {
    for (const Observation& o : Observe(plan)) {
      if (o.conformity == Conformity::kConforms || o.conformity == Conformity::kUnknown) continue;
      EXPECT_TRUE(CorosyncExpectations().Accepts(o.clause, o.situation, o.outcome))
          << plan << ": " << o.clause << " [" << o.situation.Id() << "] " << o.outcome << ": "
          << o.detail;
    }
  }
}

class EvidenceLiveTest : public testing::TestWithParam<Transport> {};

TEST_P(EvidenceLiveTest, ShowsDeparturesWhereTheyAreNamed) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto live = OpenLiveForTest(GetParam());
  if (!live) GTEST_SKIP() << live.error();
  const std::string place = "live " + std::string(TransportName(GetParam()));
  for (const Expectation& e : ExpectationsOfEachLibqb()) {
    if (!IsDeparture(e) && !ShowsOnlyLive(e)) continue;
    const auto seen = ObserveEvidence(e.evidence, **live, {.live = true});
    EXPECT_EQ(Shows(e, seen), IsListed(place, e.shows)) << place << ": " << Describe(e);
  }
}

INSTANTIATE_TEST_SUITE_P(Transports, EvidenceLiveTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace search
}  // namespace cmapsim
