#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "conformance/judge/model/map_model.h"
#include "conformance/judge/trace_lines.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/processes.h"
#include "conformance/programs/runs/script_errors.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/listings.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Returns the fault that delays the request of the call with this index, in whichever process.
std::optional<Fault> LateRequest(const Baseline& baseline, const std::vector<Client>& clients,
                                 size_t index) {
  Fault late = {.kind = FaultKind::kHostDelay, .delay_ns = kSlowCallback};
  late.call = baseline.plan.transport == Transport::kSocket ? LibcCall::writev : LibcCall::send;
  late.nth = SendOf(baseline.run.trace, index, late.call);
  for (auto client = clients.begin(); late.nth == 0 && client != clients.end(); ++client) {
    late.nth = SendOf(client->trace, index, late.call);
    late.process = client->name;
  }
  return late.nth > 0 ? std::optional(late) : std::nullopt;
}

// Returns a value of another type than the read expects. It fits into the buffer for a uint32.
Value ValueOfOtherType(const Baseline& baseline, const Call& read) {
  auto usual = ParseValue(ValueIn(baseline.run.keys, read.name));
  if (!usual) usual = read.value;
  const bool is_text = read.op == Op::kGetString ||
                       (read.op == Op::kGet && usual && usual->type == ValueType::kString);
  return is_text ? Value::Integer(ValueType::kUInt8, 1) : Value::String("cma");
}

// Returns the indices of the reads in callbacks, but only the first two of those that are alike,
// and none of a key that the program sets itself.
std::vector<size_t> ReadsInCallbacks(const History& history) {
  constexpr int kAlikeReads = 2;
  std::set<std::string_view> own;
  for (const Call& call : history.calls) {
    if (call.Changes() && call.op != Op::kDelete) own.insert(call.name);
  }
  std::map<std::pair<size_t, std::string_view>, int> reads_of_key;  // in each callback
  std::map<std::tuple<std::string_view, Op, uint64_t, int>, int> alike;
  std::vector<size_t> reads;
  for (size_t i = 0; i < history.calls.size(); ++i) {
    const Call& call = history.calls[i];
    if (!call.callback || !call.Reads() || call.request == 0 || own.contains(call.name)) continue;
    const int nth = ++reads_of_key[{*call.callback, call.name}];
    const std::string_view tracker = history.callbacks[*call.callback].tracker;
    if (call.IsOk() && ++alike[{tracker, call.op, HashWithoutDigits(call.key), nth}] <= kAlikeReads)
      reads.push_back(i);
  }
  return reads;
}

// Returns the keys that the program lists or reads. Those of numbered elements, such as nodes, come
// first, because programs expect each element to have the same keys.
std::vector<std::string> KeysFoundIn(const History& history) {
  std::vector<std::string> keys;
  std::set<std::string_view> met;
  for (const Call& call : history.calls) {
    if (call.Finds() && call.IsOk() && met.insert(call.key).second) keys.push_back(call.key);
  }
  std::stable_partition(keys.begin(), keys.end(), [](const std::string& key) {
    return key.find_first_of("0123456789") < key.rfind('.');
  });
  return keys;
}

// Returns the first and the last part of a name: "nodelist.nodeid" for "nodelist.node.7.nodeid".
std::string KindOfKey(std::string key) {
  key.erase(key.find_last_not_of("0123456789") + 1);
  const size_t dot = key.find('.');
  return dot == key.npos ? key : key.erase(dot, key.rfind('.') - dot);
}

// Returns a step that adds a key like this one, but with the longest name. That is the limit of the
// API, and so of cmap_iter_next; corosync 3.1.7 truncates the nodelist's names to 254 characters.
Step WithLongestName(const Baseline& baseline, const PossibleChanges& possible, std::string key) {
  auto value = ParseValue(ValueIn(baseline.run.keys, KeyText(key)));
  // corosync stores a setting that it does not know as a string.
  if (!value || !possible.IsWritable(key)) value = Value::String("1");
  key.resize(kLongestKey, 'x');
  return ChangeAt(key, value, 0);
}

