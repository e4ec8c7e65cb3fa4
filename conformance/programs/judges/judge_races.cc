#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/trace_lines.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/race_windows.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/time.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Returns the lines that both outputs have.
LineCounts LinesInBoth(const LineCounts& a, const LineCounts& b) {
  LineCounts common;
  for (const auto& [line, count] : a) {
    if (b.contains(line)) common[line] = std::min(count, CountOf(b, line));
  }
  return common;
}

bool HasAnyOfLines(const LineCounts& output, const std::vector<std::string>& lines) {
  return std::ranges::any_of(lines, [&](const auto& line) { return output.contains(line); });
}

// Tells whether the program was told this value of the key: by a callback, or because it asked.
bool LearnsValue(const History& history, const std::string& name, const Value& value) {
  const auto is_it = [&value](std::optional<Value> got) {
    if (got && got->type == ValueType::kString && got->bytes.ends_with('\0')) got->bytes.pop_back();
    return got == value;
  };
  const auto hears = [&](const Callback& one) {
    return one.name == name && is_it(ParseValue(one.value));
  };
  const auto asks = [&](const Call& call) { return call.name == name && is_it(call.value); };
  return std::ranges::any_of(history.callbacks, hears) || std::ranges::any_of(history.calls, asks);
}

// Tells whether the program could learn of this change: by an event, or because it looked at the
// key afterwards, whatever it made of that. Where an event of a later change makes it look, it did
// not know the value until then.
bool CouldLearnOfChange(const ProgramOutcome& run, const Step& change) {
  const std::string name = KeyText(*change.key);
  if (LearnsValue(run.history(), name, *change.value)) return true;
  for (std::string_view trace = run.trace; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    if (ParseNumber<Nanos>(line.time).value_or(0) < TimeOf(change)) continue;
    if (line.mark == '!' && FieldIn(line.rest, "key") == name) return false;
    if (line.mark != '|' && FieldIn(line.rest, "key") == name && line.Word(1) != "track_add") {
      return true;
    }
  }
  return false;
}

MaybeFinding JudgeReadBeforeTracking(const Baseline& baseline, const RacingChange& moment,
                                     const ProgramOutcome& run) {
  const std::string& key = *moment.change().key;
  if (CouldLearnOfChange(run, moment.change())) return {};
  // The place kReadsBeforeTracks merges this finding with that of a delayed cmap_track_add.
  return ProgramFinding{baseline.signal_ns >= 0 ? FindingKind::kStopped : FindingKind::kWrongAnswer,
                        "the program reads the map before it calls cmap_track_add, so it misses a "
                        "change between the two calls, and never sees the new value of " +
                            key + " (" + FormatValue(*moment.change().value) + ")",
                        kReadsBeforeTracks};
}

std::string TextOfRacingChange(const RacingChange& moment) {
  const std::string& key = *moment.change().key;
  if (moment.change().op == Op::kDelete) return key + " is deleted";
  const size_t size = moment.change().value->bytes.size();
  return key + (size < moment.old_text.size() ? " gets shorter" : " gets longer");
}

// Tells whether a line is the right one, with bytes in it that lie behind the end of the value:
// zeros, other bytes that do not print, or the end of the old value.
bool IsPadded(std::string_view line, std::string_view right, std::string_view tail) {
  if (line.size() <= right.size()) return false;
  const auto same = static_cast<size_t>(std::ranges::mismatch(line, right).in2 - right.begin());
  if (!line.ends_with(right.substr(same))) return false;
  const std::string_view more = line.substr(same, line.size() - right.size());
  const auto is_control = [](char c) { return std::iscntrl(static_cast<unsigned char>(c)) != 0; };
  const bool is_escaped = more.find('\\') != more.npos && more.find('0') != more.npos &&
                          more.find_first_not_of("\\xu0") == more.npos;
  return is_escaped || std::ranges::any_of(more, is_control) ||
         (!tail.empty() && more.ends_with(tail));
}

