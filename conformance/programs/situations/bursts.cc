#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/waits.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Gaps between the two changes, so that for any program one may fall into its work on the first.
constexpr std::array<Nanos, 4> kGaps = {2 * kMillisecond, 50 * kMillisecond, 700 * kMillisecond,
                                        6 * kSecond};
constexpr size_t kBurstKeys = 2;

struct BurstTimes {
  Nanos apart_ns;   // when the first change comes in the control run
  Nanos second_ns;  // when the second change comes
  Nanos cut_ns;
};

std::optional<BurstTimes> TimesOfBursts(const Baseline& baseline) {
  if (baseline.change_ns < 0 || baseline.waits) return std::nullopt;
  // The plan's final signal can be postponed, but a program that ends by itself limits the time.
  const Nanos most_ns = 8 * 60 * kSecond;
  const Nanos span_ns = EndsWithoutSignal(baseline)
                            ? std::min(baseline.run.end_ns - baseline.change_ns, most_ns)
                            : most_ns;
  if (span_ns < 16 * kSecond) return std::nullopt;
  const Nanos from_ns = baseline.change_ns;
  return BurstTimes{from_ns + span_ns / 8, from_ns + span_ns / 4, from_ns + span_ns * 7 / 8};
}

// Returns a value that is neither of these.
Value ThirdValue(const Value& last, const Value& second) {
  Value third = OtherValue(last);
  if (third != last && third != second) return third;
  if (FixedValueSize(third.type) == 0) {
    third.bytes += 'x';
  } else {
    third.bytes[0] = static_cast<char>(third.bytes[0] ^ 2);
  }
  return third;
}

}  // namespace

void AddBursts(const Baseline& baseline, std::vector<Trial>& trials) {
  const auto times = TimesOfBursts(baseline);
  if (!times) return;
  std::map<std::string, Value> last;  // the last value of each key to which the program responds
  for (const Response& response : baseline.responses) {
    for (const Step& step : baseline.plan.steps) {
      if (step.op != Op::kSet || step.key != response.key || !step.value || step.map != kIcmap ||
          TimeOf(step) != response.at_ns) {
        continue;
      }
      if (last.size() < kBurstKeys || last.contains(response.key)) last[response.key] = *step.value;
    }
  }
  for (const auto& [key, value] : last) {
    const Value second = SecondValue(baseline.plan, key, value);
    for (const Nanos gap_ns : kGaps) {
      if (times->second_ns - gap_ns <= times->apart_ns) continue;
      trials.push_back({{},
                        {ChangeAt(key, ThirdValue(value, second), times->second_ns - gap_ns),
                         ChangeAt(key, second, times->second_ns)}});
    }
  }
}

MaybeFinding JudgeBurst(const Baseline& baseline, const Trial& trial,
                        const ControlRunner& control_runs) {
  const auto times = TimesOfBursts(baseline);
  if (!times || trial.size() != 2 || trial.steps.size() != 2) return {};
  const Step& first = trial.steps.front();
  const Step& second = trial.steps.back();
  const Nanos gap_ns = TimeOf(second) - TimeOf(first);
  if (first.op != Op::kSet || second.op != Op::kSet || first.key != second.key ||
      TimeOf(second) != times->second_ns || std::ranges::count(kGaps, gap_ns) == 0) {
    return {};
  }

  bool all_go_on = true;
  const auto done_with = [&](const std::vector<Step>& steps, Nanos cut_ns) {
    Plan plan = baseline.plan;
    std::erase_if(plan.steps, [&](const Step& step) { return TimeOf(step) == baseline.signal_ns; });
    plan.steps.insert(plan.steps.end(), steps.begin(), steps.end());
    const ProgramOutcome* const run = control_runs(CutAt(plan, cut_ns));
    all_go_on = all_go_on && run != nullptr && !EndsItself(*run);
    return run == nullptr ? LineCounts() : baseline.LinesDoneIn(*run);
  };
  const Step early = ChangeAt(*first.key, first.value, times->apart_ns);
  const LineCounts burst = done_with(trial.steps, times->cut_ns);
  const LineCounts quiet = done_with({}, times->cut_ns);
  const LineCounts apart = done_with({early, second}, times->cut_ns);
  const LineCounts of_first = done_with({early}, times->cut_ns);
  // The reaction to one change must come in a third of the time, so that two reactions would fit.
  const LineCounts of_second =
      done_with({second}, times->second_ns + (times->cut_ns - times->second_ns) / 3);
  if (!all_go_on) return {};

  std::vector<std::string> lacking;
  for (const auto& [line, count] : of_second) {
    const int64_t anyway = std::max(CountOf(quiet, line), CountOf(of_first, line));
    if (count <= anyway || CountOf(apart, line) <= anyway) continue;
    if (CountOf(burst, line) > CountOf(quiet, line)) return {};
    lacking.push_back(line);
  }
  if (lacking.empty()) return {};
  return ProgramFinding{
      FindingKind::kStopped,
      "if " + *first.key + " changes twice within " + FormatDuration(gap_ns) +
          ", the program misses the second change while it is handling the first, and " +
          TextOfOmission(baseline, lacking) + " within " +
          FormatDuration((times->cut_ns - times->second_ns) / kSecond * kSecond),
      kLostWakeUp};
}

}  // namespace programs
}  // namespace cmapsim
