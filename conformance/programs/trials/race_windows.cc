#include "conformance/programs/trials/race_windows.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "conformance/judge/trace_lines.h"
#include "conformance/programs/runs/history.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr Nanos kLate = 20 * kMillisecond;  // less than any program waits for a reply
constexpr int kAlikeMoments = 2;            // how many moments of one sort are tried
constexpr size_t kMost = 18;                // moments in all; each costs two runs
constexpr ptrdiff_t kNear = 1000;           // two calls that are further apart are no pair
constexpr size_t kMostChangedKeys = 4;      // keys that each search for moments changes

bool IsText(const std::optional<Value>& value) {
  return value && (value->type == ValueType::kString || value->type == ValueType::kBinary);
}

std::string TextOf(const std::optional<Value>& value) {
  if (!IsText(value)) return {};
  if (value->type == ValueType::kBinary) return value->bytes;
  return value->bytes.substr(0, value->bytes.find('\0'));
}

// Returns a string, or binary data if `like` is.
Value TextOfSize(size_t size, const std::optional<Value>& like) {
  constexpr std::string_view kText = "cmapsim";
  std::string text;
  while (text.size() < size) text += kText;
  text.resize(size);
  return like && like->type == ValueType::kBinary ? Value::Binary(text) : Value::String(text);
}

// Returns another value of the same type.
Value ValueOtherThan(const std::optional<Value>& value) {
  if (!value || value->bytes.empty()) return Value::Integer(ValueType::kUInt32, 7);
  if (IsText(value)) return {value->type, TextOf(value) + "y"};
  Value other = *value;
  other.bytes[0] = static_cast<char>(other.bytes[0] ^ 2);
  return other;
}

Fault LateReply(const Call& call) {
  return {.kind = FaultKind::kServiceReplyDelay, .nth = call.request, .delay_ns = kLate};
}

class RaceFinder {
 public:
  RaceFinder(const ProgramOutcome& run, const PlanWithLastChanges& others,
             const PossibleChanges& possible)
      : run_(run),
        others_(others),
        possible_(possible),
        plan_(*others.plan),
        calls_(run.history().calls) {
    for (const Call& call : calls_) {
      if (call.Changes()) owned_.insert(call.key);
      if (call.op == Op::kIterNext) listed_.insert(call.key);
    }
  }

  std::vector<RacingChange> Find() {
    for (size_t i = 0; i < calls_.size() && found_.size() < kMost; ++i) {
      const Call& call = calls_[i];
      const bool there = call.IsOk();
      if (!call.Finds() || call.key.empty() || call.request == 0) continue;
      if ((!there && call.result != "CS_ERR_NOT_EXIST") || ChangesKeyItself(call.key)) continue;
      const auto from = calls_.begin() + static_cast<ptrdiff_t>(i) + 1;
      const auto until = from + std::min(kNear, calls_.end() - from);
      const auto next = std::find_if(from, until, [&call](const Call& other) {
        return (other.Finds() || other.op == Op::kTrackAdd) && other.Covers(call.key);
      });
      if (next == until) continue;
      if (next->op == Op::kTrackAdd) {
        if (!ReadsKeyAgain(next, call.key)) AddChangeBeforeTracking(call, *next);
      } else if (there && next->Reads()) {
        AddChangesBetweenReads(call, *next);
      }
    }
    FindRaces();
    FindTrackedKeys();
    FindUntrackedChangingKeys();
    return std::move(found_);
  }

 private:
  using Position = std::vector<Call>::const_iterator;

  // Tells whether the program itself changes the key, so that it knows better than others.
  [[nodiscard]] bool ChangesKeyItself(const std::string& key) const {
    return owned_.count(key) != 0;
  }

  // Tells whether the program reads the key once more before others change anything.
  [[nodiscard]] bool ReadsKeyAgain(Position from, const std::string& key) const {
    for (; from != calls_.end(); ++from) {
      if (from->Finds() && from->key == key) return true;
      if (from->changes) return false;
    }
    return false;
  }

