// The faults of one plan while it runs: counts occurrences and says which of them get a fault.
//
//   injector.BeginRun(plan);
//   if (injector.Count(LibcCall::poll)) {  // one of the plan's faults may hit polls
//     const InjectedFaults injected = injector.Take(LibcCall::poll, now_ns);
//     if (injected.error != 0) ...                          // this one fails
//   }
//   if (const Fault* f = injector.Inject(FaultKind::kServiceReplyDelay, ++requests, now_ns)) ...
//
// Every injection writes a line of the trace's API level, "* <fault> <name> nth=<occurrence>", so
// that a trace shows what was broken, and when. A fault that would change nothing is not injected:
// a delay of 0, a second errno for one call, or a signal that is ignored. The same object serves
// the virtual host and a client beside a real service. Counting is one increment and one load: it
// happens in every interposed call. Nothing here allocates between BeginRun and the end of the run.
#pragma once

#include <poll.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "sim/core/match/glob.h"
#include "sim/core/random.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace injection {

class Injector;

// What faults do to one interposed call, or to one call of libcmap.
struct InjectedFaults {
  int error = 0;       // the call does nothing and fails with this errno, or cs_error_t
  int64_t most = -1;   // it moves at most this many bytes; -1: no bound
  bool end = false;    // it finds the end of the file
  bool ready = false;  // it returns at once, and
  short revents = 0;   // reports this for every descriptor
  Nanos delay_ns = 0;  // it begins this much later
  int signal = 0;      // is raised while it waits, or at its end
  Nanos jump_ns = 0;   // the real-time clock first jumps by this

  // A short call counts as injected only when it has moved less than was asked for
  // (RecordShortTransfer).
  Injector* short_of = nullptr;
  size_t short_index = 0;
  int64_t short_occurrence = 0;

  // How many of `size` bytes the call may move.
  [[nodiscard]] size_t AllowedSize(size_t size) const {
    return most < 0 ? size : std::min(size, static_cast<size_t>(most));
  }
  // After a call that was asked for `size` bytes, and has this result. A read must also have found
  // more than it got.
  [[nodiscard]] bool WasCutShort(size_t size, int64_t result) const {
    return AllowedSize(size) < size && result == most;
  }
  // Replaces poll(2) if `ready` is set: reports `revents` for all descriptors, and counts them.
  [[nodiscard]] int ReportAllAsReady(std::span<pollfd> fds) const;
};

// Counts calls and requests, and decides into which of them a plan's faults are injected.
class Injector {
 public:
  explicit Injector(TraceWriter& trace) : trace_(trace) {}

  // Of the host's faults only those apply that name this process.
  void BeginRun(const Plan& plan, const ProgramName& process = {});
  // Call this when the plan got more faults, after those that it had. They are injected from now
  // on.
  void BeginAddedFaults();
  // Call this when the plan has other faults than before, and none of them has been injected. The
  // counts stay.
  void ReplaceFaults();
  // For a caller that counts the calls itself, instead of using Count. If `armed` is true, it must
  // call SetCounts and then Take.
  [[nodiscard]] bool armed(LibcCall call) const { return armed_[static_cast<size_t>(call)]; }
  void SetCounts(std::span<const int64_t> counts);
  // Called at each injection, on the stack of the call that it hits. It must not allocate.
  void OnInjection(void (*hook)()) { on_injection_ = hook; }
  // The filter is asked about each errno that is due, on the stack of its call. If it returns true,
  // that call does not get the fault. `index` is the fault's position in the plan.
  using Filter = bool (*)(size_t index, const Fault& fault);
  void WithholdIf(Filter withholds) { withholds_ = withholds; }

