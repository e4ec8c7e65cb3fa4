// Lists the calls of the C library into which `check` injects faults, and their errnos.
//
//   for (const InjectedCall& row : InjectedCalls()) EveryErrnoOf(row, options)
//
// Locks, clocks and the calls that release something are left out: a right library need not expect
// them to fail. For the same reason no call gets EBADF for a descriptor that the library holds.
// Allocations and waits for a semaphore get only the errnos of their manual pages. Allocations by
// the dynamic linker, such as for a thread-local variable, get none.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "conformance/generate/suite.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace generate {

// What a call of the C library does. That decides which faults it gets.
enum class CallKind : uint8_t {
  kWaits,
  kReceives,
  kSends,
  kWaitsForSemaphore,
  kSleeps,
  kAllocates,
  kOpens,
  // A real daemon may stop serving if one of these fails between a request and its byte.
  kOther,
};

// A function of the C library into which faults are injected.
struct InjectedCall {
  LibcCall call;
  CallKind kind;

  [[nodiscard]] bool MayWait() const { return kind <= CallKind::kSleeps; }
};

// Returns all functions into which faults are injected. Those of one kind are adjacent.
[[nodiscard]] std::span<const InjectedCall> InjectedCalls();

// Returns the errnos that the call's manual page names, and that it can have at any time.
[[nodiscard]] std::vector<int> UsualErrnosOf(const InjectedCall& row,
                                             const GenerateOptions& options);

// Returns UsualErrnosOf, the errnos of the call's manual page that stand for a CS_ERR code, and
// those that seccomp and SELinux can give any system call. A call that waits or receives also gets
// an errno for each code of cmap_dispatch(3).
[[nodiscard]] std::vector<int> EveryErrnoOf(const InjectedCall& row,
                                            const GenerateOptions& options);

}  // namespace generate
}  // namespace cmapsim
