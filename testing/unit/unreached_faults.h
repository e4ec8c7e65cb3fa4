// Describes the faults of a test body that were never injected.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace unit {

// "libcmap.call.error for call 2 of cmap_get with the key app.*"
[[nodiscard]] std::string DescribeFault(const Fault& fault);

// The text of CMAPSIM_NOTE_UNREACHED. Each entry has the description on its first line, and then
// all fields of the fault. A fault that equals an injected one is left out.
[[nodiscard]] std::string NoteOnUnreachedFaults(const std::vector<Fault>& unreached,
                                                const std::vector<Fault>& injected);

}  // namespace unit
}  // namespace cmapsim
