// Finds leaked descriptors in a trace, and tells whether the client or its library is to blame.
// Sweeps of programs and fuzz targets use this. Unit tests use only IsFileOfLibqb.
//
//   for (const auto& [fd, open] : OpenDescriptorsIn(trace)) ...
//   open.concerns_library      // libqb has not closed it, although cmap_initialize has failed
//
// All that a client can do about a connection is to finalize its handle. If that is done, or the
// client never got a handle, what stays open after an error of the library is the library's leak.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "sim/plan/operations.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace fairness {

// A descriptor that is still open at the end of a trace.
struct OpenDescriptor {
  std::string call;         // that opened it
  std::string handle = {};  // of its connection, if the client has not finalized that
  bool concerns_library = false;
};

// Follows the descriptors through a trace that comes in parts, each of whole lines.
class DescriptorReader {
 public:
  void Read(std::string_view part);
  // As OpenDescriptorsIn, for all parts so far.
  [[nodiscard]] std::map<int64_t, OpenDescriptor> Open() const;

 private:
  struct Connection {
    std::set<int64_t> sockets;  // that were opened during its cmap_initialize, and are open
    std::string handle;
    bool is_held = false;   // the client has its handle, and has not called cmap_finalize
    bool may_leak = false;  // the library has had an error after which it may never close it
  };
  struct Begun {
    Op op;
    std::string handle;
  };

  void OnHostCall(const TraceLine& line);
  void OnReturn(int64_t number, const TraceLine& line);
  void OnClose(int64_t fd);

  std::map<int64_t, OpenDescriptor> open_;
  std::map<int64_t, Begun> calls_;             // that have not returned, by their numbers
  std::map<int64_t, Connection> connections_;  // by the numbers of their calls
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
