#include "sim/program/outside/told.h"

#include <cstring>

namespace cmapsim::inline program {
namespace {

SharedState* g_shared = nullptr;

bool HasLine(std::string_view lines, std::string_view line) {
  while (!lines.empty()) {
    const size_t end = lines.find('\n');
    if (lines.substr(0, end) == line) return true;
    lines.remove_prefix(end + 1);
  }
  return false;
}

}  // namespace

void TellCallsTo(SharedState& shared) { g_shared = &shared; }

void TellCall(std::string_view call) {
  if (g_shared == nullptr) return;
  const uint32_t at = g_shared->told_calls_size.load(std::memory_order_relaxed);
  if (at + call.size() + 1 > kToldCallsCapacity) return;
  if (HasLine({g_shared->told_calls, at}, call)) return;
  std::memcpy(g_shared->told_calls + at, call.data(), call.size());
  g_shared->told_calls[at + call.size()] = '\n';
  g_shared->told_calls_size.store(at + static_cast<uint32_t>(call.size()) + 1,
                                  std::memory_order_release);
}

}  // namespace cmapsim::program
