// Finds the clauses that apply to each libcmap function, and formats the outcomes of its calls. The
// sequential and the concurrent judge both use this.
//
//   FunctionClauses(Op::kSet).returns             == "cmap_set.returns"
//   TypeClause(Op::kInc, ValueType::kUInt8)       == "cmap_inc.types.uint8"
//   MayReturn(kDispatchOne, "CS_OK", /*callbacks=*/0)  == false
//
// Rules name all other clauses by their ids. judge_test checks that the register has each of them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "conformance/judge/observations.h"
#include "conformance/spec/situations.h"
#include "sim/core/value.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace judge {

// The ids of the clauses that most functions have, for one function. An id is empty if the manual
// page has no such clause, or if the clause is judged as another.
struct FunctionRow {
  std::string function;      // the page's name
  std::string_view returns;  // the clause of its RETURN VALUE section
  std::string_view handle;   // the clause about the handle of a request
  std::string_view dead;     // the clause about a service that is gone
  // The clauses about a NULL argument, a missing key and a read-only key.
  std::string_view unspecified;
  std::string_view not_exist;
  std::string_view read_only;
};

// Returns the clauses of the operation's function. Typed shortcuts share those of cmap_set or
// cmap_get. The row is empty for operations that are no library function (poll, sleep, service).
[[nodiscard]] const FunctionRow& FunctionClauses(Op op);
// Returns the situation that names the function.
[[nodiscard]] Situation InFunction(Op op);
// Returns "cmap_set.shortcuts.uint8" for set_uint8.
[[nodiscard]] std::string_view ShortcutClause(Op op);
// Returns the function's clause about values of this type, which must be a valid one.
[[nodiscard]] std::string_view TypeClause(Op op, ValueType type);
// Returns the clause that promises callbacks for this kind of change.
[[nodiscard]] std::string_view EventClause(int32_t event);

// Returns the clause that a call breaks if it never returns or ends the run. For cmap_dispatch it
// is the clause of the dispatch type.
[[nodiscard]] std::string_view ClauseOf(const Step& step);

// Adds the observation for a call whose error an injected fault explains.
void JudgeExcused(const StepObserver& said, const Operation& call, Excuse excuse);

// Returns the longest time that an event with `events_before` ahead of it may take to arrive. That
// depends on the plan's faults, and on the time `rest_ns` that library and service need to settle.
[[nodiscard]] Nanos MostEventDelay(const Plan& plan, int64_t events_before, bool live,
                                   Nanos rest_ns);

// Tells whether `mode` is one of the four types of cmap_dispatch(3).
[[nodiscard]] bool IsDispatchType(int32_t mode);
// Tells whether a dispatch on an intact connection may return `result` after so many callbacks.
[[nodiscard]] bool MayReturn(int32_t mode, std::string_view result, int32_t callbacks);
// Tells whether a dispatch that has run these callbacks may wait while nothing is pending.
[[nodiscard]] bool MayWait(int32_t mode, int32_t callbacks);

// Returns the name of an operation for messages: "cmap_set", "poll".
[[nodiscard]] std::string NameOfCall(Op op);

// Returns the outcome of a dispatch: "CS_OK, 1 callback".
[[nodiscard]] std::string DispatchOutcome(std::string_view result, int32_t callbacks);
// Returns the ending with the first word of its detail: "crash SIGSEGV", "exit 3", "hang".
[[nodiscard]] std::string BreakdownOutcome(EndingKind kind, std::string_view detail);

}  // namespace judge
}  // namespace cmapsim
