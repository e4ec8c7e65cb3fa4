// Judges undocumented.process.*, in enumerated and long cases without concurrent calls.
//
// A call must leave unchanged: signal handlers, the signal mask, the alarm, the flags of the
// standard streams, the umask, the working directory, four resource limits, the environment, the
// locale, and its thread's name, priority, scheduling policy and cancellation state. On the virtual
// host it must not seed random(3). Loading the library must change neither the signal mask nor the
// handler of a common signal. If a signal arrives during a wait, its handler must run within 5 s.

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <map>
#include <set>

#include "conformance/judge/sequential/rules.h"
#include "conformance/judge/sequential/walk.h"
#include "conformance/judge/timing.h"
#include "conformance/spec/clause_ids.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace judge {
namespace {

struct ProcessPart {
  std::string_view word;  // in the trace
  std::string_view clause;
  std::string_view outcome;
};
constexpr ProcessPart kProcessParts[] = {
    {"loading", id::undocumented_process_signals, "changes signals while it is loaded"},
    {"handlers", id::undocumented_process_signals, "changes a handler"},
    {"mask", id::undocumented_process_signals, "changes the mask"},
    {"alarm", id::undocumented_process_signals, "changes the alarm"},
    {"descriptors", id::undocumented_process_descriptors, "other flags"},
    {"settings", id::undocumented_process_settings, "changes a setting"},
    {"random", id::undocumented_process_settings, "seeds random"}};

Observation UndocumentedObservation(std::string_view clause, std::string_view outcome, int32_t step,
                                    std::string detail = {}) {
  return {clause, {}, std::string(outcome), Conformity::kUndocumented, step, std::move(detail)};
}

// After such a fault a library may be unable to restore what it has changed.
bool MayPreventRestoringProcess(const Fault& fault) {
  const bool of_signals = fault.call == LibcCall::sigaction || fault.call == LibcCall::sigprocmask;
  return !IsInContract(fault) || (IsErrno(fault) && of_signals);
}

void RecordChanges(const History& history, std::vector<Observation>& observations) {
  std::set<std::string_view> recorded;
  int32_t last_call = -1;
  for (const Moment& moment : history.moments) {
    if (moment.fault != nullptr && MayPreventRestoringProcess(*moment.fault)) break;
    // Ignore descriptors after a failed call: those that libqb leaks are judged as leftovers.
    if (moment.fault != nullptr && IsErrno(*moment.fault))
      recorded.insert(id::undocumented_process_descriptors);
    if (moment.kind != Moment::Kind::kReturn && moment.kind != Moment::Kind::kCallback) continue;
    if (!moment.operation || !IsLibraryCall(history.operations[moment.operation].step->op))
      continue;
    const Step& call = *history.operations[moment.operation].step;
    last_call = call.id;
    const std::string_view changed = moment.event->Field("process");
    for (const auto& [word, clause, outcome] : kProcessParts) {
      if (changed.find(word) == changed.npos || !recorded.insert(clause).second) continue;
      observations.push_back(UndocumentedObservation(
          clause, outcome, call.id,
          (word == "loading" ? "detected before " : "detected in ") + FunctionOf(call.op)));
    }
  }
  for (const ProcessPart& part : kProcessParts) {
    if (last_call >= 0 && recorded.insert(part.clause).second)
      observations.push_back(UndocumentedObservation(part.clause, "as before", last_call));
  }
}

void RecordSignalInWait(const History& history, std::vector<Observation>& observations) {
  struct Sent {
    Nanos at_ns;
    const Step* call;
  };
  std::set<int32_t> handled;
  std::map<int32_t, Sent> pending;  // by signal number
  std::vector<const Step*> calls;   // that are open
  const Step* in_time = nullptr;
  for (const Moment& moment : history.moments) {
    using Kind = Moment::Kind;
    if (moment.fault != nullptr || moment.kind == Kind::kMisfit) break;
    const bool never = moment.kind == Kind::kEnding && history.ending == EndingKind::kDeadlock;
    for (const auto& [signal, sent] : pending) {
      if (!never && moment.event->at_ns - sent.at_ns <= kLongestCall) continue;
      return observations.push_back(UndocumentedObservation(
          id::undocumented_process_signal_in_wait, "held back", sent.call->id,
          fmt::format("{} arrived during {}, and its handler did not run within {}",
                      SignalName(signal), FunctionOf(sent.call->op),
                      FormatDuration(kLongestCall))));
    }
    if (moment.step == nullptr) continue;
    const Step& step = *moment.step;
    if (moment.kind == Kind::kCall) calls.push_back(&step);
    if (moment.kind == Kind::kReturn) calls.pop_back();
    if (moment.kind == Kind::kReturn && step.op == Op::kSigaction) handled.insert(step.signal);
    if (moment.kind == Kind::kHandler) {
      if (const auto sent = pending.extract(step.signal)) in_time = sent.mapped().call;
    }
    if (moment.kind != Kind::kOther || step.op != Op::kSignal) continue;
    if (step.signal == SIGSTOP) break;
    // Ignore SIGPIPE, because a library may block it so that its own writes do no harm.
    if (handled.contains(step.signal) && step.signal != SIGPIPE && !calls.empty() &&
        IsLibraryCall(calls.back()->op)) {
      pending.try_emplace(step.signal, Sent{moment.event->at_ns, calls.back()});
    }
  }
  if (in_time != nullptr)
    observations.push_back(
        UndocumentedObservation(id::undocumented_process_signal_in_wait, "handled", in_time->id));
}

}  // namespace

void JudgeProcess(const History& history, const JudgeOptions& options,
                  std::vector<Observation>& observations) {
  if (options.is_driver || !history.plan->watch_process || !WalkFollows(*history.plan)) return;
  RecordChanges(history, observations);
  if (!options.live) RecordSignalInWait(history, observations);
}

}  // namespace judge
}  // namespace cmapsim
