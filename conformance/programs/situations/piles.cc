
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "conformance/programs/runs/statements.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr Nanos kBetweenRounds = 10 * kMillisecond;  // a pause that ends a round of work

// A call whose iterator or tracker the program never tries to end.
struct Leftover {
  const Call* call;
  int64_t connection;  // the line at which it was made; a handle can come again
  int round;
};

// Returns the leftovers of a run by their lines.
std::map<int64_t, Leftover> LeftoverObjectsIn(const ProgramOutcome& run) {
  std::map<int64_t, Leftover> left;
  std::map<std::string_view, int64_t> connections;
  std::map<std::pair<std::string_view, std::string_view>, int64_t> lines;  // by handle and object
  int round = 0;
  Nanos before_ns = 0;
  for (const Call& call : run.history().calls) {
    if (call.begin_ns - before_ns >= kBetweenRounds) ++round;
    // Time in a dispatch counts as a pause between rounds, but a wait for a late reply does not.
    before_ns = call.op == Op::kDispatch ? call.begin_ns : call.end_ns;
    if (call.Connected()) connections[call.handle] = call.line;
    if (call.object.empty()) continue;
    int64_t& line = lines[{call.handle, call.object}];
    if (call.op == Op::kIterInit || call.op == Op::kTrackAdd) {
      line = call.line;
      left[line] = {&call, connections[call.handle], round};
    } else {
      left.erase(line);
    }
  }
  return left;
}

}  // namespace

void AddRemakes(const Baseline& baseline, std::vector<Trial>& trials) {
  constexpr size_t kMostRemade = 3;
  if (baseline.signal_ns < 0) return;
  const PossibleChanges possible = baseline.possible_changes();
  std::set<std::string> keys;
  for (const Step& step : baseline.plan.steps) {
    if (step.op != Op::kSet || !step.key || !step.value || TimeOf(step) == 0) continue;
    if (keys.size() == kMostRemade || !baseline.run.history().Tracks(*step.key) ||
        !possible.MayVanish(*step.key) || !keys.insert(*step.key).second)
      continue;
    std::vector<Step>& steps = trials.emplace_back().steps;
    const auto add = [&](const std::optional<Value>& value) {
      const Nanos before_ns = TimeOf(steps.empty() ? step : steps.back());
      steps.push_back(ChangeAt(*step.key, value, before_ns + 4 * kBetweenRounds));
      steps.back().map = step.map;
    };
    // The other value comes last, because the program may refuse it and end.
    for (const auto& between : {std::optional<Value>(), std::optional(OtherValue(*step.value))}) {
      for (int64_t i = 0; i < kRemakes; ++i) {
        add(between);
        add(step.value);
      }
    }
  }
}

MaybeFinding JudgePiledUpHandles(const ProgramOutcome& run) {
  constexpr size_t kRoundsOfPile = 8;
  std::map<std::tuple<int64_t, Op, std::string_view>, std::set<int>> rounds;
  for (const auto& [line, one] : LeftoverObjectsIn(run)) {
    const Call& call = *one.call;
    std::set<int>& own = rounds[{one.connection, call.op, call.name}];
    own.insert(one.round);
    if (own.size() < kRoundsOfPile) continue;
    const bool lists = call.op == Op::kIterInit;
    const std::string what = lists ? "iterators" : "trackers";
    return ProgramFinding{.kind = FindingKind::kLeftOpen,
                          .detail = "the program leaks " + what + " in corosync: it repeats " +
                                    TextOfCall(call) + " without calling " +
                                    FunctionOf(lists ? Op::kIterFinalize : Op::kTrackDelete),
                          .place = what,
                          .line = line};
  }
  return {};
}

}  // namespace programs
}  // namespace cmapsim
