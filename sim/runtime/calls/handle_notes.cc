#include "sim/runtime/calls/handle_notes.h"

#include <dlfcn.h>
#include <link.h>

#include <array>
#include <charconv>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace runtime {

void HandleNotes::WriteNumber(uint64_t number, int base) const {
  std::array<char, 24> text;
  Write({text.data(), std::to_chars(text.data(), text.data() + text.size(), number, base).ptr});
}

void HandleNotes::WriteFrame(const char* instruction) const {
  Dl_info info = {};
  link_map* file = nullptr;
  // A call from libffi comes from a script, whose line no address can show.
  if (dladdr1(instruction, &info, reinterpret_cast<void**>(&file), RTLD_DL_LINKMAP) != 0 &&
      !BaseNameOf(file->l_name).starts_with("libffi.so")) {
    Write(" 0x");
    WriteNumber(static_cast<uint64_t>(instruction - static_cast<char*>(info.dli_fbase)), 16);
    Write(" ");
    Write(*file->l_name == '\0' ? executable_ : file->l_name);
  }
}

void HandleNotes::Opened(uint64_t connection, const CallOrigin& opener) const {
  Write("opened ");
  WriteNumber(connection, 10);
  Write(" ");
  Write(opener.function);
  WriteFrame(opener.instruction());
  Write("\n");
}

void HandleNotes::Closed(uint64_t connection) const {
  Write("closed ");
  WriteNumber(connection, 10);
  Write("\n");
}

void HandleNotes::UsedClosedHandle(const CallOrigin& call, const CallOrigin& closer) const {
  Write("stale ");
  Write(call.function);
  Write(" ");
  Write(closer.function);
  WriteFrame(call.instruction());
  Write("\n");
}

std::string NotedCall::Text(std::string_view place) const {
  return place.empty() ? function : function + ", called from " + std::string(place);
}

NotedHandles ReadHandleNotes(std::string_view notes) {
  NotedHandles handles;
  while (!notes.empty()) {
    std::string_view line = TakeTo(notes, "\n");
    const std::string_view word = TakeTo(line, " ");
    const std::string_view first = TakeTo(line, " ");
    const std::string_view second = TakeTo(line, " ");
    const uint64_t number = ParseNumber<uint64_t>(first).value_or(0);
    if (word == "opened") {
      handles.open.push_back({number, {std::string(second), std::string(line)}});
    } else if (word == "closed") {
      std::erase_if(handles.open, [number](const auto& one) { return one.number == number; });
    } else if (word == "stale" && !handles.use_of_closed) {
      handles.use_of_closed = {std::string(first), std::string(line)};
      handles.closer = second;
    }
  }
  return handles;
}

}  // namespace runtime
}  // namespace cmapsim
