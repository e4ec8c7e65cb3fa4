// Passes what a client's process knows about its handles to the process that writes the report.
// Only that one can run the symbolizer. The notes are lines of text:
//
//   opened 1 cmap_initialize 0x11a9 /path/program        this call has opened connection 1
//   closed 1
//   stale cmap_get cmap_finalize 0x12c0 /path/program    this call has used a closed handle
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/runtime/calls/handle_record.h"

namespace cmapsim {
inline namespace runtime {

// Appends notes without allocating memory, so that a run is the same with and without them.
class HandleNotes {
 public:
  // `executable` is the path of this process's program. `write` gets the lines in parts.
  HandleNotes(const char* executable, void (*write)(void* context, std::string_view part),
              void* context = nullptr)
      : executable_(executable), write_(write), context_(context) {}

  void Opened(uint64_t connection, const CallOrigin& opener) const;
  void Closed(uint64_t connection) const;
  void UsedClosedHandle(const CallOrigin& call, const CallOrigin& closer) const;
  // Writes " 0x11a9 /path/program", or nothing if the address has no source line to show.
  void WriteFrame(const char* instruction) const;

 private:
  void Write(std::string_view part) const { write_(context_, part); }
  void WriteNumber(uint64_t number, int base) const;

  const char* executable_;
  void (*write_)(void* context, std::string_view part);
  void* context_;
};

struct NotedCall {
  std::string function;
  std::string frame;  // "0x11a9 /path/program"; empty if the caller is not known

  // "cmap_initialize, called from PLACE". The place may be empty.
  [[nodiscard]] std::string Text(std::string_view place) const;
};

struct NotedHandles {
  struct Connection {
    uint64_t number;
    NotedCall opener;
  };
  std::vector<Connection> open;  // the oldest first
  std::optional<NotedCall> use_of_closed;
  std::string closer;  // of that handle
};
// Ignores lines of other kinds.
[[nodiscard]] NotedHandles ReadHandleNotes(std::string_view notes);

}  // namespace runtime
}  // namespace cmapsim
