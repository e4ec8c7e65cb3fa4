// What a fuzz target prints at a finding.
#pragma once

#include <string>
#include <string_view>

#include "sim/host/files/descriptors.h"
#include "sim/plan/fairness/leaks.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace fuzz {

// The finding for a run that has ended like this. `given` is the detail of the trace's last line.
[[nodiscard]] std::string EndingText(EndingKind ending, std::string_view given);

// Lists what the client has left open: "connection h1, descriptor 65 (eventfd)". What libcmap
// or libqb leak themselves is left out. `earlier` has read the lines before `trace`.
[[nodiscard]] std::string ListOpenDescriptors(const Descriptors& descriptors,
                                              DescriptorReader& earlier, std::string_view trace);

}  // namespace fuzz
}  // namespace cmapsim
