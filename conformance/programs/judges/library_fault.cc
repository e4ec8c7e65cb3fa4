#include "conformance/programs/judges/library_fault.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <set>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/processes.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/sweep/known.h"
#include "conformance/sweep/points.h"
#include "sim/plan/fairness/leaks.h"
#include "sim/plan/trace/line.h"
#include "sim/runtime/defects/library_defects.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Maps the names of findings in sweeps of libcmap (docs/guides/sweep.md) to their effect on a
// program.
struct KindOfSweeps {
  const char* name;
  DefectEffect effect;
};
constexpr std::array kKindsOfSweeps = {
    KindOfSweeps{"stays broken: ", DefectEffect::kCutOff},
    KindOfSweeps{"event lost: ", DefectEffect::kCutOff},
    KindOfSweeps{"handle lost: ", DefectEffect::kCutOff},
    KindOfSweeps{"left open: connections: ", DefectEffect::kLeak},
    KindOfSweeps{"left open: descriptors: ", DefectEffect::kLeak},
    KindOfSweeps{"wrong value: ", DefectEffect::kFalseReply},
};

// Returns "cmap_get" for "cmap_get_uint32".
std::string WithoutTypeSuffix(const std::string& function) {
  for (const char* const name : {"cmap_get", "cmap_set"}) {
    if (function.starts_with(std::string(name) + "_")) return name;
  }
  return function;
}

int64_t LeaksOfLibrary(const ProgramOutcome& run) {
  return std::ranges::count_if(OpenDescriptorsIn(run.trace),
                               [](const auto& one) { return one.second.concerns_library; });
}

// Returns where the run has ended. A program that waits may only wait for a child, and then the
// place of a child inside a library says more.
CallSite SiteOfEnd(const ProgramOutcome& run) {
  CallSite site = SiteOf(run.where);
  if (site.in_library || EndsItself(run) || run.crashed != 0) return site;
  for (const std::string& stack : run.waited) {
    CallSite other = SiteOf(stack);
    if (other.in_library && !other.function.empty()) return other;
  }
  return site;
}

// Returns the tool of corosync that has this place, if it runs as a child. Empty: there is none.
std::string ChildToolAt(const CallSite& site, const ProgramOutcome& run) {
  std::string name = site.program.substr(0, site.program.find_first_of("+:"));
  if (!IsToolOfCorosync(name)) return {};
  const auto is_it = [&](const Client& one) { return !one.has_first && name == one.name.data(); };
  return std::ranges::any_of(ClientsIn(run.trace), is_it) ? name : "";
}

// Tells whether a call has failed that was not repeated at once.
bool HasLastingError(const std::vector<Call>& calls) {
  const auto is_left = [](const Call& call, const Call& next) {
    return call.Failed() && (next.op != call.op || next.key != call.key);
  };
  return std::ranges::adjacent_find(calls, is_left) != calls.end() ||
         (!calls.empty() && calls.back().Failed());
}

class LibraryJudge {
 public:
  LibraryJudge(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
               FindingKind kind)
      : baseline_(baseline),
        trial_(trial),
        run_(run),
        kind_(kind),
        injected_(InjectionSite(run)),
        ended_(SiteOfEnd(run)) {}

  [[nodiscard]] std::string Find() const {
    if (kind_ == FindingKind::kCrash && LibraryCrashesItself())
      return "crash in " + ended_.innermost;
    if ((kind_ == FindingKind::kNoEnd || kind_ == FindingKind::kWaits) && LibraryWaitsItself()) {
      return (ended_.function.empty() ? ended_.innermost : ended_.function) + " does not return";
    }
    if (const LibraryDefect* const defect =
            DefectBehindEnding(run_, kind_ == FindingKind::kCrash ? ended_.innermost : "");
        defect != nullptr && CanExplainFinding(defect->effect))
      return std::string(defect->text);
    if (kind_ == FindingKind::kMisuses || ProgramLeavesConnectionOpen()) return {};
    if (kind_ == FindingKind::kLeftOpen && LeaksOfLibrary(run_) > LeaksOfLibrary(baseline_.run)) {
      const std::string known = FindKnownDefect();
      return known.empty() ? "a connection stays open after it was finalized or failed to connect"
                           : known;
    }
    if (MayMissDeathOverSockets()) return std::string(RowOf(DefectId::kSilentSocket).text);
    if (const LibraryDefect& defect = RowOf(DefectId::kHandleRace);
        CanExplainFinding(defect.effect) && HasRaceForHandle())
      return std::string(defect.text);
    return FindKnownDefect();
  }