MaybeFinding JudgeChangeBetweenReads(const Baseline& baseline, const RacingChange& moment,
                                     const ProgramOutcome& run) {
  const LineCounts output = baseline.OutputLines(run);
  const std::string when = moment.calls == BetweenCalls::kLength
                               ? " between the cmap_get calls that read its length and its value"
                           : moment.calls == BetweenCalls::kListed
                               ? " after cmap_iter_next has listed it"
                               : " between two cmap_get calls";
  const auto condition = [&] { return "if " + TextOfRacingChange(moment) + when + ", "; };
  const auto lacking = MissingLines(LinesInBoth(baseline.lines, moment.from_start), output);
  if (!lacking.empty()) {
    return WrongAnswer(
        condition() + "the program reports no error, but " + TextOfOmission(baseline, lacking),
        "between");
  }
  if (moment.change().op == Op::kDelete) return {};
  const auto before = MissingLines(baseline.lines, moment.from_start);
  const auto after = MissingLines(moment.from_start, baseline.lines);
  const auto odd = LinesNotIn(output, baseline.lines, moment.from_start);
  const std::string& now = moment.change().value->bytes;
  if (moment.calls == BetweenCalls::kAgain) {
    const std::string mixed =
        now + moment.old_text.substr(std::min(now.size(), moment.old_text.size()));
    for (const std::string& line : odd) {
      if (line.find(mixed) == line.npos) continue;
      return WrongAnswer(condition() + "the program prints " + QuotedLine(line) +
                             ", because the end of the old value is still in its buffer",
                         "between", line);
    }
    return {};
  }
  const std::string tail = moment.old_text.substr(std::min(now.size() + 1, moment.old_text.size()));
  for (const std::string& line : odd) {
    const auto pads = [&](const std::string& right) { return IsPadded(line, right, tail); };
    if (line.find(now) == line.npos || std::ranges::none_of(after, pads)) continue;
    return WrongAnswer(condition() +
                           "the program prints bytes beyond the end of the value; use the length "
                           "that is returned with the value",
                       "between");
  }
  if (before.empty() || after.empty() || HasAnyOfLines(output, before) ||
      HasAnyOfLines(output, after))
    return {};
  return WrongAnswer(
      condition() +
          (odd.empty()
               ? "the program reports no error, but prints neither the old nor the new value of " +
                     *moment.change().key
               : "the program prints " + QuotedLine(odd.front()) +
                     ", which matches neither the old nor the new value"),
      "between", odd.empty() ? "" : odd.front());
}

bool HaveSameEffect(const Step& a, const Step& b) {
  return a.op == b.op && a.key == b.key && a.value == b.value && a.after_ns == b.after_ns &&
         a.action == b.action;
}

const RacingChange* RacingChangeOf(const Baseline& baseline, const Trial& trial) {
  for (const RacingChange& one : baseline.between) {
    if (one.faults == trial.faults && std::ranges::equal(one.steps, trial.steps, HaveSameEffect))
      return &one;
  }
  return nullptr;
}

// Tells whether the program has connected after this time, and went on for a while.
bool ConnectedAfter(Nanos at_ns, const ProgramOutcome& run) {
  return std::ranges::any_of(run.history().calls, [&](const Call& call) {
    return call.Connected() && call.end_ns >= at_ns && run.end_ns - call.end_ns >= kSecond;
  });
}

// Finds a program that tracks the whole name of a key as a prefix, and takes a longer name for it.
MaybeFinding JudgeLongerKeyName(const Baseline& baseline, const RacingChange& moment,
                                const ProgramOutcome& run) {
  const LineCounts quiet = baseline.OutputLines(baseline.run);
  const LineCounts output = baseline.OutputLines(run);
  const std::vector<std::string> added = MissingLines(output, quiet);
  std::string value = FormatValue(*moment.change().value);
  value.erase(0, value.find(':') + 1);
  for (const std::string& line : MissingLines(moment.from_start, quiet)) {
    if (!IsListed(line, added)) continue;
    if (line.find(value) == line.npos) continue;
    return WrongAnswer("the program mistakes " + *moment.change().key + " for " + moment.old_text +
                           ", and prints " + QuotedLine(line) +
                           "; with CMAP_TRACK_PREFIX, check the key's name in the callback",
                       "neighbour", line);
  }
  return {};
}

// Judges a program that follows a key. The last change must reach it, however it hears of it.
MaybeFinding JudgeFollowedKey(const Baseline& baseline, const RacingChange& moment,
                              const ProgramOutcome& run) {
  const Step& change = moment.change();
  const std::string& key = *change.key;
  if (run.ending != baseline.run.ending || CouldLearnOfChange(run, change)) return {};
  if (run.end_ns - TimeOf(change) < kSecond) return {};
  if (moment.calls == BetweenCalls::kAway) {
    if (!ConnectedAfter(*change.after_ns, run)) return {};
    return ProgramFinding{FindingKind::kNoRecovery,
                          "the program reconnects, but does not read " + key +
                              " again, so it misses changes made during the outage",
                          kNeverReads};
  }
  const auto hears_of_new = [&key](const Call& call) {
    return (call.mask & kTrackAdd) != 0 && call.Covers(key);
  };
  if (moment.steps.size() > 1 && std::ranges::none_of(run.history().calls, hears_of_new)) {
    return ProgramFinding{
        FindingKind::kStopped,
        "the program tracks " + key +
            " without CMAP_TRACK_ADD, so it is not notified when the key is deleted and recreated",
        "remade"};
  }
  if (!run.history().callbacks.empty()) return {};
  return ProgramFinding{FindingKind::kStopped,
                        "the program tracks " + key +
                            ", but never reads an event; call cmap_dispatch when the descriptor "
                            "from cmap_fd_get is readable",
                        "unread"};
}