std::string TextOfOtherStart(const Trial& trial) {
  if (const std::string_view state = DegradationOf(trial); !state.empty())
    return " in a cluster " + std::string(state);
  const Step& change = trial.steps.front();
  if (!change.value) return " when " + *change.key + " is missing at the start";
  if (IsOptionalKeyStart(trial))
    return " when " + *change.key + " exists, with the value " + FormatValue(*change.value);
  return " when a key's name has " + Count(kLongestKey, "character");
}

// Tells whether a script only logs failures that it has expected. It may fail to parse the value of
// an optional key, which is invented, but not what a real cluster can have.
bool OnlyLogsFailures(const Trial& trial, const ProgramOutcome& run) {
  const std::vector<ScriptError> errors = ScriptErrorsIn(run);
  return !errors.empty() && std::ranges::all_of(errors, [&trial](const ScriptError& error) {
    return error.is_caught && (!error.of_programming || IsOptionalKeyStart(trial));
  });
}

// Returns the type with which corosync stores a setting that a read without a type asks for.
ValueType TypeOfSetting(const std::string& key) {
  constexpr std::array kSwitches = {"two_node",          "wait_for_all",
                                    "last_man_standing", "auto_tie_breaker",
                                    "allow_downscale",   "expected_votes_tracking"};
  const std::string name = key.substr(key.rfind('.') + 1);
  if (!BeginsWithOneOf(key, {"quorum.", "nodelist."}) || key.starts_with("quorum.device.net."))
    return ValueType::kString;
  if (IsListed(name, kSwitches)) return ValueType::kUInt8;
  const bool is_number = name.ends_with("votes") || name.ends_with("timeout") ||
                         name.ends_with("window") || name == "nodeid";
  return is_number ? ValueType::kUInt32 : ValueType::kString;
}

// Returns a value that the read accepts, and that a program can hardly refuse: the one that
// corosync uses in its place, or else 1.
Value ValueForRead(const Baseline& baseline, const Call& read) {
  const auto asked = TypeGotBy(read.op);
  const auto effective = ParseValue(ValueIn(baseline.run.keys, "runtime.config." + read.key));
  if (effective && asked.value_or(effective->type) == effective->type) return *effective;
  const ValueType type = asked.value_or(TypeOfSetting(read.key));
  if (IsIntegerType(type)) return Value::Integer(type, 1);
  if (type == ValueType::kString) return Value::String("1");
  return *ParseValue(type == ValueType::kFloat ? "float:0x3f800000" : "double:0x3ff0000000000000");
}

// Tells whether the callback that was running at this time has filled the trace with its calls.
bool SpinsInCallback(const ProgramOutcome& run, Nanos at_ns) {
  if (run.ending.limit != RunLimit::kTrace || run.history().calls.empty()) return false;
  const auto callback = run.history().calls.back().callback;
  return callback && run.history().callbacks[*callback].at_ns <= at_ns;
}

}  // namespace

void AddSlowCallbacks(const Baseline& baseline, std::vector<Trial>& trials) {
  constexpr int kMostReads = 64;  // later reads get no slow callback
  const PossibleChanges possible = baseline.possible_changes();
  const std::vector<Client> clients = ClientsIn(baseline.run.trace);
  int reads = 0;
  for (const size_t index : ReadsInCallbacks(baseline.run.history())) {
    const Call& read = baseline.run.history().calls[index];
    // Reads after the plan's signal are left out, because PlanOf would move the signal behind the
    // change, and so give the run another course.
    if (baseline.signal_ns >= 0 && read.begin_ns >= baseline.signal_ns) break;
    if (!possible.MayVanish(read.key)) continue;
    if (++reads > kMostReads) break;
    const auto late = LateRequest(baseline, clients, index);
    if (!late) continue;
    const Nanos at_ns = read.begin_ns + kSlowCallback / 2;
    Step vanishes = ChangeAt(read.key, std::nullopt, at_ns);
    vanishes.map = MapOfKey(read.key);
    trials.push_back({{*late}, {vanishes}});
    if (possible.IsWritable(read.key))
      trials.push_back({{*late}, {ChangeAt(read.key, ValueOfOtherType(baseline, read), at_ns)}});
  }
}

