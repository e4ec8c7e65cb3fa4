#include "testing/fuzz/search/run_ending.h"

#include <array>
#include <cstdio>
#include <cstdlib>

namespace cmapsim {
inline namespace fuzz {

bool RunEnding::HasSameCause(const RunEnding& other) const {
  // Compare the times too: a daemon often uses one status for a failed start and a later failure.
  constexpr Nanos kMuchLater = 5 * kSecond;
  return kind == other.kind && detail.view() == other.detail.view() &&
         tested.was_stopped == other.tested.was_stopped &&
         (!tested.has_error || std::abs(at_ns - other.at_ns) < kMuchLater);
}

bool RunEnding::HasSameCauseAndCalls(const RunEnding& other) const {
  return HasSameCause(other) && tested.has_connected == other.tested.has_connected &&
         tested.calls == other.tested.calls;
}

std::string RunEnding::Text() const {
  std::array<char, 32> when;
  std::snprintf(when.data(), when.size(), " after %.3f s", static_cast<double>(at_ns) / kSecond);
  std::string text = kind == Kind::kExit     ? "exited with status "
                     : kind == Kind::kSignal ? "was terminated by "
                                             : "had a finding";
  text.append(detail.view()).append(when.data());
  if (tested.was_stopped) text += ", when cmapsim stopped it";
  if (!tested.has_connected) text += ", without ever connecting";
  return text;
}

}  // namespace fuzz
}  // namespace cmapsim
