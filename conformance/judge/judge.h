// Judges one trace of one plan by the manual pages.
//
//   std::vector<Observation> seen = Judge(plan, trace, {});
//   // {clause "cmap_dispatch.one", SituationId::kOnlyDeletedTrackers,
//   //  "CS_ERR_BAD_HANDLE, 0 callbacks", kDeparts}
//
// The judge follows the trace with its own model of the map, the trackers and the pending events of
// each connection. The model shares no code with sim/service/cmap. It knows what the pages promise,
// and only records what they leave open. Each step that a clause judges gives an observation,
// whether it conforms or not. So the counts show what was exercised.
//
// This walk follows signals, and all faults of the host and of a correct service (contract.h). With
// several tasks, or signal handlers that take steps, the judge searches for an order that explains
// the trace (concurrent/judge_history.h). Where it cannot do that either, it looks only for a
// crash, which is never correct.
//
// The pages do not specify the handle after a failed cmap_initialize, so any value is accepted.
// The rest of a case is not judged if the library accepts an invalid handle after a failed
// cmap_initialize_map, because corosync leaves that connection open. With several tasks, a trace
// does not record which one a fault affected, so it may have affected any call in progress.
//
// Where a change may or may not have been applied, up to 128 combinations are tried. Not judged:
// - results after a cmap_get whose value_len is not the size of its buffer;
// - events of the statistics map, and the clearing of its counters, after any fault but a signal;
// - later calls, if the service closes a connection on which a request has already timed out;
// - leaks, after a fault in close, munmap, shutdown or any part of cmap_finalize.
//
// Over shared memory, a failed send can block libqb's server until that client sends again. So
// with a real service, only EAGAIN is injected into send, and threads that wait for the blocked
// server are not reported.
//
// The id of `situation` (situations.inc) and `outcome` never change, because expectations name
// them. Details of one case go into `detail`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/spec/dispatch_errors.h"
#include "conformance/spec/expectations.h"
#include "conformance/spec/situations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// Whether an observed outcome keeps its clause.
enum class Conformity {
  kConforms,      // as the clause says
  kDeparts,       // not as the clause says
  kUndocumented,  // the pages say nothing: the outcome is only recorded
  kUnknown,       // the contract leaves it open (contract.h), or a search for an order gave up
};

// What an observation is about.
enum class ObservationTopic : uint8_t { kResult, kCallback, kMissingEvent, kLeftovers };

// A departure as the effect of a fault, in the words of an expectation that names it (aftermath.h).
struct FaultEffect {
  std::string_view clause;  // of the function that the fault has hit: "cmap_get.returns"
  Situation fault;          // errno.in_request(malloc.ENOMEM), or fault.signal
  std::string outcome;      // "crash in the call"
  bool is_in_call = false;  // and not in a later one
  CallingLibrary caller = CallingLibrary::kLibqb;  // of a failed call of the C library

  bool operator==(const FaultEffect&) const = default;
};
// The faults that may have caused a departure, the likeliest first.
using Suspects = std::vector<FaultEffect>;

// The judgement of one step by one clause: the situation, the outcome, and whether that conforms.
struct Observation {
  std::string_view clause;  // an id of the register (static storage)
  Situation situation;
  std::string outcome;
  Conformity conformity = Conformity::kConforms;
  int32_t step = -1;
  std::string detail;            // one sentence for people: expected ..., got ...
  bool adds_to_outcome = false;  // the detail makes sense only behind the outcome
  // The part of the clause that this observation is about, if the step alone does not show it
  // (parts.h).
  std::string part = {};
  ObservationTopic aspect = ObservationTopic::kResult;
  int32_t operation = -1;     // the judged call, in the history (history.h); -1: the whole run
  int32_t tracker = -1;       // of an event that never came: the step that added its tracker
  DispatchRows injected = 0;  // the kinds of faults that were injected into that call
  int32_t mode = 0;           // if it is a dispatch
  DispatchRows rows = 0;      // where it counts in the table of cmap_dispatch
  bool is_forged = false;     // the call returned the code of an errno that no kernel gives there
  Suspects suspects = {};     // of a departure
};

// What the judge must know about a run besides its plan and its trace.
struct JudgeOptions {
  // The trace is from a live run. There, steps with `after` take effect at some time after the
  // client reached them, and before their "@" line.
  bool live = false;
  // The live run was in a world, where the order of the lines is that of the events.
  bool in_world = false;
  // A driver made the calls, with buffers of its own.
  bool is_driver = false;
  // The user's own service answered. It need not treat corosync's own keys as corosync does.
  bool is_other_service = false;
  // The version of the real corosync that answered. Empty: unknown.
  std::string_view daemon_version = {};
  // The target's known departures. They decide what counts as the effect of a failed system call
  // (aftermath.h). Null: those of corosync.
  const Expectations* known = nullptr;
  // The blocks of memory that the plan leaves without its faults. Nothing: unknown.
  std::optional<int64_t> blocks_without_faults = {};
};

// Returns all observations of the run. A trace that ends early, by a crash or a hang, is judged
// with its ending. A trace that cannot be parsed, or that does not fit the plan, gives one
// observation of "harness.trace": a defect of cmapsim.
[[nodiscard]] std::vector<Observation> Judge(const Plan& plan, std::string_view trace,
                                             const JudgeOptions& options);

// Judges a service that broke down around the run, while another client set or restored the keys.
// `how`: "signal SIGABRT", or "hang". No client may cause that, so the plan's last call is blamed.
[[nodiscard]] Observation JudgeLostService(const Plan& plan, std::string_view how);

}  // namespace judge
}  // namespace cmapsim
