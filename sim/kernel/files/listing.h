// Lists a directory that has entries of the machine and of a layer (layer.h).
#pragma once

#include <dirent.h>

#include <cstddef>
#include <cstring>

#include "sim/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// As getdents64(2). Any other directory is left to Linux.
[[nodiscard]] long ListWithLayer(const Call& call);

// In an entry of getdents the type comes after the name, and in one of getdents64 before it.
[[nodiscard]] inline size_t PlaceOfName(const Call& call) {
  return offsetof(dirent64, d_name) - (call.number == SYS_getdents ? 1 : 0);
}

// Removes entries from the `size` bytes that the call has given. Returns the size of the others.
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

// Linux lists the directory, but for the names that `removes` accepts.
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