  [[nodiscard]] std::string FindKnownDefect() const {
    const std::vector<Injection>& injections = run_.injections();
    for (size_t i = 0; i < std::min(injections.size(), run_.injected.size()); ++i) {
      const Fault* const fault = FaultOf(injections[i], baseline_, trial_);
      std::string reason = fault == nullptr ? "" : KnownDefectAfter(*fault, i);
      if (!reason.empty()) return reason;
    }
    return {};
  }

 private:
  // Tells whether the program itself has left a connection open, which the library cannot close.
  [[nodiscard]] bool ProgramLeavesConnectionOpen() const {
    const auto left = [](const ProgramOutcome& run) {
      return NumberIn(SummaryIn(run.trace, "left"), "connections").value_or(0);
    };
    const auto fails = [](const Call& call) { return call.op == Op::kFinalize && !call.IsOk(); };
    return kind_ == FindingKind::kLeftOpen && left(run_) > left(baseline_.run) &&
           std::ranges::none_of(run_.history().calls, fails);
  }

  // Tells whether the program has got an error on each connection that the disturbance has broken.
  [[nodiscard]] bool GotErrorOnEachBrokenConnection() const {
    const Nanos over_ns = DisturbanceEnd(baseline_, trial_, run_);
    std::set<std::string_view> trusted;
    bool knows = false;
    for (const Call& call : run_.history().calls) {
      if (call.Connected() && call.begin_ns <= over_ns) {
        trusted.insert(call.handle);
      }
      const bool is_broken = call.Failed() && call.result != "CS_ERR_TRY_AGAIN";
      if (is_broken && trusted.erase(call.handle) > 0) knows = true;
    }
    return knows && trusted.empty();
  }

  // Tells whether the program has used a connection again after a call on it failed by the
  // injection, so that libcmap could give it a false reply.
  [[nodiscard]] bool ReusesConnectionAfter(const Injection& injection) const {
    std::set<std::string_view> injected;
    for (const Call& call : run_.history().calls) {
      if (call.op != Op::kFinalize && injected.contains(call.handle)) return true;
      if (call.Failed() && call.end_ns >= injection.at_ns) injected.insert(call.handle);
    }
    return injected.empty();
  }

  // Tells whether the program may have missed the service's death because the descriptor of a
  // socket never became ready. That is a known departure of libqb (cmap_fd_get.poll in
  // docs/corosync/departures.md).
  [[nodiscard]] bool MayMissDeathOverSockets() const {
    return baseline_.plan.transport == Transport::kSocket && MeaningOf(trial_).service_goes &&
           !GotErrorOnEachBrokenConnection() &&
           (kind_ == FindingKind::kNoRecovery || kind_ == FindingKind::kStopped ||
            kind_ == FindingKind::kWaits);
  }

  // Tells whether two threads have connected at once, and a handle of theirs has then been refused.
  [[nodiscard]] bool HasRaceForHandle() const {
    const std::vector<Call>& calls = run_.history().calls;
    const auto is_refused = [&calls](const Call& connect) {
      for (const Call& call : calls) {
        if (call.handle != connect.handle) continue;
        if (call.result == "CS_ERR_BAD_HANDLE") return true;
        if (call.op == Op::kFinalize) break;
      }
      return false;
    };
    const Call* earlier = nullptr;
    for (const Call& call : calls) {
      if (!MakesConnection(call.op)) continue;
      if (earlier != nullptr && earlier->end_line > call.line && earlier->thread != call.thread &&
          (is_refused(*earlier) || is_refused(call)))
        return true;
      earlier = &call;
    }
    return false;
  }

