#include "conformance/programs/trials/disturbance.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <vector>

#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/lists.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Tells whether a signal only informs, and does not ask the program to end.
bool IsInformingSignal(int signal) {
  constexpr std::array kTelling = {SIGCHLD, SIGCONT, SIGURG, SIGWINCH};
  return IsListed(signal, kTelling);
}

void AddFault(const Fault& fault, DisturbanceMeaning& meaning) {
  switch (MeaningOf(fault.kind)) {
    case FaultMeaning::kCuts:
      meaning.service_goes = true;
      break;
    case FaultMeaning::kRestarts:
    case FaultMeaning::kKills:
      meaning.service_goes = meaning.loses_state = true;
      break;
    case FaultMeaning::kStops:
      meaning.service_waits = true;
      break;
    case FaultMeaning::kDelays:
    case FaultMeaning::kDelaysEvents:
    case FaultMeaning::kPauses:
      meaning.takes_time = true;
      break;
    default:
      break;
  }
  if (RowOf(fault.kind).Takes(FaultField::kFor) && fault.delay_ns > 0) meaning.takes_time = true;
  if (fault.kind != FaultKind::kHostSignal) return;
  meaning.signals = true;
  if (!IsInformingSignal(fault.number)) meaning.ends = true;
}

}  // namespace

bool Exhausts(const Fault& fault) {
  constexpr std::array kExhausted = {ENOMEM, EMFILE, ENFILE, ENOSPC, EAGAIN};
  return fault.kind == FaultKind::kHostErrno && IsListed(fault.number, kExhausted);
}

DisturbanceMeaning MeaningOf(const Trial& trial) {
  DisturbanceMeaning meaning;
  meaning.exhausts =
      !trial.faults.empty() && trial.steps.empty() && std::ranges::all_of(trial.faults, Exhausts);
  for (const Fault& fault : trial.faults) AddFault(fault, meaning);
  // Sort the steps, because a mutation can change a step's time without moving it in the list.
  std::vector<Step> steps = trial.steps;
  std::ranges::stable_sort(steps, {}, TimeOf);
  for (const Step& step : steps) {
    if (step.op == Op::kSignal) {
      meaning.signals = meaning.ends = true;
      continue;
    }
    if (step.op != Op::kService) {
      meaning.surprises = true;
      continue;
    }
    meaning.service_goes = true;
    if (step.action == ServiceAction::kKill) meaning.service_gone = meaning.loses_state = true;
    if (step.action == ServiceAction::kStart) meaning.service_gone = false;
  }
  // A fault that kills the service overrides a restart by a step, because it may come later.
  meaning.service_gone |= std::ranges::any_of(trial.faults, [](const Fault& fault) {
    return MeaningOf(fault.kind) == FaultMeaning::kKills;
  });
  return meaning;
}

TrialPriority UrgencyOf(const Trial& trial) {
  const DisturbanceMeaning meaning = MeaningOf(trial);
  if (Repetitions(trial) > 0) return TrialPriority::kSeries;
  if (meaning.service_goes) return TrialPriority::kServiceGoes;
  // Trials that send a signal by a step are few, so they run before those with one at each call.
  if (meaning.signals)
    return trial.steps.empty() ? TrialPriority::kSignals : TrialPriority::kSeries;
  if (meaning.surprises) return TrialPriority::kChanges;
  const bool of_host = !trial.faults.empty() && RowOf(trial.faults.front().kind).OfHost();
  return of_host ? TrialPriority::kFailedCalls : TrialPriority::kOther;
}

Nanos DisturbanceBegin(const Trial& trial, const ProgramOutcome& run) {
  Nanos begin_ns = run.first_injection();
  for (const Step& step : trial.steps) begin_ns = std::min(begin_ns, TimeOf(step));
  return begin_ns;
}

const Fault* FaultOf(const Injection& injection, const Baseline& baseline, const Trial& trial) {
  const size_t before = baseline.plan.faults.size();
  const bool is_ours = injection.fault >= before && injection.fault - before < trial.faults.size();
  return is_ours ? &trial.faults[injection.fault - before] : nullptr;
}

Nanos DisturbanceEnd(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run) {
  Nanos end_ns = LastStep(trial.steps);
  for (const Injection& injection : run.injections()) {
    const Fault* const fault = FaultOf(injection, baseline, trial);
    if (fault == nullptr) continue;
    if (fault->from > 0) return INT64_MAX;  // this fault repeats until the end
    end_ns = std::max(end_ns, injection.at_ns + std::max<Nanos>(fault->delay_ns, 0));
  }
  return end_ns;
}

}  // namespace programs
}  // namespace cmapsim