// Returns what the trace shows of why a new value of the key was lost. Empty: it shows no cause.
std::string WhyValueIsLost(const ProgramOutcome& run, const Step& change) {
  const std::string& key = *change.key;
  const Nanos at_ns = TimeOf(change);
  const std::vector<Call>& calls = run.history().calls;
  const auto reads_before = [&](const Call& call) {
    return (call.Reads() || call.op == Op::kIterInit) && call.Covers(key) && call.begin_ns <= at_ns;
  };
  const auto tracks_after = [&](const Call& call) {
    return call.Tracks(key) && call.end_ns >= at_ns;
  };
  if (run.history().CountCallbacks(key, at_ns, at_ns + kSecond) == 0) {
    const bool is_between =
        std::ranges::any_of(calls, reads_before) && std::ranges::any_of(calls, tracks_after);
    return is_between ? " after it is read but before cmap_track_add is called; add the tracker "
                        "before reading the key"
                      : "";
  }
  const auto is_overtaken = [&](const Call& call) {
    return reads_before(call) && run.history().CountCallbacks(key, at_ns, call.end_ns) > 0;
  };
  return std::ranges::any_of(calls, is_overtaken)
             ? " while it is being read; do not overwrite the value from the callback with the "
               "older value from the read"
             : "";
}

}  // namespace

MaybeFinding JudgeChangeBetweenCalls(const Baseline& baseline, const Trial& trial,
                                     const ProgramOutcome& run, bool told) {
  const RacingChange* const moment = RacingChangeOf(baseline, trial);
  if (moment == nullptr || moment->calls == BetweenCalls::kRaces) return {};
  if (moment->calls == BetweenCalls::kWaits && !moment->old_text.empty()) {
    if (auto finding = JudgeLongerKeyName(baseline, *moment, run)) return finding;
  }
  if (moment->calls >= BetweenCalls::kAway) return JudgeFollowedKey(baseline, *moment, run);
  const bool waits = !EndsItself(run);
  if (told || (run.ending != baseline.run.ending && !waits)) return {};
  if (moment->calls == BetweenCalls::kTracked)
    return JudgeReadBeforeTracking(baseline, *moment, run);
  return waits ? MaybeFinding() : JudgeChangeBetweenReads(baseline, *moment, run);
}

MaybeFinding JudgeLostValue(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                            const ControlRunner& control_runs) {
  const RacingChange* const moment = RacingChangeOf(baseline, trial);
  if (moment == nullptr || run.ending != baseline.run.ending || baseline.SaysMore(run)) return {};
  if (moment->calls != BetweenCalls::kRaces && moment->calls != BetweenCalls::kTracked) return {};
  const Step& change = moment->change();
  const Nanos later_ns = TimeOf(change) + kSecond;
  const auto interferes = [&](const Step& step) {
    return TimeOf(step) > 0 && TimeOf(step) < later_ns + kSecond && TimeOf(step) >= TimeOf(change);
  };
  if (std::ranges::any_of(baseline.plan.steps, interferes)) return {};

  const auto done_with = [&](Nanos at_ns) {
    const ProgramOutcome* const control =
        control_runs(PlanOf(baseline.plan, {{}, {ChangeAt(*change.key, change.value, at_ns)}}));
    return control == nullptr || control->ending != run.ending ? LineCounts()
                                                               : baseline.LinesDoneIn(*control);
  };
  const LineCounts done = baseline.LinesDoneIn(run);
  const auto lacking = LinesNotIn(LinesInBoth(done_with(0), done_with(later_ns)), done);
  if (lacking.empty()) return {};
  const std::string why = WhyValueIsLost(run, change);
  return ProgramFinding{baseline.signal_ns >= 0 ? FindingKind::kStopped : FindingKind::kWrongAnswer,
                        "the program " + TextOfOmission(baseline, lacking) + " if " + *change.key +
                            " changes" + (why.empty() ? " between two libcmap calls" : why),
                        kReadsBeforeTracks};
}

MaybeFinding JudgeInterrupted(const Baseline& baseline, const Trial& trial,
                              const ProgramOutcome& run) {
  if (trial.size() != 1 || trial.faults.empty()) return {};
  const Fault& fault = trial.faults.front();
  if (fault.kind != FaultKind::kHostSignal || !IsListed(fault.number, baseline.survived)) return {};
  const CallSite injected = InjectionSite(run);
  if (injected.in_library && injected.function != "cmap_dispatch") return {};
  if (run.ending.kind != EndingKind::kExit || run.end_ns + kSecond > baseline.run.end_ns) {
    return {};
  }
  // Excuse a shorter wait if the program ends by itself, prints all lines, and watches no key.
  const bool watches = std::ranges::any_of(
      baseline.between, [](const RacingChange& one) { return one.calls == BetweenCalls::kWaits; });
  if (baseline.signal_ns < 0 && !watches &&
      MissingLines(baseline.lines, baseline.OutputLines(run)).empty()) {
    return {};
  }
  const std::string signal = SignalName(fault.number);
  return ProgramFinding{
      FindingKind::kStopped,
      "the program " + HowItEnds(baseline.plan, run) + " when " + signal + " interrupts " +
          (injected.in_library ? "cmap_dispatch" : std::string(LibcCallName(fault.call))) +
          ", although it has a handler for " + signal +
          " and survives the signal at other times; retry the call after EINTR",
      "interrupted"};
}

}  // namespace programs
}  // namespace cmapsim
