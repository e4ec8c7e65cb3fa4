// The files of a property's cases. Generated faults can make a client destroy its files, so a case
// writes to an overlay, as the runs of other searches do.
#pragma once

#include "sim/world/world_spec.h"

namespace cmapsim {
inline namespace unit {

// The overlay of a case. Coverage data, sanitizer logs, Bazel's outputs and the directories in
// CMAPSIM_WRITABLE stay real. Ends the program if CMAPSIM_WRITABLE is wrong.
[[nodiscard]] const FileSpec& FilesOfCases();

}  // namespace unit
}  // namespace cmapsim