  // Returns what others set the key to later. Such a change can as well come earlier.
  [[nodiscard]] std::optional<Value> NextPlannedValue(const Call& call) const {
    for (const Step& step : plan_.steps) {
      if (step.op == Op::kSet && step.key == call.key && TimeOf(step) > call.at_ns) {
        return step.value;
      }
    }
    return std::nullopt;
  }

  // Tells whether the program wants to know the value of each key that it tracks with this call. A
  // program that tracks a prefix may read one of its keys for another purpose.
  [[nodiscard]] bool FollowsValueOfKey(const Call& tracked, const std::string& key) const {
    return !tracked.IsPrefix() || listed_.count(key) != 0;
  }

  // With threads, the order of reading and tracking in this run is only one of several. So the key
  // changes while the reply to the read is under way, and while the request for the tracker is.
  void FindRaces() {
    if (std::ranges::none_of(calls_, &Call::of_thread)) return;
    std::set<std::string> met;
    for (const Call& tracked : calls_) {
      if (tracked.op != Op::kTrackAdd || !tracked.IsOk() || met.size() == kMostChangedKeys)
        continue;
      const auto read = std::ranges::find_if(calls_, [&](const Call& call) {
        return call.Reads() && call.request > 0 && tracked.Covers(call.key) &&
               !ChangesKeyItself(call.key) && (call.value || !call.IsOk());
      });
      if (read == calls_.end() || !met.insert(read->key).second) continue;
      const Value value = NextPlannedValue(*read).value_or(ValueOtherThan(read->value));
      Fault late = LateReply(*read);
      AddRace(BetweenCalls::kRaces, late, ChangeAt(read->key, value, read->at_ns + kLate / 2));
      late.kind = FaultKind::kHostDelay;
      late.call = LibcCall::send;
      late.nth = SendOf(run_.trace, static_cast<size_t>(&tracked - calls_.data()), late.call);
      const bool wants_it =
          !tracked.IsPrefix() && (tracked.mask & (read->IsOk() ? kTrackModify : kTrackAdd)) != 0;
      if (late.nth == 0) continue;
      AddRace(wants_it ? BetweenCalls::kTracked : BetweenCalls::kRaces, late,
              ChangeAt(read->key, value, tracked.at_ns + kLate / 2));
    }
  }

  void AddRace(BetweenCalls calls, const Fault& late, const Step& change) {
    const auto is_earlier = [&change](const Step& step) {
      return step.key == change.key && TimeOf(step) <= TimeOf(change) + kLate;
    };
    const auto is_same = [&](const RacingChange& one) {
      return one.faults == std::vector{late} && one.change() == change;
    };
    if (std::ranges::any_of(plan_.steps, is_earlier) || std::ranges::any_of(found_, is_same))
      return;
    found_.push_back({calls, {late}, {change}, {}, {}});
  }

  // Finds keys that the program tracks. It must hear of changes. If it reads the keys as well, it
  // must learn their last value.
  void FindTrackedKeys() {
    std::set<std::string> met;
    for (auto at = calls_.begin(); at != calls_.end() && met.size() < kMostChangedKeys; ++at) {
      if (at->op != Op::kTrackAdd || !at->IsOk() || at->key.empty()) continue;
      if (EndsTrackerEarly(at) || !met.insert(at->key).second) continue;
      const auto read = std::ranges::find_if(calls_, [&](const Call& call) {
        return call.Reads() && at->Covers(call.key) && !ChangesKeyItself(call.key) &&
               FollowsValueOfKey(*at, call.key);
      });
      const bool reads = read != calls_.end();
      const auto added = possible_.NewKey(at->key, at->IsPrefix());
      if (!reads && !added) continue;
      const std::string key = reads ? read->key : added->key;
      if ((at->mask & (ValueAtEnd(key) ? kTrackModify : kTrackAdd)) == 0) continue;
      const Nanos from_ns = std::max({others_.change_ns, at->begin_ns, reads ? read->begin_ns : 0});
      if (until_ns_ - from_ns < 4 * kSecond) continue;
      const Nanos at_ns = from_ns + std::min(kAfterLastChange, (until_ns_ - from_ns) / 4);
      AddChangeOfTrackedKey(key, at_ns, reads);
      if (!at->IsPrefix()) AddDeleteAndSet(*at, at_ns);
      // The prefix is itself a key, so the program may mistake a longer key for that one.
      if (!reads && at->IsPrefix() && ValueAtEnd(at->key)) {
        found_.back().old_text = at->key;
        found_.back().steps.back().value = ValueOtherThan(ValueAtEnd(at->key));
      }
    }
  }

