#include "conformance/programs/judges/judge_program.h"

#include <algorithm>
#include <csignal>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/judges/library_fault.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/lists.h"
#include "sim/plan/trace/trace.h"
#include "sim/runtime/calls/traced_handles.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr std::string_view kNames[] = {
#define CMAPSIM_X(enumerator, name, sentence) name,
    CMAPSIM_PROGRAM_FINDINGS(CMAPSIM_X)
#undef CMAPSIM_X
};
constexpr FindingKind kKinds[] = {
#define CMAPSIM_X(enumerator, name, sentence) FindingKind::enumerator,
    CMAPSIM_PROGRAM_FINDINGS(CMAPSIM_X)
#undef CMAPSIM_X
};
constexpr std::string_view kSentences[] = {
#define CMAPSIM_X(enumerator, name, sentence) sentence,
    CMAPSIM_PROGRAM_FINDINGS(CMAPSIM_X)
#undef CMAPSIM_X
};

class OutcomeJudge {
 public:
  OutcomeJudge(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run)
      : baseline_(baseline),
        trial_(trial),
        run_(run),
        meaning_(MeaningOf(trial)),
        output_(baseline.OutputLines(run)),
        errors_(CountLines(OwnErrorOutputOf(run), baseline.ignored)) {}

  MaybeFinding Find() {
    auto finding = FindAny();
    // Do not blame libqb for a double free: its false reply may come first, but is not the cause.
    const bool frees_twice =
        finding && finding->kind == FindingKind::kCrash && FreesDanglingString();
    if (finding && finding->place != kStatusZero && !frees_twice) {
      finding->library = LibraryFault(baseline_, trial_, run_, finding->kind);
    }
    return finding;
  }

  bool ReportsErrorOrFailure() { return PrintedError() || ReportsFailure(); }

 private:
  MaybeFinding FindAny() {
    if (baseline_.daemon) return JudgeDaemonEnding();
    // Do not judge a run whose trace became full, because its end is not recorded.
    if (run_.ending.limit == RunLimit::kTrace) return {};
    if (auto finding = JudgeChangeBetweenCalls(baseline_, trial_, run_, PrintedError()))
      return finding;
    if (auto finding = JudgeInterrupted(baseline_, trial_, run_)) return finding;
    if (auto finding = JudgeEnding()) return finding;
    if (auto finding = JudgeUnrestoredKey(baseline_, trial_, run_)) return finding;
    // JudgeEnding has accepted the signal that ended the program, so only an emptied file is left
    // to judge.
    if (run_.ending.kind == EndingKind::kCrash && run_.ending != baseline_.run.ending)
      return JudgeEmptiedFile();
    if (run_.ending.kind == EndingKind::kExit && run_.ending.status != 0 &&
        run_.ending != baseline_.run.ending) {
      if (auto finding = JudgeEmptiedFile()) return finding;
      return JudgeHandles();  // the program reports an error, which is correct
    }
    // Do not judge the output if the program still waits or a signal ended it: it is incomplete.
    if (run_.ending.kind != EndingKind::kExit && run_.ending != baseline_.run.ending) return {};
    // Nor judge it if the trial's signal may have ended the program before it finished its work.
    if (meaning_.ends && (run_.end_ns < baseline_.run.end_ns || meaning_.takes_time)) return {};
    if (!PrintedError()) {
      if (auto finding = JudgeDroppedEvent(baseline_, trial_, run_)) return finding;
    }
    if (auto finding = JudgeReactions()) return finding;
    if (auto finding = JudgeForgottenKey(baseline_, trial_, run_)) return finding;
    if (PrintedError()) {
      if (auto finding = JudgeStatus(baseline_, trial_, run_)) return finding;
    } else if (!ReportsFailure()) {
      if (auto finding = JudgeOutput()) return finding;
      if (auto finding = JudgeMap()) return finding;
      if (auto finding = JudgeMisread(baseline_, trial_, run_)) return finding;
    }
    if (auto finding = JudgeStaleKey()) return finding;
    if (auto finding = JudgeHandles()) return finding;
    return JudgeLeftOpen();
  }

