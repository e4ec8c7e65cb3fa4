#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/judge/trace_lines.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/history.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/value.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Returns the keys that the program sets before others change anything, and keeps until it is told
// to end.
std::set<std::string> KeysSetAtStart(const Baseline& baseline) {
  Nanos change_ns = baseline.signal_ns;
  std::set<std::string> others;
  for (const FirstKey& first : baseline.plan.added_keys) others.insert(first.key);
  for (const Step& step : baseline.plan.steps) {
    if (!IsChange(step)) continue;
    change_ns = std::min(change_ns, TimeOf(step));
    others.insert(step.key.value_or(std::string()));
  }
  std::set<std::string> keys;
  for (const Call& call : baseline.run.history().calls) {
    if (!call.Changes() || !call.IsOk() || call.begin_ns >= baseline.signal_ns) continue;
    if (EffectOf(call.op) == OpEffect::kSets && call.begin_ns < change_ns) {
      keys.insert(call.key);
    } else {
      others.insert(call.key);
    }
  }
  std::erase_if(keys, [&others](const std::string& key) { return others.count(key) != 0; });
  return keys;
}

// Returns when the service lost its map.
Nanos TimeOfLostMap(const Trial& trial, const ProgramOutcome& run) {
  Nanos lost_ns = run.first_injection();
  for (const Step& step : trial.steps) {
    if (step.op == Op::kService) lost_ns = std::min(lost_ns, TimeOf(step));
  }
  return lost_ns;
}

// Tells whether others only refuse a request, or change another key. The program can still work
// with the map.
bool KeepsServiceUsable(const Trial& trial) {
  return std::ranges::all_of(trial.faults,
                             [](const Fault& fault) {
                               return fault.kind == FaultKind::kServiceReplyError &&
                                      fault.from == 0;
                             }) &&
         std::ranges::all_of(trial.steps, IsChange);
}

// Returns a value of a trace as a plan has it: without the zero at the end of a string.
std::optional<Value> WithoutTrailingZero(std::optional<Value> value) {
  if (value && value->type == ValueType::kString)
    value->bytes.erase(std::min(value->bytes.find('\0'), value->bytes.size()));
  return value;
}

// Tells whether a value means "off", as a missing key would.
bool IsOff(const Value& value) {
  if (value.type != ValueType::kString) {
    return std::ranges::all_of(value.bytes, [](char c) { return c == '\0'; });
  }
  return Vocabulary().Says(Topic::kOff, value.bytes);
}

struct SetKey {
  std::optional<Value> before;      // as the program or the plan knows it
  std::vector<std::string> values;  // the temporary values, as in the trace
  bool back = false;                // the key is restored, deleted or off
};

// Returns the keys that the program sets for a while, and takes back before a signal asks it to
// end.
std::map<std::string, SetKey> KeysSetTemporarily(const Baseline& baseline) {
  std::map<std::string, SetKey> keys;
  for (const FirstKey& first : baseline.plan.added_keys) keys[first.key].before = first.value;
  for (const Call& call : baseline.run.history().calls) {
    if (!call.IsOk()) continue;
    if (baseline.signal_ns >= 0 && call.begin_ns >= baseline.signal_ns) continue;
    SetKey& key = keys[call.key];
    if (call.Reads() && call.value && key.values.empty())
      key.before = WithoutTrailingZero(call.value);
    if (!call.Changes()) continue;
    const auto value = WithoutTrailingZero(ParseValue(call.given));
    // A key that had several values may be a counter, so its final 0 does not restore it.
    const bool once = std::ranges::all_of(
        key.values, [&key](const auto& one) { return one == key.values.front(); });
    key.back = EffectOf(call.op) == OpEffect::kDeletes ||
               (once && value && (IsOff(*value) || value == key.before));
    if (!key.back) key.values.emplace_back(call.given);
  }
  std::set<std::string> others;
  for (const Step& step : baseline.plan.steps) others.insert(step.key.value_or(std::string()));
  std::erase_if(keys, [&others](const auto& one) {
    return !one.second.back || one.second.values.empty() || others.count(one.first) != 0;
  });
  return keys;
}

}  // namespace

MaybeFinding JudgeForgottenKey(const Baseline& baseline, const Trial& trial,
                               const ProgramOutcome& run) {
  const DisturbanceMeaning meaning = MeaningOf(trial);
  if (!meaning.loses_state || meaning.service_gone || baseline.signal_ns < 0 ||
      run.ending != baseline.run.ending) {
    return {};
  }
  const std::set<std::string> keys = KeysSetAtStart(baseline);
  if (keys.empty()) return {};
  const Nanos over_ns = DisturbanceEnd(baseline, trial, run);
  const std::vector<Call>& calls = run.history().calls;
  const auto again = std::ranges::find_if(
      calls, [over_ns](const Call& call) { return call.Connected() && call.begin_ns >= over_ns; });
  if (again == calls.end() || run.end_ns - again->end_ns < kSettle) return {};
  const Nanos lost_ns = TimeOfLostMap(trial, run);
  for (const std::string& key : keys) {
    // A set counts even if it fails. A delete does not count, because it may be the final cleanup.
    const bool sets = std::ranges::any_of(calls, [&](const Call& call) {
      return EffectOf(call.op) == OpEffect::kSets && call.key == key && call.begin_ns >= lost_ns;
    });
    if (sets) continue;
    return ProgramFinding{
        FindingKind::kLostChange,
        "the program reconnects after corosync restarts with an empty map, but does not set " +
            KeyText(key) + " again",
        "forgotten"};
  }
  return {};
}

MaybeFinding JudgeUnrestoredKey(const Baseline& baseline, const Trial& trial,
                                const ProgramOutcome& run) {
  if (trial.size() == 0 || !KeepsServiceUsable(trial) || run.ending.kind != EndingKind::kExit) {
    return {};
  }
  for (const auto& [key, set] : KeysSetTemporarily(baseline)) {
    const std::string name = KeyText(key);
    if (ValueIn(run.keys, name).empty()) continue;
    const Call* last = nullptr;
    for (const Call& call : run.history().calls) {
      if (call.Changes() && call.key == key) last = &call;
    }
    if (last == nullptr || !last->IsOk()) continue;
    const std::string value(last->given);
    if (std::find(set.values.begin(), set.values.end(), value) == set.values.end()) continue;
    const bool surprised = std::ranges::any_of(
        trial.steps, [&key = key](const Step& step) { return step.key == key; });
    if (surprised) continue;
    std::string text = "the program " + HowItEnds(baseline.plan, run);
    text.append(" and leaves ").append(name).append(" set to ").append(value);
    text += "; that value is meant to be temporary, so restore the key on error paths too";
    return ProgramFinding{FindingKind::kLostChange, std::move(text), "undone " + name};
  }
  return {};
}

}  // namespace programs
}  // namespace cmapsim
