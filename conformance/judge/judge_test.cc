// Tests the whole judge with invalid traces, and with targets that return wrong results everywhere.
#include "conformance/judge/judge.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "conformance/judge/function_clauses.h"
#include "conformance/spec/clause.h"
#include "sim/core/lists.h"
#include "sim/core/random.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace judge {
namespace {

Plan PlanOf(const std::string& steps) {
  auto plan = ParsePlan("cmapsim: 1\nsteps:\n" + steps, "case.yaml");
  EXPECT_TRUE(plan.has_value()) << plan.error();
  return plan.value_or(Plan());
}

const std::string kSteps =
    "  - {op: initialize}\n"
    "  - op: track_add\n"
    "    key: test.\n"
    "    track: [add, modify, delete, prefix]\n"
    "    on_callback: [{nth: 2, steps: [{op: dispatch, mode: ALL}, {op: finalize}]}]\n"
    "  - {op: set, by: peer, key: test.a, value: uint8:1}\n"
    "  - {op: dispatch, mode: ONE}\n"
    "  - {op: finalize}\n";

const std::string kTrace =
    "0 > 0 initialize connection=0\n"
    "0 < 0 CS_OK handle=h1\n"
    "0 > 1 track_add connection=0 key=test. track=15\n"
    "0 < 1 CS_OK track=k1\n"
    "0 @ 4 set CS_OK\n"
    "0 > 5 dispatch connection=0 mode=ONE\n"
    "0 ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset\n"
    "0 ~ 1\n"
    "0 < 5 CS_OK\n"
    "0 > 6 finalize connection=0\n"
    "0 < 6 CS_OK\n"
    "0 = finished\n";

bool IsHarnessTrace(const std::vector<Observation>& seen) {
  return seen.size() == 1 && seen[0].clause == "harness.trace" &&
         seen[0].conformity == Conformity::kDeparts;
}

TEST(JudgeTest, ACorrectTraceConforms) {
  const auto seen = Judge(PlanOf(kSteps), kTrace, {});
  EXPECT_FALSE(seen.empty());
  for (const Observation& o : seen) EXPECT_NE(o.conformity, Conformity::kDeparts) << o.clause;
}

TEST(JudgeTest, BlamesTheHarnessForInvalidTraces) {
  const Plan plan = PlanOf(kSteps);
  for (const char* trace :
       {"", "nonsense\n", "0 = finished\n", "0 > 0 initialize\n", "0 > 99 dispatch\n0 = finished\n",
        "0 > 0 finalize\n0 = finished\n", "0 > 1 track_add\n0 = finished\n",
        "0 < 0 CS_OK\n0 = finished\n", "0 ~ 1\n0 = finished\n", "0 ! 1 handle=h1\n0 = finished\n",
        "0 @ 0 initialize CS_OK\n0 = finished\n", "0 > 0 initialize\n0 = sunshine\n",
        "0 > 0 initialize\n0 > 1 track_add\n0 = finished\n"}) {
    EXPECT_TRUE(IsHarnessTrace(Judge(plan, trace, {}))) << trace;
  }
}

TEST(JudgeTest, BlamesTheHarnessForLinesOfTasksThatDoNotFitTogether) {
  const Plan plan = PlanOf(
      "  - {op: initialize}\n  - {op: start, task: 1}\n"
      "tasks: [{task: 1, steps: [{op: fd_get}]}]\n");
  for (const char* trace :
       {"0 < 2 CS_OK\n0 = finished\n", "0 > 0 set\n0 = finished\n", "0 > 0 initialize\n",
        "0 > 0 initialize\n0 > 1 start task=1\n0 = finished\n", "0 ! 0 handle=h1\n0 = finished\n",
        "0 > 2 fd_get task=1\n0 < 2 CS_OK\n0 = finished\n"}) {
    EXPECT_TRUE(IsHarnessTrace(Judge(plan, trace, {}))) << trace;
  }
}

TEST(JudgeTest, BlamesTheHarnessForMissingSteps) {
  const std::string half = kTrace.substr(0, kTrace.find("0 @ 4"));
  EXPECT_TRUE(IsHarnessTrace(Judge(PlanOf(kSteps), half + "0 = finished\n", {})));
}

// The judge compares each callback with every change of the run. So it must give up early here.
TEST(JudgeTest, GivesUpAfterManyUnexplainedCallbacks) {
  constexpr size_t kCallbacks = 5000;
  const std::string callback =
      "0 ! 1 handle=h1 track=k1 event=MODIFY key=test.b new=uint8:7 old=uint8:9\n0 ~ 1\n";
  std::string callbacks;
  for (size_t i = 0; i < kCallbacks; ++i) callbacks += callback;
  std::string trace = kTrace;
  trace.insert(trace.find("0 < 5"), callbacks);
  const auto seen = Judge(PlanOf(kSteps), trace, {});
  EXPECT_LT(seen.size(), kCallbacks);
  EXPECT_TRUE(std::any_of(seen.begin(), seen.end(), [](const Observation& o) {
    return o.conformity == Conformity::kDeparts;
  }));
}

// The compiler checks the constants of clause_ids.h, but not a string.
TEST(JudgeTest, ItsSourcesNameClausesOnlyByConstants) {
  int sources = 0;
  for (const auto& file : std::filesystem::recursive_directory_iterator("conformance/judge")) {
    const std::string path = file.path();
    if (!path.ends_with(".cc") || path.ends_with("_test.cc")) continue;
    ++sources;
    std::ifstream source(path);
    for (std::string text; std::getline(source, text, '"');) {
      const bool of_page = text.starts_with("cmap_") || text.starts_with("undocumented.");
      if (!of_page || text.find('.') == text.npos || text.find(' ') != text.npos) continue;
      ADD_FAILURE() << path << ": " << text << " is a string; expected a constant id::NAME";
    }
  }
  EXPECT_GT(sources, 20) << "the sources are data of this test";
}

TEST(JudgeTest, EveryFunctionAndTypeHasItsClauses) {
  for (size_t i = 0; i < kOperations.size(); ++i) {
    const auto op = static_cast<Op>(i);
    SCOPED_TRACE(OpName(op));
    const FunctionRow& row = FunctionClauses(op);
    const bool reads = EffectOf(op) == OpEffect::kReads;
    EXPECT_EQ(!row.returns.empty(), IsLibraryCall(op));
    EXPECT_EQ(!row.handle.empty(), SendsRequest(op) && UsesConnection(op));
    EXPECT_EQ(!row.dead.empty(), NeedsService(op));
    EXPECT_EQ(!row.unspecified.empty(), ChangesKey(op) || reads);
    EXPECT_EQ(!row.not_exist.empty(), (ChangesKey(op) || reads) && PageOf(op) != Page::kSet);
    EXPECT_EQ(!row.read_only.empty(), ChangesKey(op));
    EXPECT_EQ(!ShortcutClause(op).empty(), RowOf(op).type != ValueType::kUnset);
  }
  for (int i = 1; i <= static_cast<int>(ValueType::kBinary); ++i) {
    const auto type = static_cast<ValueType>(i);
    for (const Op op : {Op::kSet, Op::kGet, Op::kInc, Op::kDec}) {
      if (EffectOf(op) == OpEffect::kCounts && type > ValueType::kUInt64) continue;
      EXPECT_EQ(TypeClause(op, type),
                FunctionClauses(op).function + ".types." + std::string(ValueTypeName(type)));
    }
  }
}

// The judge must return for any trace, and name only registered clauses.
void ExpectOnlyRegisteredClauses(const Plan& plan, const std::string& trace) {
  for (const bool live : {false, true}) {
    for (const Observation& o : Judge(plan, trace, {.live = live})) {
      EXPECT_NE(ClauseRegister::Get().Find(o.clause), nullptr) << o.clause << "\n" << trace;
    }
  }
}

TEST(JudgeTest, AcceptsLinesInAnyOrder) {
  const Plan plan = PlanOf(kSteps);
  const std::vector<std::string> lines = SplitLines(kTrace);
  Random random(7);
  for (int round = 0; round < 5000; ++round) {
    std::string trace;
    for (const std::string& line : lines) {
      const auto choice = random.Below(8);
      const std::string& used = choice == 0 ? lines[random.Below(lines.size())] : line;
      if (choice != 1) trace += used + "\n";
      if (choice == 2) trace += used + "\n";
    }
    ExpectOnlyRegisteredClauses(plan, trace);
  }
}

TEST(JudgeTest, AcceptsAnyWords) {
  const Plan plan = PlanOf(kSteps);
  const char* const words[] = {"h9",    "k9",  "77",  "CS_ERR_BAD_HANDLE", "unset!data", "NULL",
                               "fd=-1", "?",   "-1",  "invalid(type=3)",   "uint8:999",  "MODIFY",
                               "",      "ADD", "new", "99999999999",       "binary!",    "="};
  Random random(11);
  for (int round = 0; round < 5000; ++round) {
    std::string trace;
    for (std::string line : SplitLines(kTrace)) {
      if (random.Below(4) == 0) {
        const size_t at = line.find_last_of(" =");
        line = line.substr(0, at + 1) + words[random.Below(std::size(words))];
      }
      trace += line + "\n";
    }
    ExpectOnlyRegisteredClauses(plan, trace);
  }
}

}  // namespace
}  // namespace judge
}  // namespace cmapsim
