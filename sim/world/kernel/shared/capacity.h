// Limits and reserved descriptors of a world, which code outside the kernel needs too.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

inline constexpr int kMostNodes = 64;
inline constexpr int kMostDisks = 8;
// The limit on threads, of all processes together, in a world with this many nodes.
[[nodiscard]] constexpr int MostThreadsFor(int nodes) { return nodes <= 16 ? 512 : 32 * nodes; }
inline constexpr int kMostThreads = MostThreadsFor(kMostNodes);
// The pid of the first process, as programs see it. Later ones count up from here.
inline constexpr int kFirstNumber = 100;
// After this many calls without data a thread counts as busy-waiting. Traces omit further calls.
inline constexpr uint64_t kMostIdleCalls = 250'000;

// Descriptors that each process of the world has, and that programs neither see nor close.
inline constexpr int kMemoryFd = 199;   // of the WorldMemory
inline constexpr int kLogFd = 198;      // of LogRecords
inline constexpr int kPreloadFd = 197;  // the library that counts calls
inline constexpr int kFirstOwnFd = kPreloadFd;
// With WorldConfig::exact_wakeups the kernel makes two more, below these.
inline constexpr int kWakeupsFd = 196;  // an epoll instance (descriptors/wakeups.h)
inline constexpr int kSenderFd = 195;   // a Unix socket that sends tokens (network/readiness.h)

}  // namespace kernel
}  // namespace cmapsim
