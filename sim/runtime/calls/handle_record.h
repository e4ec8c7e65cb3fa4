// Records which call has opened each handle of a client, and which one has closed it.
//
//   record.Open({.connection = 7}, {.function = "cmap_initialize"});
//   record.Close({.connection = 7}, {.function = "cmap_finalize"}, /*has_succeeded=*/true);
//   for (const OpenHandle& leak : record.StillOpen(HandleKind::kConnection)) ...
//
// The wrapper (wrapper.h) fills it in the client's process, and HandlesIn (traced_handles.h) from a
// trace.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/runtime/calls/functions.h"

namespace cmapsim {
inline namespace runtime {

// In the order of these fields, iterators and trackers follow their connection.
struct HandleId {
  ClientLibrary library = ClientLibrary::kCmap;
  uint64_t connection = 0;
  HandleKind kind = HandleKind::kConnection;
  uint64_t object = 0;  // the iterator or tracker

  [[nodiscard]] HandleId OfConnection() const { return {library, connection}; }
  auto operator<=>(const HandleId&) const = default;
};

// One call of a client.
struct CallOrigin {
  std::string_view function = {};
  const void* return_address = nullptr;  // null in a record of a trace
  int64_t line = 0;                      // only in a record of a trace; it counts from 1

  // An address in the call instruction. The return address may belong to the next source line.
  [[nodiscard]] const char* instruction() const {
    return static_cast<const char*>(return_address) - 1;
  }
};

struct OpenHandle {
  HandleId id;
  CallOrigin opener;
};

class HandleRecord {
 public:
  // The record points to `user_data` until the handle is closed, as the library would.
  void Open(const HandleId& id, const CallOrigin& call, const void* user_data = nullptr);
  // Call this if a call has stored the handle of a connection and then failed, as libcmap does.
  void FailToOpen(const HandleId& id);
  // Closing a connection also closes its iterators and trackers. After a call that has failed, the
  // handle is neither closed nor leaked, because a client can do no more than try.
  void Close(const HandleId& id, const CallOrigin& call, bool has_succeeded);

  // The handles of this kind that the client has not tried to close, the oldest first.
  [[nodiscard]] std::vector<OpenHandle> StillOpen(HandleKind kind) const;
  // One of StillOpen, from the place in the client that has opened most of them.
  [[nodiscard]] std::optional<OpenHandle> MostFrequentlyOpened(HandleKind kind) const;
  // Whether any call has given this connection to the client.
  [[nodiscard]] bool Knows(const HandleId& connection) const {
    return handles_.contains(connection);
  }

  struct Closed {
    HandleId id;
    CallOrigin closer;
  };
  // Returns the handle, or else its connection, if that is closed. So that a long run does not fill
  // the memory, only the last closed iterator and tracker are known.
  [[nodiscard]] std::optional<Closed> FindClosed(const HandleId& id) const;

 private:
  enum class State : uint8_t { kOpen, kNeverOpened, kFailedToClose, kClosed };
  struct Entry {
    State state = State::kNeverOpened;
    CallOrigin call = {};  // the closer if the state is kClosed, otherwise the opener
    int64_t age = 0;
    const void* user_data = nullptr;
  };

  std::map<HandleId, Entry> handles_;
  std::array<std::optional<Closed>, kHandleWords.size()> last_closed_ = {};  // by kind
  int64_t opened_ = 0;
};

}  // namespace runtime
}  // namespace cmapsim
