// Determines which faults cannot be injected into a program, so that no search counts them as
// tested. A trace has no fault points for calls that cmapsim does not intercept.
//
//   const UninjectableFaults untested = UninjectableFaultsOf(baseline.run);
//   untested.names      // "host.*"
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/runs/outcome.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace programs {

// All members are empty if every fault can be injected.
struct UninjectableFaults {
  std::vector<Fault> faults;  // one of each kind that a sweep would otherwise inject
  std::string names;
  std::string reason;  // with advice

  [[nodiscard]] bool Has(const Fault& fault) const;
};

[[nodiscard]] UninjectableFaults UninjectableFaultsOf(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
