// A call of the client, from its first trace line until it has been judged.
//
//   if (!call.connection) return JudgeInvalidHandle(state, call);
//   call.Expects(id::cmap_keys_stats_read_only, "CS_ERR_ACCESS", call.result);
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/history.h"
#include "conformance/judge/observations.h"
#include "conformance/judge/sequential/delivery.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace judge {

// One call with the circumstances that the rules need. Its observations are made through it.
struct Call : StepObserver {
  Call(Observations& observations, Operation& of, Nanos at_ns)
      : StepObserver(observations, of),
        operation(&of),
        step(of.step),
        serial(of.called),
        begun_ns(at_ns),
        result(of.result),
        outputs(of.outputs) {}

  Operation* operation;
  const Step* step;
  int32_t serial;  // differs between the calls of a run
  Nanos begun_ns;
  std::string_view result;                 // empty: it never returns
  const TraceEvent* outputs;               // the line of its return
  std::span<const Step> steps_after = {};  // in its task or reaction

  Connection* connection = nullptr;  // null: the handle belongs to no live connection
  bool handle_of_finalized = false;
  bool handle_unknown = false;  // the handle is what a failed cmap_initialize left in the slot

  // The service's state when the call was made, and during the call.
  bool surely_dead = false;
  bool perhaps_dead = false;
  bool perhaps_stopped = false;
  bool died = false;
  std::vector<const Operation*> others = {};  // "@" lines while the service had its request

  // Events that were pending when the call began, and callbacks that run in it.
  Pending at_begin = {};
  int32_t callbacks = 0;
  Nanos waited_ns = 0;     // virtual time that passed outside of callbacks
  bool finalized = false;  // a callback finalized the connection
  bool in_callback = false;
  const Step* tracked = nullptr;  // the track_add of the running callback, or null

  // "2 events were pending, 1 callback ran"
  [[nodiscard]] std::string EventsInWords() const {
    return std::to_string(at_begin.due) + (at_begin.due == 1 ? " event was" : " events were") +
           " pending, " + std::to_string(callbacks) +
           (callbacks == 1 ? " callback ran" : " callbacks ran");
  }
  [[nodiscard]] Hits& hits() const { return operation->hits; }
  [[nodiscard]] bool Ok() const { return result == "CS_OK"; }
  [[nodiscard]] std::string_view Output(std::string_view name) const {
    return outputs->Field(name);
  }
};

}  // namespace judge
}  // namespace cmapsim
