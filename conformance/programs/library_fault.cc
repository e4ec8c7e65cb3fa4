#include "conformance/programs/library_fault.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "conformance/programs/findings/call_site.h"
#include "conformance/programs/lines.h"
#include "conformance/programs/trials/trouble.h"
#include "conformance/sweep/known.h"
#include "conformance/sweep/points.h"
#include "sim/core/match/pattern.h"

namespace cmapsim::inline programs {
namespace {

enum class Suffering : uint8_t {
  kCutOff,  // the program gets nothing from the service any more
  kLeak,
  kFalseReply,
};

// Maps the names of findings in sweeps of libcmap (docs/sweep.md) to their effect on a program.
struct KindOfSweeps {
  const char* name;
  Suffering suffering;
};
constexpr std::array kKindsOfSweeps = {
    KindOfSweeps{"stays broken: ", Suffering::kCutOff},
    KindOfSweeps{"event lost: ", Suffering::kCutOff},
    KindOfSweeps{"handle lost: ", Suffering::kCutOff},
    KindOfSweeps{"left open: connections: ", Suffering::kLeak},
    KindOfSweeps{"left open: descriptors: ", Suffering::kLeak},
    KindOfSweeps{"wrong value: ", Suffering::kFalseReply},
};

// Returns "cmap_get" for "cmap_get_uint32".
std::string Untyped(const std::string& function) {
  for (const char* const name : {"cmap_get", "cmap_set"}) {
    if (function.starts_with(std::string(name) + "_")) return name;
  }
  return function;
}

class LibraryJudge {
 public:
  LibraryJudge(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
               FindingKind kind)
      : baseline_(baseline),
        trial_(trial),
        run_(run),
        kind_(kind),
        struck_(StrikeSite(run)),
        ended_(SiteOf(run.where)) {}

  [[nodiscard]] std::string Find() const {
    if (kind_ == FindingKind::kCrash && CrashesItself()) return "it crashes in " + ended_.innermost;
    if ((kind_ == FindingKind::kNoEnd || kind_ == FindingKind::kWaits) && WaitsItself()) {
      return (ended_.function.empty() ? ended_.innermost : ended_.function) + " does not come back";
    }
    // A program that got no handle has nothing to finalize.
    if (kind_ == FindingKind::kLeftOpen &&
        std::ranges::any_of(run_.struck, [](const std::string& place) {
          return SiteOf(place).function.starts_with("cmap_initialize");
        })) {
      return "a connection that could not be made stays open";
    }
    if (IsDeafOverSockets()) {
      return "over sockets the descriptor of a dead connection never becomes ready";
    }
    return Known();
  }

 private:
  // This is a known departure of libqb (cmap_fd_get.poll in docs/departures.md).
  [[nodiscard]] bool IsDeafOverSockets() const {
    return baseline_.plan.transport == Transport::kSocket && MeaningOf(trial_).service_goes &&
           (kind_ == FindingKind::kNoRecovery || kind_ == FindingKind::kStopped ||
            kind_ == FindingKind::kWaits);
  }

  [[nodiscard]] bool CrashesItself() const {
    if (Interrupted() || DamagedMemory(baseline_, run_)) return false;
    // Without a call stack the crash was a call of a null pointer. Pointers of the libraries can be
    // null after an error.
    if (ended_.innermost.empty()) return struck_.in_library;
    if (!ended_.in_library) return false;
    // If the program's own allocation failed, libcmap may have copied from or to the program's null
    // pointer.
    const bool by_argument = ended_.calls_system && ended_.innermost.starts_with("libcmap.so");
    return !by_argument || run_.struck.empty() || struck_.in_library;
  }

  [[nodiscard]] bool WaitsItself() const {
    if (!ended_.in_library || Interrupted()) return false;
    // A loop of libqb has not returned since the error, so the program does not know of the error.
    if (ended_.function.empty()) {
      return struck_.in_library && struck_.function.empty() && struck_.program == ended_.program &&
             trial_.faults.front().kind == FaultKind::kHostErrno;
    }
    // Only cmap_dispatch may wait for ever.
    return ended_.function != "cmap_dispatch" && run_.ending.find("nanosleep") == std::string::npos;
  }