  // Counts one call. Returns true if Take must be asked what hits it.
  [[nodiscard]] bool Count(LibcCall call) {
    ++calls_;
    ++counts_[static_cast<size_t>(call)];
    return armed_[static_cast<size_t>(call)];
  }
  // Returns the faults for the call that was counted last. `ignores` tells whether a signal for the
  // calling thread would be discarded; empty: none is.
  [[nodiscard]] InjectedFaults Take(LibcCall call, Nanos now_ns,
                                    const std::function<bool(int signal)>& ignores = {});
  // Counts a program's call of libcmap, and returns its faults. `key` may be null. Of several
  // errors or signals the last one in the plan is injected, and delays add up.
  [[nodiscard]] InjectedFaults TakeLibcmapCall(LibraryFunction function, const char* key,
                                               Nanos now_ns);
  [[nodiscard]] bool has_libcmap_faults() const { return !libcmap_faults_.empty(); }
  // Lets TakeLibcmapCall count in memory that processes share. It has one number for each fault.
  void ShareLibcmapCounts(std::span<uint32_t> counts) { shared_counts_ = counts; }
  // Call this if WasCutShort returns true.
  void RecordShortTransfer(const InjectedFaults& injected, Nanos now_ns) {
    RecordInjection(injected.short_index, injected.short_occurrence, now_ns);
  }
  // Which fault of the service, if any, is injected at this occurrence, from 1, of its operation.
  // `changes` tells whether one that is due would change anything; empty: it always does.
  [[nodiscard]] const Fault* Inject(FaultKind kind, int64_t occurrence, Nanos now_ns,
                                    const std::function<bool(const Fault&)>& changes = {});

  // The number of occurrences so far of what this fault's `nth` counts. For a fault of the service,
  // see reached().
  [[nodiscard]] int64_t Occurred(const Fault& fault) const;
  // Interposed calls so far, and those of one kind.
  [[nodiscard]] int64_t calls() const { return calls_; }
  [[nodiscard]] int64_t count(LibcCall call) const { return counts_[static_cast<size_t>(call)]; }
  // How often the run reached a point that this fault of the service can hit. Known only if the
  // plan has faults.
  [[nodiscard]] int64_t reached(FaultKind kind) const {
    return reached_[static_cast<size_t>(kind)];
  }
  // The values of count() and reached() when a fault of the plan was injected last.
  [[nodiscard]] int64_t count_at_injection(LibcCall call) const {
    return counts_at_injection_[static_cast<size_t>(call)];
  }
  [[nodiscard]] int64_t reached_at_injection(FaultKind kind) const {
    return reached_at_injection_[static_cast<size_t>(kind)];
  }
  // The time by which all threads should have recovered from the faults so far (TimeToRecover).
  [[nodiscard]] Nanos recovered_ns() const { return recovered_ns_; }
  // How often each of the plan's faults was injected.
  [[nodiscard]] std::span<const int64_t> injections() const { return injections_; }

 private:
  struct LibcmapFault {
    size_t index;  // in the plan
    Glob key;
    uint32_t calls = 0;  // that have matched it
  };

  [[nodiscard]] bool IsDue(size_t index, int64_t occurrence);
  [[nodiscard]] bool IsOverridden(size_t index) const;
  void RecordInjection(size_t index, int64_t occurrence, Nanos now_ns);

  TraceWriter& trace_;
  void (*on_injection_)() = nullptr;
  Filter withholds_ = nullptr;
  const Plan* plan_ = nullptr;
  ProgramName process_ = {};
  int64_t calls_ = 0;
  Nanos recovered_ns_ = 0;
  std::array<int64_t, kLibcCallCount> counts_{};
  std::array<int64_t, kLibcCallCount> counts_at_injection_{};
  std::array<int64_t, kFaultKindCount> reached_{};
  std::array<int64_t, kFaultKindCount> reached_at_injection_{};
  std::array<bool, kLibcCallCount> armed_{};
  std::vector<std::string> names_;   // by fault
  std::vector<Random> chances_;      // by fault
  std::vector<int64_t> injections_;  // by fault
  std::vector<size_t> due_;          // during Take: indices of faults
  std::vector<LibcmapFault> libcmap_faults_;
  std::span<uint32_t> shared_counts_;
};

}  // namespace injection
}  // namespace cmapsim