MaybeFinding JudgeSlowCallback(const Baseline& baseline, const Trial& trial,
                               const ProgramOutcome& run) {
  const Step& change = trial.steps.front();
  const std::string when = " when " + *change.key + " changes before the callback reads it";
  auto finding = JudgeProgram(baseline, trial, run);
  if (!finding) finding = JudgeCallback(baseline, trial, run);
  if (!finding && SpinsInCallback(run, TimeOf(change)))
    return ProgramFinding{FindingKind::kSpins, "the program gets stuck in a busy loop" + when};
  // A traceback does not count if the run ends as usual, because the script may only have logged an
  // exception that it has handled.
  if (finding || run.ending == baseline.run.ending) return finding;
  return JudgeTraceback(baseline, run, when);
}

void AddOtherStarts(const Baseline& baseline, std::vector<Trial>& trials) {
  constexpr size_t kMostStarts = 30;
  const PossibleChanges possible = baseline.possible_changes();
  const std::vector<std::string> keys = KeysFoundIn(baseline.run.history());
  std::set<std::string_view> prefixes;
  std::vector<std::pair<size_t, Step>> changes;  // each with its index within its prefix
  for (const Call& listing : baseline.run.history().calls) {
    if (listing.op != Op::kIterInit || !listing.IsOk() || !prefixes.insert(listing.key).second)
      continue;
    std::set<std::string> kinds;
    for (const std::string& key : keys) {
      if (!listing.Covers(key) || !possible.IsOptional(key) || !kinds.insert(KindOfKey(key)).second)
        continue;
      if (kinds.size() == 1) changes.emplace_back(0, WithLongestName(baseline, possible, key));
      changes.emplace_back(kinds.size(), ChangeAt(key, std::nullopt, 0));
    }
    if (kinds.empty() && possible.IsOptional(listing.key))
      changes.emplace_back(0, WithLongestName(baseline, possible, listing.key));
  }
  // The prefixes take turns, so that a large one does not use up the trials.
  std::ranges::stable_sort(changes, {}, [](const auto& one) { return one.first; });
  std::vector<Step> taken;
  for (const auto& [place, change] : changes) {
    if (taken.size() < kMostStarts && AddIfNew(change, taken)) trials.push_back({{}, {change}});
  }
}

void AddOptionalKeys(const Baseline& baseline, std::vector<Trial>& trials) {
  constexpr size_t kMostOptional = 26;
  const PossibleChanges possible = baseline.possible_changes();
  std::set<uint64_t> kinds;  // keys that differ only in digits are of one kind
  for (const Call& read : baseline.run.history().calls) {
    if (!read.Reads() || read.result != "CS_ERR_NOT_EXIST" || read.key.size() < 3 ||
        read.key.size() > kLongestKey || !possible.IsOptional(read.key))
      continue;
    if (kinds.size() == kMostOptional || !kinds.insert(HashWithoutDigits(read.key)).second)
      continue;
    Step present = ChangeAt(read.key, ValueForRead(baseline, read), 0);
    present.after_ns.reset();
    trials.push_back({{}, {present}});
  }
}

MaybeFinding JudgeOtherStart(const Baseline& baseline, const Trial& trial,
                             const ProgramOutcome& run) {
  const std::string when = TextOfOtherStart(trial);
  auto finding = JudgeProgram(baseline, trial, run);
  // An end by the plan's signal is no crash here, because a program that waits for the missing key
  // may not have installed its handler yet.
  const bool is_ended = run.ending.signal && !IsSignalOfDefect(*run.ending.signal);
  if (!finding || finding->kind != FindingKind::kCrash || (is_ended && finding->place.empty()))
    return OnlyLogsFailures(trial, run) ? std::nullopt : JudgeTraceback(baseline, run, when);
  finding->detail += when;
  return finding;
}

}  // namespace programs
}  // namespace cmapsim
