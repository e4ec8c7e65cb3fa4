// The directory of CMAPSIM_FUZZ_FILES, whose files lie over the machine's.
#pragma once

#include <string>

namespace cmapsim {
inline namespace fuzz {

// Its absolute path, or empty without that variable. Refuses to go on if it is no directory.
[[nodiscard]] const std::string& GivenFiles();

}  // namespace fuzz
}  // namespace cmapsim
