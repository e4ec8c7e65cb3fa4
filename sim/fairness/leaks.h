// Finds leaked descriptors in a trace, and tells whether the client or its library is to blame.
// Sweeps of programs and users' unit tests use this.
//
//   for (const auto& [fd, open] : OpenDescriptorsIn(trace)) ...
//   open.concerns_library      // libqb has not closed it, although cmap_initialize has failed
//
// All that a client can do about a connection is to finalize its handle. If that is done, or the
// client never got a handle, what stays open after an error of the library is the library's leak.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

namespace cmapsim {
inline namespace fairness {

// A descriptor that is still open at the end of a trace. The views point into the trace.
struct OpenDescriptor {
  std::string_view call;         // that opened it
  std::string_view handle = {};  // of its connection, if the client has not finalized that
  bool has_rings = false;        // its connection is open, with its mappings
  bool concerns_library = false;
};

// Returns the descriptors that the first process has opened and not closed, by their numbers. A
// trace does not show those of pipes and pairs of sockets.
[[nodiscard]] std::map<int64_t, OpenDescriptor> OpenDescriptorsIn(std::string_view trace);

// Tells whether libqb has made this file for a connection. No client can remove it.
[[nodiscard]] inline bool IsFileOfLibqb(std::string_view path) {
  return path.starts_with("/dev/shm/qb-");
}

}  // namespace fairness
}  // namespace cmapsim
