// Follows the calls that open, copy and close descriptors, whichever function has carried them out.
#pragma once

#include <array>
#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// After each system call: updates the kernel's records of the descriptors that it has changed.
void NoteDescriptors(long number, const std::array<uint64_t, 6>& arguments, long result);

}  // namespace kernel
}  // namespace cmapsim
