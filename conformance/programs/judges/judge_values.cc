#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/judges/library_fault.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Tells whether a line states a value, or that there is none. Any other line may be the program's
// way to say that it has no answer, whatever the reason.
bool StatesValue(const Vocabulary& words, const std::string& line, const LineCounts& usual) {
  const std::string shape = ShapeOf(line).text;
  return words.Says(Topic::kAbsence, line) || std::ranges::any_of(usual, [&](const auto& one) {
           return ShapeOf(one.first).text == shape ||
                  (!line.empty() && one.first.starts_with(line));
         });
}

// Returns the integers that the program has read or heard, as it would print them.
std::set<std::string, std::less<>> IntegersSeen(const History& history) {
  std::set<std::string, std::less<>> seen;
  const auto add = [&seen](std::string_view text) {
    if (TakeTo(text, ":").find("int") != text.npos) seen.emplace(text);
  };
  for (const Callback& one : history.callbacks) add(one.value);
  for (const Call& call : history.calls) {
    if (call.value) add(FormatValue(*call.value));
  }
  return seen;
}

// Tells whether a line has another number where all usual lines of its shape have a key's value.
bool InventsValue(const std::string& line, const Baseline& baseline, const ProgramOutcome& run) {
  const LineShape shape = ShapeOf(line);
  auto seen = IntegersSeen(baseline.run.history());
  seen.merge(IntegersSeen(run.history()));
  std::vector<std::set<std::string_view>> usual(shape.numbers.size());
  for (const auto& [other, count] : baseline.lines) {
    const LineShape of_other = ShapeOf(other);
    if (of_other.text != shape.text || of_other.numbers.size() != usual.size()) continue;
    for (size_t i = 0; i < usual.size(); ++i) usual[i].insert(of_other.numbers[i]);
  }
  const auto is_seen = [&seen](std::string_view number) { return seen.contains(number); };
  for (size_t i = 0; i < usual.size(); ++i) {
    if (usual[i].size() > 1 && std::ranges::all_of(usual[i], is_seen) &&
        !is_seen(shape.numbers[i]) && baseline.statements.DependsOnMap(line)) {
      return true;
    }
  }
  return false;
}

// Tells whether one thread reads the map at its usual times, or leaves some of them out.
bool ReadsAtUsualTimes(const ProgramOutcome& usual, const ProgramOutcome& run) {
  constexpr Nanos kSame = 100 * kMillisecond;
  std::set<Nanos> times;
  for (const Call& call : usual.history().calls) {
    if (call.of_thread()) return false;
    if (call.Reads()) times.insert(call.begin_ns);
  }
  return std::ranges::all_of(run.history().calls, [&times](const Call& call) {
    const auto next = times.lower_bound(call.begin_ns - kSame);
    return !call.Reads() || (next != times.end() && *next <= call.begin_ns + kSame);
  });
}

// Counts the callbacks that repeat the one before through another tracker.
int64_t CountDuplicateCallbacks(const History& history) {
  std::map<std::string_view, const Callback*> last;  // by key
  int64_t count = 0;
  for (const Callback& one : history.callbacks) {
    const Callback* const before = std::exchange(last[one.name], &one);
    if (before != nullptr && before->value == one.value && before->tracker != one.tracker &&
        one.at_ns - before->at_ns < kSecond) {
      ++count;
    }
  }
  return count;
}

// By the shape of a line and the index of a number in it: the greatest of these numbers.
using Greatest = std::map<std::pair<std::string, size_t>, std::pair<int64_t, std::string>>;
Greatest GreatestNumbersIn(const LineCounts& lines) {
  Greatest greatest;
  for (const auto& [line, count] : lines) {
    const LineShape shape = ShapeOf(line);
    for (size_t i = 0; i < shape.numbers.size(); ++i) {
      auto& most = greatest[{shape.text, i}];
      most = std::max(most, {ParseNumber<int64_t>(shape.numbers[i]).value_or(0), line});
    }
  }
  return greatest;
}

}  // namespace