  // Judges a daemon's ending and handles. judge_daemon.cc has the other rules.
  MaybeFinding JudgeDaemonEnding() {
    // A daemon's run lasts only minutes, so a full trace means that it spins.
    if (run_.ending.limit == RunLimit::kTrace) {
      return ProgramFinding{
          FindingKind::kSpins,
          "the program makes so many calls that the trace reaches its size limit"};
    }
    if (run_.trace.find(" reboots=1") != std::string::npos) return {};
    // Waiting is no finding if a stopped corosync holds the daemon up, or after a signal, because
    // it is not known who waits for a killed process.
    const bool waits = !EndsItself(run_);
    if (waits && (meaning_.signals || SummariseDaemon(run_.trace, INT64_MAX).is_stopped()))
      return {};
    if (auto finding = JudgeEnding()) return finding;
    return JudgeHandles();
  }

  MaybeFinding JudgeEnding() {
    // A script is not to blame if its interpreter crashes for lack of memory.
    const bool crashed = run_.ending.kind == EndingKind::kCrash || run_.crashed != 0;
    if (crashed && meaning_.exhausts && IsInRuntime(InjectionSite(run_))) return {};
    const bool child_crashed = run_.crashed != baseline_.run.crashed && run_.crashed != 0;
    if (child_crashed && run_.ending.kind != EndingKind::kCrash) {
      if (meaning_.exhausts && AbortsWithMessage(run_.crashed)) return {};
      return ProgramFinding{
          FindingKind::kCrash,
          "a child process is killed by " + SignalName(run_.crashed) + TextOfEndingPlace()};
    }
    switch (run_.ending.kind) {
      case EndingKind::kCrash:
        return JudgeCrash();
      case EndingKind::kHang:
        return ProgramFinding{FindingKind::kHang,
                              "the program hangs" + TextOfEndingPlace() +
                                  ", without making any call that cmapsim intercepts"};
      case EndingKind::kLivelock:
        return ProgramFinding{FindingKind::kSpins,
                              "the program is stuck in a busy loop" + TextOfEndingPlace()};
      case EndingKind::kLimit:
        if (run_.ending.limit == RunLimit::kRealTime)
          return ProgramFinding{FindingKind::kHang, "the run exceeds the real-time limit"};
        if (run_.ending.limit == RunLimit::kMemory)
          return ProgramFinding{FindingKind::kExhausts, "the program exceeds --memory-limit"};
        return ProgramFinding{
            run_.ending.limit == RunLimit::kProcesses ? FindingKind::kForks : FindingKind::kFloods,
            "the program exceeds a limit, so the run ends with \"" + run_.ending.text + "\""};
      case EndingKind::kDeadlock:
      case EndingKind::kStall:
      case EndingKind::kUntil:
        return JudgeWaiting();
      default:
        return {};
    }
  }

  MaybeFinding JudgeCrash() {
    if (run_.ending == baseline_.run.ending) return {};
    // The program does not handle the signal that the fault sends, which is no defect.
    for (const Fault& fault : trial_.faults) {
      if (fault.kind == FaultKind::kHostSignal && run_.ending.signal == fault.number) return {};
    }
    // Excuse an end by the plan's signal: a delay can make the program set its handler too late.
    for (const Step& step : baseline_.plan.steps) {
      if (step.op != Op::kSignal || !(meaning_.takes_time || baseline_.daemon)) continue;
      if (run_.ending.signal == step.signal) return {};
    }
    const bool lacks = std::ranges::any_of(trial_.faults, Exhausts);
    if (lacks && AbortsWithMessage(run_.ending.signal)) return {};
    const std::string how = HowItEnds(baseline_.plan, run_);
    std::string detail = (how.find(run_.ending.text) != how.npos
                              ? run_.ending.text
                              : "the program has no signal handler installed, so it " + how) +
                         TextOfEndingPlace();
    if (FreesDanglingString()) {
      detail +=
          ": double free, because a failed cmap_get_string has already freed the string; do not "
          "use the pointer after an error";
    }
    return ProgramFinding{FindingKind::kCrash, std::move(detail)};
  }

  // Tells whether the program has freed the dangling pointer that a failed cmap_get_string may
  // leave (docs/corosync/findings-corosync.md).
  [[nodiscard]] bool FreesDanglingString() const {
    if (run_.errors.find("free()") == std::string::npos) return false;
    const std::vector<Call>& calls = run_.history().calls;
    const auto last = std::find_if(calls.rbegin(), calls.rend(),
                                   [](const Call& call) { return call.op == Op::kGetString; });
    // libcmap allocates the string after the reply to its first request, so the call must have got
    // that far. Its second request may have failed before it reached the service.
    return last != calls.rend() && !last->result.empty() && !last->IsOk() &&
           (last->requests > 1 || (last->requests == 1 && last->Failed())) &&
           !SharedHandleIn(baseline_, trial_, run_);
  }

