#include "sim/preload/facts/call_stack.h"

#include <dlfcn.h>
#include <link.h>
#include <unwind.h>

#include <charconv>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "sim/core/text.h"

// The linker's names for the two ends of this library's code.
// NOLINTNEXTLINE(bugprone-reserved-identifier)
extern "C" __attribute__((visibility("hidden"))) const char __ehdr_start[], _etext[];

namespace cmapsim {
inline namespace preload {
namespace {

constexpr int kFramesMax = 48;

uintptr_t g_frame_of_main = 0;

struct Writer {
  char* at;
  char* const end;
  int frames = 0;
  uintptr_t outermost = 0;  // the latest place outside of main

  void Text(std::string_view text) {
    if (static_cast<size_t>(end - at) < text.size()) return;
    std::memcpy(at, text.data(), text.size());
    at += text.size();
  }
};

void WriteFrame(Writer& out, uintptr_t address) {
  Dl_info info = {};
  void* extra = nullptr;
  // Look up the byte before the return address, which may itself be in the next function.
  const auto* const place = reinterpret_cast<const char*>(address - 1);
  const bool is_own = place >= +__ehdr_start && place < +_etext;
  if (is_own || dladdr1(place, &info, &extra, RTLD_DL_SYMENT) == 0) return;
  const std::string_view file = BaseNameOf(info.dli_fname == nullptr ? "?" : info.dli_fname);
  const auto* const symbol = static_cast<const ElfW(Sym)*>(extra);
  const auto begin = reinterpret_cast<uintptr_t>(info.dli_saddr);
  char offset[24];
  std::string_view where;
  // Check the size, because dladdr gives the nearest symbol even if it ends before `place`.
  if (info.dli_sname != nullptr && symbol != nullptr && address - 1 - begin < symbol->st_size) {
    where = info.dli_sname;
    offset[0] = ':';
  } else {
    const uintptr_t from = address - reinterpret_cast<uintptr_t>(info.dli_fbase);
    offset[0] = '+';
    offset[1] = '0';
    offset[2] = 'x';
    const auto last = std::to_chars(offset + 3, offset + sizeof offset, from, 16).ptr;
    where = {offset + 1, static_cast<size_t>(last - offset - 1)};
  }
  if (static_cast<size_t>(out.end - out.at) < file.size() + where.size() + 2) return;
  if (out.frames++ > 0) out.Text(" ");
  out.Text(file);
  out.Text({offset, 1});
  out.Text(where);
}

_Unwind_Reason_Code VisitFrame(_Unwind_Context* context, void* data) {
  Writer& out = *static_cast<Writer*>(data);
  if (out.frames >= kFramesMax) return _URC_END_OF_STACK;
  const uintptr_t address = _Unwind_GetIP(context);
  if (address == 0) return _URC_NO_REASON;
  if (g_frame_of_main != 0 && _Unwind_GetCFA(context) > g_frame_of_main) {
    out.outermost = address;
  } else {
    WriteFrame(out, address);
  }
  return _URC_NO_REASON;
}

}  // namespace

void OmitCallersOf(const void* frame) { g_frame_of_main = reinterpret_cast<uintptr_t>(frame); }

void WriteCallStack(std::string_view word, void (*write)(std::string_view line)) {
  constexpr size_t kMost = 1024;
  char line[kMost + 16];
  char* const frames = line + word.copy(line, 15);
  Writer out = {.at = frames, .end = frames + kMost};
  _Unwind_Backtrace(&VisitFrame, &out);
  if (out.outermost != 0) WriteFrame(out, out.outermost);
  *out.at++ = '\n';
  write({line, out.at});
}

}  // namespace preload
}  // namespace cmapsim