MaybeFinding JudgeFailedRead(const Baseline& baseline, const Trial& trial,
                             const ProgramOutcome& run, const ControlRunner& control_runs) {
  const DisturbanceMeaning meaning = MeaningOf(trial);
  if (baseline.change_ns < 0 || run.ending != baseline.run.ending || meaning.surprises ||
      meaning.signals || meaning.takes_time || (meaning.loses_state && !meaning.service_gone)) {
    return {};
  }
  const LineCounts shown = baseline.OutputLines(run);
  const LineCounts usual = baseline.OutputLines(baseline.run);
  const std::vector<std::string> added = MissingLines(shown, usual);
  const std::vector<Call>& calls = run.history().calls;
  const auto failed = std::ranges::find_if(calls, &Call::Failed);
  if (added.empty() || (failed == calls.end() && !calls.empty())) return {};
  const std::vector<std::string> lacking = MissingLines(usual, shown);
  const auto of_map = [&](const std::string& line) {
    return baseline.statements.DependsOnMap(line);
  };
  const auto admits_gap = [&](const auto& line) { return baseline.words.Says(Topic::kGap, line); };
  if (std::ranges::none_of(lacking, of_map) || std::ranges::any_of(added, admits_gap) ||
      ReportsErrorOrFailure(baseline, trial, run)) {
    return {};
  }

  const auto found = [&](const std::string& line, const std::string& what) {
    const std::string call = calls.empty() ? "a request" : FunctionOf(failed->op);
    return ProgramFinding{.kind = FindingKind::kWrongAnswer,
                          .detail = "after " + call + " fails, the program outputs " +
                                    QuotedLine(line) + " instead of reporting an error; " + what,
                          .place = kValueNotRead,
                          .library = LibraryFault(baseline, trial, run, FindingKind::kWrongAnswer),
                          .shown = line};
  };
  const Plan still = WithoutChangesFrom(baseline.plan, 0);
  const ProgramOutcome* const without = control_runs(OtherMaps(still, baseline.run).back());
  const ProgramOutcome* const unchanged = control_runs(still);
  if (without == nullptr || unchanged == nullptr) return {};
  for (const std::string& line : added) {
    if (usual.contains(line) || baseline.OutputLines(*unchanged).contains(line)) continue;
    if (StatesValue(baseline.words, line, usual) && !baseline.SaysMore(*without) &&
        baseline.OutputLines(*without).contains(line)) {
      return found(line, "it treats the failure as a missing key");
    }
    if (InventsValue(line, baseline, run)) return found(line, "no key has that value");
  }
  if (meaning.service_gone || calls.empty() || !ReadsAtUsualTimes(baseline.run, run)) return {};
  for (const std::string& line : added) {
    if (usual.contains(line) && of_map(line) &&
        CountOf(baseline.OutputLines(*unchanged), line) > 1) {
      return found(line, "that value is out of date");
    }
  }
  return {};
}

MaybeFinding JudgeCountedTwice(const Baseline& baseline, const Trial& trial,
                               const ProgramOutcome& run, const ControlRunner& control_runs) {
  if (run.ending != baseline.run.ending || MeaningOf(trial).surprises) return {};
  const int64_t duplicates =
      CountDuplicateCallbacks(run.history()) - CountDuplicateCallbacks(baseline.run.history());
  const ProgramOutcome* const quiet =
      duplicates > 0 ? control_runs(WithoutChangesFrom(baseline.plan, 1)) : nullptr;
  if (quiet == nullptr) return {};

  const auto numbers = [&baseline](const ProgramOutcome& one) {
    return GreatestNumbersIn(DoneIn(one, baseline.ignored));
  };
  const Greatest usual = numbers(baseline.run);
  Greatest without = numbers(*quiet);
  const auto seen = IntegersSeen(run.history());
  for (const auto& [place, most] : numbers(run)) {
    const auto right = usual.find(place);
    // The number counts changes only if it is greater with the plan's changes than without them.
    if (right == usual.end() || right->second.first <= without[place].first) continue;
    const int64_t more = most.first - right->second.first;
    const bool is_sum = seen.contains(std::to_string(more)) || more == right->second.first;
    if (more <= 0 || (more > duplicates && !is_sum)) continue;
    return ProgramFinding{
        .kind = FindingKind::kWrongAnswer,
        .detail = "the program adds a duplicate tracker, and counts changes twice: it outputs " +
                  QuotedLine(most.second) + " instead of " + QuotedLine(right->second.second),
        .place = "repeated",
        .library = LibraryFault(baseline, trial, run, FindingKind::kWrongAnswer),
        .shown = most.second};
  }
  return {};
}

}  // namespace programs
}  // namespace cmapsim