  [[nodiscard]] bool LibraryCrashesItself() const {
    if (HandlerReenteredLibrary() || DamagedMemory(baseline_, run_)) return false;
    // Without a call stack the crash was a call of a null pointer. Pointers of the libraries can be
    // null after an error.
    const bool of_host = std::ranges::any_of(
        trial_.faults, [](const Fault& fault) { return RowOf(fault.kind).OfHost(); });
    if (ended_.innermost.empty()) return injected_.in_library && of_host;
    if (!ended_.in_library) return false;
    // A crash in libcmap may come from a null pointer that the program passes after an earlier
    // error. So libcmap is blamed only if it crashes in the call that had the fault.
    const bool by_argument = ended_.innermost.starts_with("libcmap.so");
    return !by_argument || (injected_.in_library && injected_.function == ended_.function &&
                            injected_.program == ended_.program);
  }

  [[nodiscard]] bool LibraryWaitsItself() const {
    if (!ended_.in_library || HandlerReenteredLibrary()) return false;
    const bool has_failed = injected_.in_library && !trial_.faults.empty() &&
                            trial_.faults.front().kind == FaultKind::kHostErrno;
    // Blame libqb if its loop has not returned since the error, which the program thus never saw.
    if (ended_.function.empty())
      return has_failed && injected_.function.empty() && injected_.program == ended_.program;
    // Require that the call hung, because a polling program may be in a call by chance at the end.
    const std::vector<Call>& calls = run_.history().calls;
    if (!calls.empty() && ended_.function.starts_with("cmap_") && HangingFunctionIn(run_).empty())
      return false;
    // Only a dispatch may wait for ever. After a failed call, blame the library of a service other
    // than CMAP: the effects of failed calls on it are not recorded, so it may have lost the event.
    if (ended_.function.ends_with("_dispatch"))
      return has_failed && ended_.function != "cmap_dispatch";
    return !run_.ending.waits_in.ends_with("nanosleep");
  }

  // Tells whether a signal handler called the libraries while they were running. No manual page
  // allows that.
  [[nodiscard]] bool HandlerReenteredLibrary() const {
    return ended_.from_library && std::ranges::any_of(trial_.faults, [](const Fault& fault) {
             return fault.kind == FaultKind::kHostSignal;
           });
  }

  [[nodiscard]] bool CanExplainFinding(DefectEffect effect) const {
    const bool lives = baseline_.change_ns >= 0 || baseline_.signal_ns >= 0;
    switch (effect) {
      case DefectEffect::kCrash:
        return kind_ == FindingKind::kCrash && !DamagedMemory(baseline_, run_);
      case DefectEffect::kSpin:
        return kind_ == FindingKind::kSpins || kind_ == FindingKind::kNoEnd ||
               kind_ == FindingKind::kWaits;
      case DefectEffect::kLeak:
        return kind_ == FindingKind::kLeftOpen;
      case DefectEffect::kFalseReply:
        return kind_ != FindingKind::kLeftOpen;
      case DefectEffect::kCutOff:
        // A program that ends by itself could report that it got nothing, so being cut off does not
        // excuse its wrong answer or its lost change.
        return kind_ != FindingKind::kCrash && kind_ != FindingKind::kLeftOpen &&
               (lives || (kind_ != FindingKind::kLostChange && kind_ != FindingKind::kWrongAnswer));
    }
    return false;
  }