  // Finds the first call with a finalized handle.
  static MaybeFinding FinalizedHandleUsedIn(std::string_view trace) {
    const std::optional<UseOfClosedHandle> use = HandlesIn(trace).first_of_connection;
    if (!use) return {};
    const std::string function(use->call.function);
    return ProgramFinding{
        .kind = FindingKind::kMisuses,
        .detail = "the program calls " + function + " with a handle that was already finalized",
        .place = function,
        .line = use->call.line,
        .earlier_line = use->handle.closer.line};
  }

  MaybeFinding JudgeHandles() const {
    const MaybeFinding finding = FinalizedHandleUsedIn(run_.trace);
    return finding && !FinalizedHandleUsedIn(baseline_.run.trace) ? finding : std::nullopt;
  }

  // Tells whether the program aborted with a message, as GLib does when memory runs out.
  [[nodiscard]] bool AbortsWithMessage(std::optional<int> signal) const {
    if (const int number = signal.value_or(0); number != SIGABRT && number != SIGTRAP) return false;
    // A daemon need not print the message, because its log may be elsewhere.
    const bool says = baseline_.daemon || !MissingLines(errors_, baseline_.errors).empty();
    return says && !DamagedMemory(baseline_, run_);
  }

  MaybeFinding JudgeWaiting() {
    if (meaning_.service_waits || baseline_.waits) return {};
    const bool signalled = baseline_.signal_ns >= 0 && run_.end_ns >= baseline_.signal_ns;
    // Excuse a late program, because another client may have replaced the value that it awaits.
    if (!signalled && meaning_.surprises && meaning_.takes_time) return {};
    // If the disturbance never ends, a program may rightly keep trying. Then only a deadlock, or to
    // survive the plan's signal, is a finding.
    const bool lasts =
        meaning_.service_gone || DisturbanceEnd(baseline_, trial_, run_) == INT64_MAX;
    if (lasts && !signalled && run_.ending.kind != EndingKind::kDeadlock) return {};
    return ProgramFinding{
        signalled ? FindingKind::kNoEnd : FindingKind::kWaits,
        (signalled ? "the program keeps running after " + LastSignalName(baseline_.plan) + ": "
                   : "the program never exits: ") +
            run_.ending.text + TextOfEndingPlace()};
  }

  MaybeFinding JudgeReactions() {
    // If the C library had no memory to open a file or to print, the program need not try again.
    const CallSite injected = InjectionSite(run_);
    if (meaning_.exhausts && injected.calls_system && !injected.in_library) return {};
    return JudgeResponses(baseline_, trial_, run_, PrintedError());
  }

  // Tells whether the program printed anything about an error.
  bool PrintedError() {
    if (!MissingLines(errors_, baseline_.errors).empty()) return true;
    if (OutputAndFilesOf(run_) == OutputAndFilesOf(baseline_.run)) return false;
    const auto added = MissingLines(output_, baseline_.OutputLines(baseline_.run));
    // A new line that differs from a usual one only in its numbers is no error message, such as
    // "token timeout: 1000 ms".
    std::set<std::string> usual;
    for (const auto& [line, count] : baseline_.lines) usual.insert(WithoutDigits(line));
    return std::ranges::any_of(added, [&](const std::string& line) {
      return baseline_.words.Says(Topic::kError, line) && usual.count(WithoutDigits(line)) == 0;
    });
  }

  // Tells whether the program prints a new line that no map causes, such as "corosync_up 0".
  [[nodiscard]] bool ReportsFailure() const {
    if (trial_.faults.empty() && trial_.steps.empty()) return false;  // only thread switches
    const auto added = MissingLines(output_, baseline_.OutputLines(baseline_.run));
    return std::ranges::any_of(added, [this](const std::string& line) {
      return baseline_.lines.count(line) == 0 &&
             (!baseline_.statements.DependsOnMap(line) ||
              baseline_.words.Says(Topic::kBadHealth, line) || ReportsFlagAsOff(line));
    });
  }

