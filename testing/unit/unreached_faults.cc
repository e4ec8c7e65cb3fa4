#include "testing/unit/unreached_faults.h"

#include <array>
#include <set>

#include "sim/plan/operations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace unit {
namespace {

// From the most specific description to the least.
std::array<std::string, 3> DescriptionsOf(Fault fault) {
  std::array<std::string, 3> all = {DescribeFault(fault)};
  fault.nth = 1;
  all[1] = DescribeFault(fault);
  fault.key = {};
  all[2] = DescribeFault(fault);
  return all;
}

}  // namespace

std::string DescribeFault(const Fault& fault) {
  const std::string nth = std::to_string(fault.nth);
  if (!RowOf(fault.kind).OfLibcmap())
    return FaultName(fault) + (fault.nth > 1 ? " for occurrence " + nth : "");
  return FaultName(fault) + " for " + (fault.nth > 1 ? "call " + nth + " of " : "") +
         FunctionOf(fault.function) + (fault.key[0] == '\0' ? "" : " with the key ") +
         fault.key.data();
}

std::string NoteOnUnreachedFaults(const std::vector<Fault>& unreached,
                                  const std::vector<Fault>& injected) {
  std::set<std::string> left_out;
  for (const Fault& fault : injected) {
    for (const std::string& text : DescriptionsOf(fault)) left_out.insert(text);
  }
  std::string note;
  for (const Fault& fault : unreached) {
    for (const std::string& text : DescriptionsOf(fault)) {
      if (left_out.insert(text).second) note += text + '\0';
    }
  }
  return note;
}

}  // namespace unit
}  // namespace cmapsim
