// Lists a directory that has entries of the machine and of a layer (layer.h).
#pragma once

#include <dirent.h>

#include <cstddef>
#include <cstring>

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// getdents64(2) that merges the entries of both. A directory without a layer is left to Linux.
[[nodiscard]] long ListWithLayer(const Call& call);

// The offset of the name in an entry that the call returns. getdents has the type after the name,
// and getdents64 before it.
[[nodiscard]] inline size_t PlaceOfName(const Call& call) {
  return offsetof(dirent64, d_name) - (call.number == SYS_getdents ? 1 : 0);
}

// Removes the entries for which `removes(name)` is true from the `size` bytes that a getdents call
// has returned. Returns the size of the rest.
template <typename Removes>
size_t WithoutEntries(const Call& call, long size, Removes removes) {
  auto* const begin = call.Pointer<char>(1);
  size_t kept = 0;
  for (const char* entry = begin; entry < begin + size;) {
    const size_t length = reinterpret_cast<const dirent64*>(entry)->d_reclen;
    if (!removes(entry + PlaceOfName(call))) {
      std::memmove(begin + kept, entry, length);
      kept += length;
    }
    entry += length;
  }
  return kept;
}

// Passes a getdents call to Linux, and leaves out the entries for which `removes(name)` is true.
template <typename Removes>
long ListWithout(const Call& call, Removes removes) {
  for (;;) {
    const long size = call.Pass();
    if (size <= 0) return size;
    if (const size_t kept = WithoutEntries(call, size, removes)) return static_cast<long>(kept);
  }
}

}  // namespace kernel
}  // namespace cmapsim
