// Classifies the disturbance of a trial, so that judges know what to expect of the program.
//
//   const DisturbanceMeaning meaning = MeaningOf(trial);
//   if (meaning.service_gone) ...                // the program cannot react to a change any more
//   DisturbanceEnd(baseline, trial, run);            // when the disturbance is over
#pragma once

#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// After this time without a disturbance, a program must have connected again and know all changes.
inline constexpr Nanos kSettle = 300 * kSecond;

// The effects that a trial's faults and steps have on the service and the program.
struct DisturbanceMeaning {
  bool service_goes = false;   // the service loses connections or its state
  bool loses_state = false;    // the service forgets what others have changed
  bool service_waits = false;  // the service is stopped, and never continues
  bool service_gone = false;   // the service dies, and does not come back
  bool takes_time = false;     // changes can pass unseen while something is late
  bool signals = false;        // a signal comes that the baseline does not have
  bool ends = false;           // the signal may end the program
  bool surprises = false;      // others change a key
  bool exhausts = false;       // the only disturbance: memory, descriptors or space run out
};

[[nodiscard]] DisturbanceMeaning MeaningOf(const Trial& trial);
// Tells whether the fault lets memory, descriptors or space run out.
[[nodiscard]] bool Exhausts(const Fault& fault);

// Classes of trials, in the order in which a search with little time should run them. The first
// classes have few trials, and find the defects that users see most often.
enum class TrialPriority : uint8_t {
  kChanges,
  kServiceGoes,
  kSeries,
  kSignals,
  kOther,
  kFailedCalls
};
[[nodiscard]] TrialPriority UrgencyOf(const Trial& trial);

// Returns the trial's fault that `injection` refers to. Null: it is a fault of the baseline's plan.
[[nodiscard]] const Fault* FaultOf(const Injection& injection, const Baseline& baseline,
                                   const Trial& trial);

// Returns when the first disturbance came. INT64_MAX: none did.
[[nodiscard]] Nanos DisturbanceBegin(const Trial& trial, const ProgramOutcome& run);
// Returns when the last disturbance was over. INT64_MAX: it lasts until the end.
[[nodiscard]] Nanos DisturbanceEnd(const Baseline& baseline, const Trial& trial,
                                   const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