  // Finds keys that others change in the plan, and that the program reads but does not track. It
  // must read them again when it has connected again.
  void FindUntrackedChangingKeys() {
    std::set<std::string> met;
    for (const Step& step : plan_.steps) {
      if (step.op != Op::kSet || !step.key || met.size() == kMostChangedKeys) continue;
      const std::string& key = *step.key;
      const auto reads = [&key](const Call& call) { return call.Reads() && call.key == key; };
      if (std::ranges::none_of(calls_, reads) || ChangesKeyItself(key) ||
          run_.history().Tracks(key) || !met.insert(key).second) {
        continue;
      }
      const Nanos time_ns = until_ns_ - others_.change_ns;
      if (others_.change_ns < 0 || time_ns < 4 * kSecond) continue;
      Step set = step;
      set.by = Actor::kService;
      set.after_ns = others_.change_ns + std::min(kAfterLastChange, time_ns / 4);
      set.value = ValueOtherThan(ValueAtEnd(key));
      AddChangeDuringRestart(std::move(set));
    }
  }

  // Tells whether the program finalizes this connection, or stops this tracker, before its end.
  [[nodiscard]] bool EndsTrackerEarly(Position tracked) const {
    return std::any_of(tracked, calls_.end(), [this](const Call& call) {
      return (call.op == Op::kFinalize || call.op == Op::kTrackDelete) && call.begin_ns < until_ns_;
    });
  }

  void AddChangeOfTrackedKey(const std::string& key, Nanos at_ns, bool reads) {
    Step set = ChangeAt(key, NextValueOf(key, ValueAtEnd(key)), at_ns);
    found_.push_back({BetweenCalls::kWaits, {}, {set}, {}, {}});
    // Add a restart only if the program reads the key, and does not just follow its events.
    if (reads) AddChangeDuringRestart(std::move(set));
  }

  void AddChangeDuringRestart(Step set) {
    const Step dies = ServiceAt(ServiceAction::kKill, TimeOf(set));
    const Step starts = ServiceAt(ServiceAction::kStart, TimeOf(set));
    found_.push_back({BetweenCalls::kAway, {}, {dies, starts, std::move(set)}, {}, {}});
  }

  // A tracker that hears of deletions must also hear when the key is made again.
  void AddDeleteAndSet(const Call& tracked, Nanos at_ns) {
    if ((tracked.mask & kTrackAdd) != 0 || (tracked.mask & kTrackDelete) == 0) return;
    const Step goes = ChangeAt(tracked.key, std::nullopt, at_ns);
    const Step comes =
        ChangeAt(tracked.key, ValueOtherThan(ValueAtEnd(tracked.key)), at_ns + kMillisecond);
    found_.push_back({BetweenCalls::kWaits, {}, {goes, comes}, {}, {}});
  }

  [[nodiscard]] std::optional<Value> ValueAtEnd(const std::string& key) const {
    return ParseValue(ValueIn(run_.keys, KeyText(key)));
  }

