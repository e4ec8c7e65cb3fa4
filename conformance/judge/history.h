// Turns a run's trace into the *history* that all judges read. It has an operation for each call,
// with its task, its first and last line, its result and its callbacks, and says what each line is.
//
//   const History history = ReadHistory(PlanSteps(plan), plan.faults, events);
//   const Operation& set = history.operations[moment.operation];
//   set.task, set.called, set.returned        // 1, line 7, line 12 of the API level
//
// Several operations can be open at once: calls of several tasks, or calls of a callback or a
// signal handler within another call. Actions of the peer and the service are operations, too. They
// take one line.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "conformance/judge/contract.h"
#include "conformance/judge/index.h"
#include "conformance/judge/trace_lines.h"
#include "conformance/spec/situations.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace judge {

// The line of a return that never came.
inline constexpr int32_t kNotReturned = std::numeric_limits<int32_t>::max();
// The result of a call that was never made, because the library lacks the function.
inline constexpr std::string_view kNotOfferedResult = "NOT_OFFERED";

// Tells whether the error is one that the service replies, and not a failure of the communication.
[[nodiscard]] bool IsServiceReply(std::string_view result);

// One call of the client, or one action of the peer or the service, with its result.
struct Operation {
  Index<Operation> index;
  const Step* step = nullptr;
  int32_t task = 0;
  int32_t called = 0;  // lines of the API level, from 0
  int32_t returned = kNotReturned;
  Nanos begun_ns = 0;
  std::string_view result;              // empty: it never returned
  const TraceEvent* outputs = nullptr;  // the line of its return, or "@"
  int32_t callbacks = 0;                // that ran in it, without signal handlers
  bool interrupts = false;              // a handler made it, which had interrupted a call

  // A trace does not say which task a fault has hit, so it hits the running call of each. A fault
  // of the host that comes between calls, in a thread of the library, hits the next call.
  Hits hits;

  // RelateOperations (concurrent/relations.h) sets the other members.
  // The initialize that made its connection, and the track_add of the tracker that it deletes.
  Index<Operation> connection;
  Index<Operation> tracker;
  bool had_failed_call = false;  // a system call of its connection had failed before it returned
  Excuse excuse = Excuse::kNone;
  // Its result does not show whether it took effect.
  bool unknown = false;
  // Why its reply may have been swapped with another request's. kUsual: that is impossible.
  SituationId confused = SituationId::kUsual;

  [[nodiscard]] bool Ok() const { return result == "CS_OK"; }
  // 0 if it never returned.
  [[nodiscard]] Nanos Took() const { return outputs != nullptr ? outputs->at_ns - begun_ns : 0; }
  // Tells whether the peer or the service did it. It then takes one line.
  [[nodiscard]] bool ByOther() const { return IsOtherStep(*step); }
  [[nodiscard]] bool MayBeConfused() const { return confused != SituationId::kUsual; }
};

// One line of the trace's API level, with its meaning: a call, a return, a callback, a fault, ...
struct Moment {
  enum class Kind { kCall, kReturn, kCallback, kHandler, kBack, kOther, kFault, kEnding, kMisfit };
  // kMisfit: the line does not follow from the plan and the lines before it.
  Kind kind = Kind::kMisfit;
  const TraceEvent* event = nullptr;
  const Step* step = nullptr;  // that the line names
  const Fault* fault = nullptr;
  // For callbacks and handlers: the call in which they run. For faults and the ending: the newest
  // open call.
  Index<Operation> operation;
  // For callbacks: the line from which on the event may have been taken.
  int32_t since = 0;
  // For misfits: it is a callback in a further thread, which is in no call.
  bool is_stray_callback = false;
  // For calls: it passes an open handle, which the plan takes for an invalid one.
  bool has_issued_handle = false;
  // For callbacks: the track_add that user_data names. RelateOperations sets it.
  Index<Operation> tracker;
};

struct History {
  Table<Operation> operations;  // in the order of their calls
  std::vector<Moment> moments;  // one for each line
  std::optional<EndingKind> ending;
  std::string_view ending_detail;
  // Library and service get so long to come to rest, and only then is an event due. 0: they do all
  // their work within the calls.
  Nanos rest_ns = 0;

  const Plan* plan = nullptr;  // the judge sets it

  // RelateOperations sets the other members.
  // From this line on only a crash is judged, for example because the service lied, or a slot was
  // used while a call was filling it. If there is no such line, this is the number of lines.
  int32_t beyond = 0;
  bool stops = false;      // a step or a fault of the plan stops the service for an unknown time
  bool signalled = false;  // a handler ran
};

// Builds the history from a trace's lines. The plan, `faults` and `events` must outlive it.
[[nodiscard]] History ReadHistory(const PlanSteps& steps, std::span<const Fault> faults,
                                  std::span<const TraceEvent> events);

}  // namespace judge
}  // namespace cmapsim
