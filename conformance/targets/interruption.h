// Lets a command stop waiting for its workers after Ctrl-C.
//
//   NoteInterruption();                    // in the handler of the signal
//   auto trace = target.Run(plan, level);  // the error is kInterrupted, also within a case
#pragma once

#include <atomic>
#include <chrono>
#include <string_view>

namespace cmapsim {
inline namespace targets {

// The error's text after an interruption.
inline constexpr std::string_view kInterrupted = "interrupted";

inline std::atomic<bool> g_interrupted{false};
static_assert(std::atomic<bool>::is_always_lock_free);

// Records that the user has interrupted the command. Returns true the first time.
inline bool NoteInterruption() { return !g_interrupted.exchange(true); }

inline std::atomic<std::chrono::steady_clock::time_point> g_end_of_grace;

[[nodiscard]] inline bool WasInterrupted() {
  return g_interrupted && std::chrono::steady_clock::now() >= g_end_of_grace.load();
}

// Lets an interrupted command go on while this object exists, but for at most `most`.
class InterruptionGrace {
 public:
  explicit InterruptionGrace(std::chrono::milliseconds most) {
    if (g_interrupted) g_end_of_grace = std::chrono::steady_clock::now() + most;
  }
  ~InterruptionGrace() { g_end_of_grace = std::chrono::steady_clock::time_point(); }
  InterruptionGrace(const InterruptionGrace&) = delete;
  InterruptionGrace& operator=(const InterruptionGrace&) = delete;
};

}  // namespace targets
}  // namespace cmapsim
