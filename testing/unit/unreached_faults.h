// Describes the faults of a test body that were never injected.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace unit {

// "libcmap.call.error for call 2 of cmap_get with the key app.*"
[[nodiscard]] std::string DescribeFault(const Fault& fault);

// The text of CMAPSIM_NOTE_UNREACHED. A property may generate the arguments of its faults, so each
// fault also gets a line without its key and its number. A line that fits an injected fault is
// left out.
[[nodiscard]] std::string NoteOnUnreachedFaults(const std::vector<Fault>& unreached,
                                                const std::vector<Fault>& injected);

}  // namespace unit
}  // namespace cmapsim
