#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "conformance/judge/trace_lines.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kMostPrefixes = 3;
constexpr size_t kMostKeys = 16;

// Returns a key below the prefix that matters to the program: it responds to its last change, or
// reads it. Empty: there is none.
std::string RelevantKeyBelow(const Baseline& baseline, const std::string& prefix) {
  const auto fits = [&](const std::string& key) {
    return key.starts_with(prefix) && key != prefix &&
           !ValueIn(baseline.run.keys, KeyText(key)).empty();
  };
  for (const Response& response : baseline.responses) {
    if (response.last() && fits(response.key)) return response.key;
  }
  for (const Call& call : baseline.run.history().calls) {
    if (call.Reads() && call.IsOk() && fits(call.key)) return call.key;
  }
  return {};
}

// Tells whether the program shows the same for a change of the key as if it starts after it. A log
// of changes owes nothing for the kinds that it does not ask for.
bool ShowsState(const Baseline& baseline, const std::string& key,
                const ControlRunner& control_runs) {
  Plan plan = baseline.plan;
  LineCounts lines;
  for (const Response& response : baseline.responses) {
    if (response.last() && response.key == key) lines = response.lines;
  }
  if (lines.empty()) {
    const auto value = ParseValue(ValueIn(baseline.run.keys, KeyText(key)));
    if (!value) return false;
    plan = PlanOf(
        baseline,
        {{},
         {ChangeAt(key, SecondValue(plan, key, *value), baseline.change_ns + kAfterLastChange)}});
    const ProgramOutcome* const changed = control_runs(plan);
    if (changed == nullptr) return false;
    for (const std::string& line :
         LinesNotIn(baseline.LinesDoneIn(*changed), baseline.LinesDoneIn(baseline.run)))
      ++lines[line];
  }
  for (Step& step : plan.steps) {
    if (IsChange(step) && step.key == key) step.after_ns = 0;
  }
  const ProgramOutcome* const fresh = lines.empty() ? nullptr : control_runs(plan);
  return fresh != nullptr && LinesNotIn(lines, baseline.LinesDoneIn(*fresh)).empty();
}

// Copies the element that has this key: "node.7.name" and "node.7.id" for "node.0.name".
Trial TrialThatCopiesElement(const Baseline& baseline, const std::string& prefix,
                             const std::string& key) {
  constexpr char kDigits[] = "0123456789";
  const size_t number = key.find_first_of(kDigits, prefix.size());
  const size_t end =
      std::min(key.find('.', number == key.npos ? prefix.size() : number), key.size());
  const std::string element = key.substr(0, end);
  const std::vector<FirstKey> keys = KeysAtEnd(baseline.run);
  const auto keys_of = [&keys](const std::string& name) {
    std::vector<FirstKey> own = keys;
    std::erase_if(own,
                  [&](const FirstKey& one) { return !(one.key + ".").starts_with(name + "."); });
    return own;
  };
  const std::string stem =
      element.substr(0, std::max(element.find_last_not_of(kDigits) + 1, prefix.size()));
  int unused = 1;
  while (!keys_of(stem + std::to_string(unused)).empty()) ++unused;
  Trial trial;
  for (const FirstKey& one : keys_of(element)) {
    if (trial.steps.size() == kMostKeys) break;
    trial.steps.push_back(ChangeAt(stem + std::to_string(unused) + one.key.substr(end), one.value,
                                   baseline.change_ns + kAfterLastChange));
  }
  return trial;
}

// A program that tracks only keys that it knew before the iteration does not follow the prefix.
bool TrackedKeyBeforeIteration(const Call& iteration, const std::string& key,
                               const std::vector<Call>& calls) {
  bool knew = false;
  for (const Call& call : calls) {
    if (!call.Tracks(key)) continue;
    if ((call.IsPrefix() && call.Covers(iteration.key)) || call.line > iteration.line) return false;
    knew = true;
  }
  return knew;
}

// Returns the trials, each with the key that it is made from.
std::vector<std::pair<Trial, std::string>> NewKeysOf(const Baseline& baseline) {
  std::vector<std::pair<Trial, std::string>> all;
  if (baseline.change_ns < 0 || baseline.signal_ns < 0 || baseline.waits) return all;
  const std::vector<Call>& calls = baseline.run.history().calls;
  std::set<std::string> prefixes;
  std::set<std::string> siblings;
  for (const Op op : {Op::kIterInit, Op::kTrackAdd}) {
    for (const Call& call : calls) {
      if (call.op != op || !call.IsPrefix() || all.size() == kMostPrefixes ||
          !prefixes.insert(call.key).second)
        continue;
      const std::string key = RelevantKeyBelow(baseline, call.key);
      if (key.empty() || TrackedKeyBeforeIteration(call, key, calls) ||
          !siblings.insert(key).second)
        continue;
      all.emplace_back(TrialThatCopiesElement(baseline, call.key, key), key);
    }
  }
  return all;
}

}  // namespace

void AddNewKeys(const Baseline& baseline, std::vector<Trial>& trials) {
  for (auto& [trial, sibling] : NewKeysOf(baseline)) trials.push_back(std::move(trial));
}

MaybeFinding JudgeNewKeys(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                          const ControlRunner& control_runs) {
  if (trial.steps.empty() || trial.size() != trial.steps.size()) return {};
  const Step& first = trial.steps.front();
  if (first.op != Op::kSet || !ValueIn(baseline.run.keys, KeyText(*first.key)).empty()) return {};
  const auto all = NewKeysOf(baseline);
  const auto own = std::ranges::find_if(all, [&trial](const auto& one) {
    return std::ranges::equal(one.first.steps, trial.steps, {}, &Step::key, &Step::key);
  });
  if (own == all.end() || !ShowsState(baseline, own->second, control_runs)) return {};
  // Both control runs are made from the trial's plan, so that they run as long as the trial does.
  Plan without = PlanOf(baseline, trial);
  Plan from_start = without;
  const auto usual_steps = static_cast<ptrdiff_t>(baseline.plan.steps.size());
  without.steps.erase(without.steps.begin() + usual_steps, without.steps.end());
  std::for_each(from_start.steps.begin() + usual_steps, from_start.steps.end(),
                [](Step& step) { step.after_ns = 0; });
  const ProgramOutcome* const usual = control_runs(without);
  const ProgramOutcome* const fresh = control_runs(from_start);
  for (const ProgramOutcome* const one : {&run, usual, fresh}) {
    if (one == nullptr || one->ending != baseline.run.ending || baseline.SaysMore(*one)) return {};
  }
  const std::vector<std::string> owed =
      LinesNotIn(baseline.LinesDoneIn(*fresh), baseline.LinesDoneIn(*usual));
  if (owed.empty() || baseline.LinesDoneIn(run) != baseline.LinesDoneIn(*usual)) return {};
  const auto hears_of_new = [&first](const Call& call) {
    return call.Tracks(*first.key) && (call.mask & kTrackAdd) != 0;
  };
  const bool lacks_add =
      run.history().Tracks(*first.key) && std::ranges::none_of(run.history().calls, hears_of_new);
  return ProgramFinding{
      FindingKind::kStopped,
      "the program ignores the key " + *first.key + " if it is added after startup, and " +
          TextOfOmission(baseline, owed) +
          (lacks_add ? ", because it calls cmap_track_add without CMAP_TRACK_ADD" : ""),
      "new key"};
}

}  // namespace programs
}  // namespace cmapsim
