#include "sim/preload/facts/edges.h"

#include <bit>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>

#include "sim/runtime/elf/file_symbols.h"

namespace cmapsim {
inline namespace preload {
namespace {

std::span<uint8_t> g_counters;
const uint32_t* g_first_guard = nullptr;

void CountGuard(const uint32_t* guard) {
  const auto edge = static_cast<size_t>(guard - g_first_guard);
  if (edge < g_counters.size() && g_counters[edge] < UINT8_MAX) ++g_counters[edge];
}

// Overwrites the function's code with a jump to `to`. Returns false if the function is too short
// for that.
bool RedirectFunction(std::span<char> function, void (*to)(const uint32_t*)) {
  std::string jump("\xff\x25\0\0\0\0", 6);  // jmp *0(%rip)
  jump.append(reinterpret_cast<const char*>(&to), sizeof to);
  if (function.size() < jump.size()) return false;
  WriteCode(function.data(), jump);
  return true;
}

}  // namespace

void FindEdges() {
  const FileSymbols file(LoadedFile::Program());
  if (const auto counters = file.Section("__sancov_cntrs"); !counters.empty()) {
    g_counters = {reinterpret_cast<uint8_t*>(counters.data()), counters.size()};
    return;
  }
  const auto guards = file.Section("__sancov_guards");
  if (guards.empty()) return;
  g_first_guard = reinterpret_cast<const uint32_t*>(guards.data());
  if (!RedirectFunction(file.Function("__sanitizer_cov_trace_pc_guard"), &CountGuard)) return;
  const size_t edges = guards.size() / sizeof(uint32_t);
  g_counters = {new uint8_t[edges](), edges};  // never freed
}

void WriteEdges(void (*write)(std::string_view text)) {
  if (g_counters.empty()) return;
  char text[4096];
  char* at = text;
  const auto flush = [&] {
    write({text, at});
    at = text;
  };
  std::memcpy(at, "edges", 5);
  at += 5;
  for (size_t edge = 0; edge < g_counters.size(); ++edge) {
    if (g_counters[edge] == 0) continue;
    if (at + 32 > text + sizeof text) flush();
    *at++ = ' ';
    at = std::to_chars(at, at + 20, edge).ptr;
    *at++ = '.';
    *at++ = static_cast<char>('0' + std::bit_width(g_counters[edge]));
  }
  *at++ = '\n';
  flush();
}

}  // namespace preload
}  // namespace cmapsim