  // Tells whether the line has 0 in place of the usual 1, and other lines about the map vanish.
  [[nodiscard]] bool ReportsFlagAsOff(const std::string& line) const {
    const LineShape shape = ShapeOf(line);
    const LineCounts usual = baseline_.OutputLines(baseline_.run);
    const auto was_on = [&](std::string_view number) {
      const auto at = static_cast<size_t>(number.data() - line.data());
      return number.starts_with('0') && usual.contains(std::string(line).replace(at, 1, "1"));
    };
    if (std::ranges::none_of(shape.numbers, was_on)) return false;
    std::map<std::string, int64_t> vanished;  // by shape
    for (const auto& [other, count] : usual) {
      if (baseline_.statements.DependsOnMap(other)) vanished[ShapeOf(other).text] += count;
    }
    vanished.erase(shape.text);
    for (const auto& [other, count] : output_) {
      if (const auto at = vanished.find(ShapeOf(other).text); at != vanished.end())
        at->second -= baseline_.statements.DependsOnMap(other) ? count : 0;
    }
    return std::ranges::any_of(vanished, [](const auto& one) { return one.second > 0; });
  }

  static std::string WithoutDigits(std::string line) {
    std::erase_if(line, [](char c) { return c >= '0' && c <= '9'; });
    return line;
  }

  MaybeFinding JudgeOutput() {
    // Do not compare the output, because the program may have missed changes by other clients.
    if (meaning_.surprises) return {};
    const bool lives = baseline_.change_ns >= 0;
    if (lives && !StartedBeforeFirstChange()) return {};
    const auto lacking = MissingLines(RequiredLines(), output_);
    if (!lacking.empty()) {
      std::string detail =
          TextOfEnding() + " and reports no error, but " + TextOfOmission(baseline_, lacking);
      const auto added = MissingLines(output_, baseline_.lines);
      if (!added.empty()) detail += "; instead it prints " + QuotedLines(added);
      return WrongAnswer(std::move(detail), {}, added.empty() ? "" : added.front());
    }
    if (lives) return {};  // after reconnecting, it may print everything again
    for (const auto& [line, count] : baseline_.lines) {
      const int64_t times = output_[line];
      if (times <= count || !baseline_.statements.DependsOnMap(line)) continue;
      return WrongAnswer("the program reports no error, but prints " + QuotedLine(line) + " " +
                             Count(times, "time") + " instead of " + std::to_string(count),
                         {}, line);
    }
    return {};
  }

  // Tells whether a long-running program had time to finish its start before the first change.
  [[nodiscard]] bool StartedBeforeFirstChange() const {
    if (meaning_.takes_time || meaning_.service_goes) return false;
    if (baseline_.responses.empty()) return true;
    return baseline_.responses.front().at_ns - DisturbanceEnd(baseline_, trial_, run_) >= kSettle;
  }

  // Returns the lines that do not depend on changes. JudgeResponses checks the others.
  [[nodiscard]] LineCounts RequiredLines() const {
    LineCounts owed = baseline_.lines;
    std::erase_if(owed, [this](const auto& one) {
      return IsResponseToChange(baseline_.ignored_in_responses.counters.Masked(one.first));
    });
    return owed;
  }

  // Finds an empty output file. A program that opens the file before it has the new content
  // destroys the old content, which others may still read.
  MaybeFinding JudgeEmptiedFile() const {
    if (meaning_.signals) return {};
    constexpr std::string_view kEmpty = " is empty";
    for (const std::string& line : SplitLines(run_.files)) {
      if (!line.ends_with(kEmpty)) continue;
      const std::string name = line.substr(0, line.size() - kEmpty.size());
      if (("\n" + baseline_.run.files).find("\n" + name + ": ") == std::string::npos) continue;
      return ProgramFinding{
          FindingKind::kEmptied,
          TextOfEnding() + " and leaves " + name +
              " empty, because it truncated the file before it had the new content"};
    }
    return {};
  }

