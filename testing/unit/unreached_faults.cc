#include "testing/unit/unreached_faults.h"

#include <algorithm>

#include "sim/plan/corosync/library_functions.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/plan.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace unit {

std::string DescribeFault(const Fault& fault) {
  const std::string nth = std::to_string(fault.nth);
  std::string text = FaultName(fault);
  if (RowOf(fault.kind).OfLibcmap()) {
    text += " for " + (fault.nth > 1 ? "call " + nth + " of " : "");
    text += NameOf(fault.function);
    if (fault.key[0] != '\0') text.append(" with the key ").append(fault.key.data());
  } else if (fault.nth > 1) {
    text += " for occurrence " + nth;
  }
  if (fault.kind == FaultKind::kHostSignal && fault.call != LibcCall::kCount)
    text.append(" in ").append(LibcCallName(fault.call));
  if (fault.process[0] != '\0') text.append(" in the program ").append(fault.process.data());
  return text;
}

std::string NoteOnUnreachedFaults(const std::vector<Fault>& unreached,
                                  const std::vector<Fault>& injected) {
  std::string note;
  for (const Fault& fault : unreached) {
    if (std::ranges::count(injected, fault) > 0) continue;
    Plan fields;
    fields.faults.push_back(fault);
    note += DescribeFault(fault) + '\n' + FormatPlan(fields) + '\0';
  }
  return note;
}

}  // namespace unit
}  // namespace cmapsim