  // Tells whether a signal handler called the libraries while they were running. No manual page
  // allows that.
  [[nodiscard]] bool Interrupted() const {
    return ended_.from_library && std::ranges::any_of(trial_.faults, [](const Fault& fault) {
             return fault.kind == FaultKind::kHostSignal;
           });
  }

  [[nodiscard]] bool Suffers(Suffering suffering) const {
    const bool lives = baseline_.change_ns >= 0 || baseline_.signal_ns >= 0;
    switch (suffering) {
      case Suffering::kLeak:
        return kind_ == FindingKind::kLeftOpen;
      case Suffering::kFalseReply:
        return kind_ != FindingKind::kLeftOpen;
      case Suffering::kCutOff:
        // A program that ends by itself can report that it got nothing.
        return kind_ != FindingKind::kCrash && kind_ != FindingKind::kLeftOpen &&
               (lives || (kind_ != FindingKind::kLostChange && kind_ != FindingKind::kWrongAnswer));
    }
    return false;
  }

  [[nodiscard]] std::string Known() const {
    const std::vector<Strike>& strikes = run_.strikes();
    for (size_t i = 0; i < std::min(strikes.size(), run_.struck.size()); ++i) {
      const Fault* const fault = FaultOf(strikes[i], baseline_, trial_);
      std::string reason = fault == nullptr ? "" : KnownAfter(*fault, i);
      if (!reason.empty()) return reason;
    }
    return {};
  }

  // Returns what libcmap is known to do after this fault.
  [[nodiscard]] std::string KnownAfter(const Fault& fault, size_t nth) const {
    const std::string& struck = run_.struck[nth];
    // Libqb 2.0.6 allocates its table of handles only once. It does not try again after an error.
    if (struck.find(":qb_hdb_handle_create") != std::string::npos) {
      return Suffers(Suffering::kCutOff)
                 ? "after one failed allocation libqb's table of handles is never made"
                 : "";
    }
    // The request is already in the ring, so the service still answers it.
    const CallSite site = SiteOf(struck);
    // A static function of libcmap has no name in a call stack.
    const std::string during(run_.strikes()[nth].during);
    const std::string called = !site.in_library ? site.function
                               : during.empty() ? ""
                                                : "cmap_" + during;
    if (fault.kind == FaultKind::kHostErrno && fault.call == LibcCall::send &&
        baseline_.plan.transport == Transport::kShm && !called.empty()) {
      return "after a send that failed libqb takes each reply for that of the next request";
    }
    const std::string where =
        FaultText(fault) + ": " + std::string(TransportName(baseline_.plan.transport));
    for (const std::string& function : {site.function, site.inner, Untyped(called)}) {
      for (const KindOfSweeps& kind : kKindsOfSweeps) {
        if (!Suffers(kind.suffering)) continue;
        std::string signature = kind.name;
        signature.append(function).append(": ").append(where);
        const KnownFinding* const known = CorosyncKnownFindings().Find(signature);
        if (known != nullptr) return known->reason;
      }
    }
    return {};
  }

  const Baseline& baseline_;
  const Trial& trial_;
  const ProgramOutcome& run_;
  const FindingKind kind_;
  const CallSite struck_;
  const CallSite ended_;
};

}  // namespace

std::string LibraryFault(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                         FindingKind kind) {
  return LibraryJudge(baseline, trial, run, kind).Find();
}

bool DamagedMemory(const Baseline& baseline, const ProgramOutcome& run) {
  static const auto* const damaged = new Pattern(
      *Pattern::Parse("free\\(\\)|malloc\\(\\)|realloc\\(\\)|corrupt|smashing|overflow|Sanitizer",
                      Pattern::Case::kIgnored));
  const auto said = Lacking(CountLines(run.errors, baseline.ignored), baseline.errors);
  return std::ranges::any_of(said, [](const std::string& line) { return damaged->IsIn(line); });
}

}  // namespace cmapsim::programs