  MaybeFinding JudgeMap() {
    if (meaning_.service_goes || meaning_.signals || meaning_.surprises) return {};
    if (run_.keys.empty()) return {};
    // Skip a fault that never ends, because the program may still have been retrying at its end.
    if (baseline_.signal_ns >= 0 && DisturbanceEnd(baseline_, trial_, run_) == INT64_MAX) return {};
    if (const std::string key = FirstUndeletedKey(); !key.empty()) {
      return ProgramFinding{
          FindingKind::kLostChange,
          TextOfEnding() + " and reports no error, but the map still contains " + key};
    }
    if (run_.keys == baseline_.run.keys) return {};
    auto lacking = MissingLines(CountLines(baseline_.steady_keys, {}), CountLines(run_.keys, {}));
    std::erase_if(lacking, [this](const std::string& line) {
      return !IsKeyChangedByProgram(line) || SetsKeyAfterDisturbance(line) ||
             IsKeyChangedMeanwhile(line);
    });
    if (lacking.empty()) return {};
    return ProgramFinding{FindingKind::kLostChange,
                          TextOfEnding() + " and reports no error, but the map does not contain " +
                              QuotedLines(lacking)};
  }

  // Tells whether another client changes the key of a line of the map while the program is late.
  // Then the key may end with either client's value.
  [[nodiscard]] bool IsKeyChangedMeanwhile(const std::string& line) const {
    if (!meaning_.takes_time) return false;
    const auto key = ParseTraceKey(std::string_view(line).substr(0, line.find(' ')));
    const Nanos over_ns = DisturbanceEnd(baseline_, trial_, run_);
    return std::ranges::any_of(baseline_.plan.steps, [&](const Step& step) {
      return IsChange(step) && step.key == key && TimeOf(step) <= over_ns;
    });
  }

  // Tells whether the program itself changes the key of a line of the map.
  [[nodiscard]] bool IsKeyChangedByProgram(const std::string& line) const {
    const std::string key = " " + line.substr(0, line.find(' ') + 1);
    const LineCounts done = DoneIn(baseline_.run, baseline_.ignored);
    return std::ranges::any_of(done, [&key](const auto& one) {
      return one.first.starts_with("cmap_") && one.first.find(key) == one.first.find(' ');
    });
  }

  // Finds a key that the program sets from time to time, and does not set again after an error. The
  // map then keeps an older value of the program's own.
  MaybeFinding JudgeStaleKey() const {
    if (meaning_.service_goes || meaning_.signals || meaning_.surprises) return {};
    if (run_.keys == baseline_.run.keys) return {};
    if (run_.end_ns - DisturbanceEnd(baseline_, trial_, run_) < kSettle) return {};
    const LineCounts done = DoneIn(baseline_.run, baseline_.ignored);
    const auto sets = [&](const std::string& line) {
      return std::ranges::any_of(done, [&](const auto& one) {
        return one.first.starts_with("cmap_set") && one.first.ends_with(" " + line) &&
               !IsResponseToChange(one.first);
      });
    };
    const std::vector<std::string> fresh = SplitLines(baseline_.steady_keys);
    for (const std::string& line : SplitLines(run_.keys)) {
      const std::string key = line.substr(0, line.find(' ') + 1);
      const auto owed = std::ranges::find_if(
          fresh, [&key](const std::string& one) { return one.starts_with(key); });
      if (owed == fresh.end() || *owed == line || !sets(line) || !sets(*owed)) continue;
      if (SetsKeyAfterDisturbance(line)) continue;
      return ProgramFinding{FindingKind::kLostChange,
                            "the program continues after the error, but never sets " + *owed +
                                "; the key keeps its old value, " + line.substr(key.size())};
    }
    return {};
  }

  // Tells whether the program has set the key of this line after the disturbance. Then it goes on
  // as it should, though a counter may lack what it could not count.
  [[nodiscard]] bool SetsKeyAfterDisturbance(const std::string& line) const {
    const std::string_view key = std::string_view(line).substr(0, line.find(' '));
    const Nanos over_ns = DisturbanceEnd(baseline_, trial_, run_);
    return std::ranges::any_of(run_.history().calls, [&](const Call& call) {
      return EffectOf(call.op) == OpEffect::kSets && call.name == key && call.begin_ns >= over_ns &&
             call.IsOk();
    });
  }

  // Tells whether the program does this in response to a change by others.
  [[nodiscard]] bool IsResponseToChange(const std::string& line) const {
    return std::ranges::any_of(baseline_.responses,
                               [&line](const Response& one) { return one.lines.count(line) != 0; });
  }

