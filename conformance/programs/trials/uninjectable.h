// Determines which faults cannot be injected into a program, so that no search counts them as
// tested. A trace has no fault points for calls that cmapsim does not intercept.
//
//   const UninjectableFaults untested = UninjectableFaultsOf(baseline.run);
//   untested.names      // "host.*"
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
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

// The requests of a run that went to cfg, CPG, quorum or votequorum. The simulated corosync does
// not corrupt their replies, and refuses only those that the real one can refuse.
class OtherRequests {
 public:
  explicit OtherRequests(std::string_view trace);

  // Whether the fault is for one of these requests, and would not be injected there.
  [[nodiscard]] bool Exclude(const Fault& fault) const;

 private:
  std::map<int64_t, bool> needs_ring_;  // by the request's number
};

}  // namespace programs
}  // namespace cmapsim
