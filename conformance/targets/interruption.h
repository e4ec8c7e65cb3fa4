// Lets a command stop waiting for its workers after Ctrl-C.
//
//   NoteInterruption();                    // in the handler of the signal
//   auto trace = target.Run(plan, level);  // the error is kInterrupted, also within a case
#pragma once

#include <atomic>
#include <string_view>

namespace cmapsim {
inline namespace targets {

// The error's text after an interruption.
inline constexpr std::string_view kInterrupted = "interrupted";

inline std::atomic<bool> g_interrupted{false};
static_assert(std::atomic<bool>::is_always_lock_free);

// Records that the user has interrupted the command. Returns true the first time.
inline bool NoteInterruption() { return !g_interrupted.exchange(true); }
[[nodiscard]] inline bool WasInterrupted() { return g_interrupted; }

}  // namespace targets
}  // namespace cmapsim
