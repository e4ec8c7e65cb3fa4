// The *contract*: which results a library may give for a call into which a fault was injected. The
// sequential and the concurrent judge both apply it. The table is in docs/reference/check.md.
//
//   Hits hits;
//   hits.Add({&fault, line});                                // host.poll.errno ENOMEM
//   ExcuseFor(hits, "CS_ERR_NO_MEMORY") == Excuse::kOpenEffect
//   ExcuseFor(hits, "CS_ERR_NOT_EXIST") == Excuse::kNone      // the usual rules judge this result
//
// A library may recover, so the result that a call has without the fault is always right.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/spec/dispatch_errors.h"
#include "conformance/spec/expectations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// One fault that was injected into a call, and the line of the trace that reports it.
struct Hit {
  const Fault* fault = nullptr;
  int32_t line = 0;                                // of the API level
  CallingLibrary caller = CallingLibrary::kLibqb;  // for a fault of a call of the C library
};

// What was injected into a call while the library ran, and not while its callbacks did.
struct Hits {
  std::vector<Hit> faults;
  // The upper rows of the table of cmap_dispatch. A signal counts if its handler ran.
  DispatchRows kinds = 0;
  // The service or the host was slow, so a request may have timed out.
  bool slow = false;

  void Add(const Hit& hit);
  void Add(DispatchRow kind) { kinds |= Bit(kind); }
  [[nodiscard]] bool Has(DispatchRow kind) const { return (kinds & Bit(kind)) != 0; }
  [[nodiscard]] bool Has(FaultMeaning meaning) const;

  // Tells whether a system call failed. From then on the connection may fail for good.
  [[nodiscard]] bool HasErrno() const;
  // Tells whether a fault said that there is nothing to read, which no library can see through.
  [[nodiscard]] bool HidesEvents() const;
  // Tells whether a call of the host fails again and again, so that a retry may never end.
  [[nodiscard]] bool Repeats() const;
  // How much later the library's calls of the host began.
  [[nodiscard]] Nanos HostDelay() const;
  // The rows of the codes that stand for these faults.
  [[nodiscard]] DispatchRows Codes() const;
  // Tells whether only an errno that no kernel gives here stands for the code. EINTR without a
  // signal is such an errno.
  [[nodiscard]] bool IsForged(std::string_view code) const;
};

// Tells whether the contract covers the fault. It does not cover a service that lies, nor a kernel
// that cuts a message, or reports an end or a readiness that there is not.
[[nodiscard]] bool IsInContract(const Fault& fault);
// Tells whether the fault makes a call of the C library fail with an errno.
[[nodiscard]] inline bool FailsCall(const Fault& fault) {
  return fault.kind == FaultKind::kHostErrno;
}

// Tells whether the fault fails a system call, and not an allocation.
[[nodiscard]] inline bool IsErrno(const Fault& fault) {
  return FailsCall(fault) && !Allocates(fault.call);
}

// Sets `hits.slow` for a call that has returned: whether it may have timed out. Only a request can
// time out, and only if it has waited.
void NoteWhetherSlow(const Step& step, bool was_slow, Nanos waited_ns, Hits& hits);

inline constexpr std::string_view kRetriesForEver =
    "the fault repeats, and a library is allowed to keep retrying";

// Whether an injected fault explains a call's error, and what the call may then have done.
enum class Excuse : uint8_t {
  kNone,
  kNoEffect,    // the fault explains the error, and the call has had no effect
  kOpenEffect,  // the fault explains the error, and the call has had its effect once, or not at all
  kOpenCode,    // the same after an errno that has no code and that the call cannot have
};
// Tells whether and how the faults that were injected into a call explain its result.
[[nodiscard]] Excuse ExcuseFor(const Hits& hits, std::string_view result);

}  // namespace judge
}  // namespace cmapsim
