#include "conformance/programs/situations/new_keys.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr Nanos kAfterPlan = 60 * kSecond;  // after the last change of the plan
constexpr size_t kMostPrefixes = 3;
constexpr size_t kMostKeys = 16;

// Returns the program's response to the last change of a key below the prefix. Null: it has none.
const Response* ResponseBelow(const Baseline& baseline, const std::string& prefix) {
  const auto found = std::ranges::find_if(baseline.responses, [&](const Response& one) {
    return one.last() && one.key.starts_with(prefix) &&
           !ValueIn(baseline.run.keys, NameInTrace(one.key)).empty();
  });
  return found == baseline.responses.end() ? nullptr : &*found;
}

// Tells whether the program shows the same for a change as if it starts after it. A log of changes
// owes nothing for the kinds that it does not ask for.
bool ShowsState(const Baseline& baseline, const Response& response, const TwinRunner& twins) {
  Plan plan = baseline.plan;
  for (Step& step : plan.steps) {
    if (IsChange(step) && step.key == response.key) step.after_ns = 0;
  }
  const ProgramOutcome* const fresh = twins(plan);
  return fresh != nullptr && LinesNotIn(response.lines, baseline.Done(*fresh)).empty();
}

// Copies the element that has this key: "node.7.name" and "node.7.id" for "node.0.name".
Trial CopyOf(const Baseline& baseline, const std::string& prefix, const std::string& key) {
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
                                   baseline.change_ns + kAfterPlan));
  }
  return trial;
}

// A program that tracks only keys that it knew before the iteration does not follow the prefix.
bool KnewKeyBefore(const Call& iteration, const std::string& key, const std::vector<Call>& calls) {
  bool knew = false;
  for (const Call& call : calls) {
    if (call.op != Op::kTrackAdd || !call.Covers(key)) continue;
    if (call.IsPrefix() || call.line > iteration.line) return false;
    knew = true;
  }
  return knew;
}

// Returns the trials, each with the response that it is made from.
std::vector<std::pair<Trial, const Response*>> NewKeysOf(const Baseline& baseline) {
  std::vector<std::pair<Trial, const Response*>> all;
  if (baseline.change_ns < 0 || baseline.signal_ns < 0 || baseline.waits) return all;
  std::set<std::string> prefixes;
  for (const Call& call : baseline.run.history().calls) {
    if (call.op != Op::kIterInit || all.size() == kMostPrefixes ||
        !prefixes.insert(call.key).second)
      continue;
    const Response* const response = ResponseBelow(baseline, call.key);
    if (response != nullptr && !KnewKeyBefore(call, response->key, baseline.run.history().calls))
      all.emplace_back(CopyOf(baseline, call.key, response->key), response);
  }
  return all;
}

}  // namespace

void AddNewKeys(const Baseline& baseline, std::vector<Trial>& trials) {
  for (auto& [trial, response] : NewKeysOf(baseline)) trials.push_back(std::move(trial));
}

MaybeFinding JudgeNewKeys(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                          const TwinRunner& twins) {
  if (trial.steps.empty() || trial.size() != trial.steps.size()) return {};
  const Step& first = trial.steps.front();
  if (first.op != Op::kSet || !ValueIn(baseline.run.keys, NameInTrace(*first.key)).empty())
    return {};
  const auto all = NewKeysOf(baseline);
  const auto own = std::ranges::find_if(all, [&trial](const auto& one) {
    return std::ranges::equal(one.first.steps, trial.steps, {}, &Step::key, &Step::key);
  });
  if (own == all.end() || !ShowsState(baseline, *own->second, twins)) return {};
  // Both twins are made from the trial's plan, so that they run as long as the trial does.
  Plan without = PlanOf(baseline, trial);
  Plan from_start = without;
  const auto usual_steps = static_cast<ptrdiff_t>(baseline.plan.steps.size());
  without.steps.erase(without.steps.begin() + usual_steps, without.steps.end());
  std::for_each(from_start.steps.begin() + usual_steps, from_start.steps.end(),
                [](Step& step) { step.after_ns = 0; });
  const ProgramOutcome* const usual = twins(without);
  const ProgramOutcome* const fresh = twins(from_start);
  for (const ProgramOutcome* const one : {&run, usual, fresh}) {
    if (one == nullptr || one->ending != baseline.run.ending || baseline.SaysMore(*one)) return {};
  }
  const std::vector<std::string> owed = LinesNotIn(baseline.Done(*fresh), baseline.Done(*usual));
  if (owed.empty() || baseline.Done(run) != baseline.Done(*usual)) return {};
  const auto covers = [&first](const Call& call) {
    return call.op == Op::kTrackAdd && call.Covers(*first.key);
  };
  const std::vector<Call>& calls = run.history().calls;
  const bool lacks_add =
      std::ranges::any_of(calls, covers) && std::ranges::none_of(calls, [&](const Call& call) {
        return covers(call) && (call.mask & kTrackAdd) != 0;
      });
  return ProgramFinding{FindingKind::kStopped,
                        "it " + NotDone(baseline, owed) + " when the key " + *first.key +
                            " is new, but does if it starts after that" +
                            (lacks_add ? ": it tracks without CMAP_TRACK_ADD" : ""),
                        "new key"};
}

}  // namespace programs
}  // namespace cmapsim