  // Returns another value than `now`. A missing read-only key gets the type that corosync gives it.
  [[nodiscard]] Value NextValueOf(const std::string& key, const std::optional<Value>& now) const {
    const auto added = now ? std::nullopt : possible_.NewKey(key, /*is_prefix=*/false);
    return added ? added->value : ValueOtherThan(now);
  }

  void AddChangeBeforeTracking(const Call& call, const Call& tracked) {
    if (call.Reads()) {
      if (!FollowsValueOfKey(tracked, call.key)) return;
      AddChangeAfterCall(BetweenCalls::kTracked, call,
                         NextPlannedValue(call).value_or(NextValueOf(call.key, call.value)),
                         call.value);
    } else if ((tracked.mask & kTrackAdd) != 0 && tracked.IsPrefix()) {
      AddKeyAfterListing(call, tracked);
    }
  }

  // Others add a key when the program has come to the end of its list.
  void AddKeyAfterListing(const Call& listed, const Call& tracked) {
    const auto added = possible_.NewKey(tracked.key, /*is_prefix=*/true);
    if (!added) return;
    Call end = listed;
    end.key = added->key;
    const auto is_same = [&end](const RacingChange& one) { return one.change().key == end.key; };
    if (std::ranges::any_of(found_, is_same)) return;
    for (const Call* call = &listed; call != &tracked; ++call) {
      if (call->op != Op::kIterNext || call->request == 0) continue;
      end.request = call->request;
      end.at_ns = call->at_ns;
    }
    const bool is_free = possible_.IsWritable(end.key);
    AddChangeAfterCall(BetweenCalls::kTracked, end,
                       ValueOtherThan(is_free ? ValueAtEnd(listed.key) : added->value),
                       std::nullopt);
  }

  void AddChangesBetweenReads(const Call& first, const Call& second) {
    std::optional<Value> value = first.value ? first.value : second.value;
    if (!value) value = ValueAtEnd(first.key);
    const size_t size = TextOf(value).size();
    if (first.op == Op::kIterNext) {
      AddChangeAfterCall(BetweenCalls::kListed, first, std::nullopt, value);
      // Try a shorter value too, because the listing has already given the old length.
      if (size > 1 && second.op == Op::kGet) {
        AddChangeAfterCall(BetweenCalls::kListed, first, TextOfSize(size / 2, value), value);
      }
    } else if (first.op == Op::kGet && !first.value) {
      if (size > 1)
        AddChangeAfterCall(BetweenCalls::kLength, first, TextOfSize(size / 2, value), value);
      AddChangeAfterCall(BetweenCalls::kLength, first, TextOfSize(size + 16, value), value);
      AddChangeAfterCall(BetweenCalls::kLength, first, std::nullopt, value);
    } else if (size > 1) {
      AddChangeAfterCall(BetweenCalls::kAgain, first, TextOfSize(size / 2, value), value);
    }
  }

  // Without a new value the key is deleted.
  void AddChangeAfterCall(BetweenCalls calls, const Call& call, std::optional<Value> now,
                          const std::optional<Value>& before) {
    const size_t sort = now ? (now->bytes.size() < TextOf(before).size() ? 2 : 1) : 0;
    Step change = ChangeAt(call.key, std::move(now), call.at_ns + kLate / 2);
    // An impossible change must not use up the moments of its sort.
    if (!possible_.Allows(change) || ++met_[{calls, call.op, sort}] > kAlikeMoments) return;
    // Skip a key that the plan changes by then: the order of the two changes would be unclear.
    for (const Step& step : plan_.steps) {
      if (step.key == call.key && TimeOf(step) <= call.at_ns + kLate) return;
    }
    found_.push_back({calls, {LateReply(call)}, {std::move(change)}, TextOf(before), {}});
  }

