// Files in /proc and /sys that tell how large, how busy and how old a machine is. Runtimes size
// their heaps and pools by them. A node has one processor and 4 GiB, on whatever machine it runs.
#pragma once

#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace kernel {

inline constexpr uint64_t kMemoryOfNode = uint64_t{4} << 30;
inline constexpr uint64_t kFreeMemoryOfNode = kMemoryOfNode / 2;

// Opens the simulated version of such a file. Returns a descriptor, -errno, or 0 for other files.
[[nodiscard]] long OpenMachineFile(std::string_view name);

}  // namespace kernel
}  // namespace cmapsim