  // Returns the first key that the program should have deleted.
  [[nodiscard]] std::string FirstUndeletedKey() const {
    std::set<std::string_view> names;
    for (const Call& call : baseline_.run.history().calls) {
      if (call.op == Op::kDelete && call.IsOk()) names.insert(call.name);
    }
    for (const std::string_view name : names) {
      if (ValueIn(run_.keys, name).empty() || !ValueIn(baseline_.run.keys, name).empty()) continue;
      return std::string(name);
    }
    return {};
  }

  // Judges what is left open only if the run ended like the baseline. After an early end the kernel
  // closes everything.
  MaybeFinding JudgeLeftOpen() {
    const std::string_view before = SummaryIn(baseline_.run.trace, "left");
    const std::string_view after = SummaryIn(run_.trace, "left");
    if (before.empty() || after.empty() || run_.ending != baseline_.run.ending) return {};
    std::string left;
    for (const std::string_view name : {"connections", "fds"}) {
      // More descriptors alone are no leak: if eventfd fails, a program may open a pipe instead.
      if (name == "fds" && meaning_.exhausts && left.empty()) continue;
      const int64_t more = NumberIn(after, name).value_or(0) - NumberIn(before, name).value_or(0);
      if (more > 0) AddListed(left, Count(more, name == "fds" ? "file descriptor" : "connection"));
    }
    if (left.empty()) return {};
    return ProgramFinding{FindingKind::kLeftOpen, "leaked at exit: " + left};
  }

  [[nodiscard]] std::string TextOfEnding() const {
    return "the program " + HowItEnds(baseline_.plan, run_);
  }

  [[nodiscard]] std::string TextOfEndingPlace() const {
    const CallSite site = SiteOf(run_.where);
    std::string text;
    if (!site.innermost.empty()) text += " in " + site.innermost;
    if (const std::string function = MissingFunction(site, run_, INT64_MAX); !function.empty())
      text += " during " + function;
    if (!site.program.empty() && site.program != site.innermost) {
      text += ", called from " + site.program;
    }
    return text;
  }

  const Baseline& baseline_;
  const Trial& trial_;
  const ProgramOutcome& run_;
  const DisturbanceMeaning meaning_;
  LineCounts output_;
  LineCounts errors_;
};

}  // namespace

std::span<const FindingKind> AllFindingKinds() { return kKinds; }
std::string_view FindingKindName(FindingKind kind) { return kNames[static_cast<size_t>(kind)]; }
std::string_view FindingKindSentence(FindingKind kind) {
  return kSentences[static_cast<size_t>(kind)];
}

ProgramFinding WrongAnswer(std::string detail, std::string place, std::string shown) {
  ProgramFinding finding = {FindingKind::kWrongAnswer, std::move(detail), std::move(place)};
  finding.shown = std::move(shown);
  return finding;
}

bool ReportsErrorOrFailure(const Baseline& baseline, const Trial& trial,
                           const ProgramOutcome& run) {
  return OutcomeJudge(baseline, trial, run).ReportsErrorOrFailure();
}

MaybeFinding JudgeProgram(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run) {
  if (!run.corosync_failed.empty()) {
    return ProgramFinding{FindingKind::kCrash, "corosync itself failed with " + run.corosync_failed,
                          "corosync"};
  }
  if (const SanitizerReport* const report = SanitizerErrorOf(run, baseline.run)) {
    ProgramFinding finding = {FindingKind::kCrash, "a sanitizer reports " + report->summary,
                              report->summary};
    ProgramOutcome crashed = run;
    crashed.where = StackOfReport(*report, run);
    if (SiteOf(crashed.where).in_library || (crashed.where.empty() && IsReportOfSignal(*report)))
      finding.library = LibraryFault(baseline, trial, crashed, finding.kind);
    return finding;
  }
  // After many repetitions the output cannot be compared with the baseline's, but the ending can.
  const EndingKind end = run.ending.kind;
  const bool breaks_down =
      run.ending != baseline.run.ending &&
      (end == EndingKind::kLivelock || end == EndingKind::kHang ||
       (end == EndingKind::kCrash && IsSignalOfDefect(run.ending.signal.value_or(0))));
  if (Repetitions(trial) > 0 && !IsStream(baseline, trial) && !breaks_down)
    return JudgeMemoryGrowth(baseline, trial, run);
  return OutcomeJudge(baseline, trial, run).Find();
}

}  // namespace programs
}  // namespace cmapsim