  const ProgramOutcome& run_;
  const PlanWithLastChanges& others_;
  const PossibleChanges& possible_;
  const Plan& plan_;
  const std::vector<Call>& calls_;
  const Nanos until_ns_ = others_.signal_ns >= 0 ? others_.signal_ns : run_.end_ns;
  std::set<std::string> owned_;   // keys that the program itself changes
  std::set<std::string> listed_;  // keys that cmap_iter_next has returned
  std::map<std::tuple<BetweenCalls, Op, size_t>, int> met_;
  std::vector<RacingChange> found_;
};

// Returns the place of the last call before the program first waits. Nothing: it never does.
std::optional<Fault> SignalBeforeFirstWait(std::string_view trace) {
  std::array<int64_t, kLibcCallCount> counts{};
  std::optional<Fault> before;
  Nanos last_ns = 0;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const Nanos now_ns = ParseNumber<Nanos>(line.time).value_or(0);
    if (now_ns > last_ns + kMillisecond) return before;
    last_ns = now_ns;
    const auto call = line.mark == '|' ? ParseLibcCall(line.Word(0)) : std::nullopt;
    if (!call) continue;
    const int64_t nth = ++counts[static_cast<size_t>(*call)];
    before = Fault{.kind = FaultKind::kHostSignal, .call = *call, .nth = nth};
  }
  return std::nullopt;
}

}  // namespace

ErrorOr<std::vector<RacingChange>> FindRacingChanges(const ProgramOutcome& run,
                                                     const PlanWithLastChanges& others,
                                                     const PossibleChanges& possible,
                                                     ProgramRunner& runner,
                                                     const IgnoredLines& ignored) {
  std::vector<RacingChange> found = RaceFinder(run, others, possible).Find();
  for (RacingChange& one : found) {
    const bool neighbour = one.calls == BetweenCalls::kWaits && !one.old_text.empty();
    if (one.calls > BetweenCalls::kAgain && !neighbour) continue;
    Plan changed = *others.plan;
    changed.steps.push_back(one.change());
    if (neighbour) {
      changed.steps.back().key = one.old_text;
    } else {
      changed.steps.back().after_ns = 0;
    }
    NumberSteps(changed);
    const auto other = runner.Run(changed);
    if (!other) return Error(other.error());
    one.from_start = CountLines(OutputAndFilesOf(*other), ignored);
  }
  return found;
}

ErrorOr<std::vector<int>> FindSurvivedSignals(const ProgramOutcome& run, const Plan& plan,
                                              ProgramRunner& runner) {
  // Skip signals that ask a program to end, and those of its own timers.
  constexpr std::array kRequestSignals = {SIGTERM, SIGINT, SIGQUIT, SIGALRM, SIGVTALRM, SIGPROF};
  std::vector<int> survived;
  auto signal = SignalBeforeFirstWait(run.trace);
  for (const int number : signal ? run.handled : std::vector<int>()) {
    if (IsListed(number, kRequestSignals)) continue;
    Plan told = plan;
    signal->number = number;
    told.faults.push_back(*signal);
    const auto other = runner.Run(told);
    if (!other) return Error(other.error());
    if (other->ending == run.ending && other->end_ns >= run.end_ns) survived.push_back(number);
  }
  return survived;
}

bool IsChangeBetweenCalls(const std::vector<Fault>& faults, const std::vector<Step>& steps) {
  return faults.size() == 1 && steps.size() == 1 &&
         (faults.front().kind == FaultKind::kServiceReplyDelay ||
          faults.front().kind == FaultKind::kHostDelay) &&
         faults.front().delay_ns == kLate && steps.front().key.has_value();
}

int64_t SendOf(std::string_view trace, size_t index, LibcCall send) {
  int64_t sends = 0;
  for (size_t calls = 0; !trace.empty() && calls <= index + 1;) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>' && ParseOp(line.Word(1))) ++calls;
    if (line.mark != '|' || line.Word(0) != LibcCallName(send)) continue;
    ++sends;
    if (calls == index + 1) return sends;
  }
  return 0;
}

}  // namespace programs
}  // namespace cmapsim