  // Returns what libcmap is known to do after this fault.
  [[nodiscard]] std::string KnownDefectAfter(const Fault& fault, size_t nth) const {
    const std::string& injected = run_.injected[nth];
    const auto hits_call_of = [&fault](const LibraryDefect& defect) {
      return fault.kind == FaultKind::kHostErrno &&
             std::ranges::count(defect.calls, fault.call) > 0;
    };
    if (const LibraryDefect& defect = RowOf(DefectId::kNoHandleTable);
        hits_call_of(defect) && injected.find(defect.function) != std::string::npos)
      return std::string(CanExplainFinding(defect.effect) ? defect.text : "");
    if (const LibraryDefect& defect = RowOf(DefectId::kClosesStandardInput);
        hits_call_of(defect) && injected.find(defect.function) != std::string::npos &&
        std::ranges::count(baseline_.plan.steps, Op::kInput, &Step::op) > 0 &&
        (CanExplainFinding(defect.effect) || kind_ == FindingKind::kWrongAnswer))
      return std::string(defect.text);
    const CallSite site = SiteOf(injected);
    // A static function of libcmap has no name in a call stack, so the trace must say which call
    // was running.
    const std::optional<Op> during = ParseOp(run_.injections()[nth].during);
    const std::string called = !site.in_library ? site.function : during ? FunctionOf(*during) : "";
    if (const LibraryDefect& defect = RowOf(DefectId::kShiftedReplies);
        hits_call_of(defect) && baseline_.plan.transport == Transport::kShm && !called.empty())
      return std::string(ReusesConnectionAfter(run_.injections()[nth]) ? defect.text : "");
    const std::string where =
        FaultText(fault) + ": " + std::string(TransportName(baseline_.plan.transport));
    for (const std::string& function : {site.function, site.inner, WithoutTypeSuffix(called)}) {
      for (const KindOfSweeps& kind : kKindsOfSweeps) {
        if (!CanExplainFinding(kind.effect)) continue;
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
  const CallSite injected_;
  const CallSite ended_;
};

}  // namespace

std::string LibraryFault(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                         FindingKind kind) {
  return LibraryJudge(baseline, trial, run, kind).Find();
}

std::string KnownLibraryFault(const Baseline& baseline, const Trial& trial,
                              const ProgramOutcome& run, FindingKind kind) {
  return LibraryJudge(baseline, trial, run, kind).FindKnownDefect();
}

const LibraryDefect* DefectBehindEnding(const ProgramOutcome& run, std::string_view crash_place) {
  for (const DefectId id : run.library_defects) {
    const LibraryDefect& defect = RowOf(id);
    // The program may crash by itself before the library does, so the place decides.
    if (defect.effect == DefectEffect::kSpin || crash_place.starts_with(defect.library))
      return &defect;
  }
  return nullptr;
}

void BlameTool(const Trial& trial, const ProgramOutcome& run, ProgramFinding& finding) {
  if (!finding.library.empty() || !run.corosync_failed.empty()) return;
  const CallSite injected = InjectionSite(run);
  // A trace has only the calls of libcmap, so for other libraries the kind of fault decides.
  const bool has_error =
      injected.in_libcmap ? HasLastingError(run.history().calls) : !MeaningOf(trial).takes_time;
  if (run.crashed != 0) {
    const std::string tool = ChildToolAt(SiteOf(run.where), run);
    if (!tool.empty()) finding.library = tool + " is killed by " + SignalName(run.crashed);
  } else if (has_error && run.hit_process_succeeds) {
    const std::string tool = ChildToolAt(injected, run);
    if (!tool.empty()) finding.library = tool + " exits with 0 after an error";
  }
  finding.of_tool = !finding.library.empty();
}

bool DamagedMemory(const Baseline& baseline, const ProgramOutcome& run) {
  if (const SanitizerReport* const report = SanitizerErrorOf(run, baseline.run))
    return !IsReportOfSignal(*report);
  const auto said = MissingLines(CountLines(run.errors, baseline.ignored), baseline.errors);
  return std::ranges::any_of(
      said, [&](const std::string& line) { return baseline.words.Says(Topic::kCorruption, line); });
}

}  // namespace programs
}  // namespace cmapsim
