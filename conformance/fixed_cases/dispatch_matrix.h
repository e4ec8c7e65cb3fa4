// Finds what cmap_dispatch does after every errno of every call of the C library that it makes. It
// tries each of the four modes, with an event pending and with none.
//
//   auto cells = DispatchMatrix(*target);
//   // shm, recv 1st, EINTR, ONE, pending: CS_ERR_INTERRUPT, 0 callbacks, the event lost
//
// A run without faults finds the calls. A library that makes other calls has other cells. The
// errnos are those of the call's manual page, and those that libqb or corosync translates. A target
// beside a real service can run the cells of a simulated one:
//
//   for (const DispatchCell& cell : *cells) if (RunDispatchCell(*live, cell) != cell.outcome) ...
//
// What corosync 3.1.7 does is in fixtures/expectations/dispatch_matrix_corosync_3_1_7.csv, which is
// compiled in. dispatch_matrix_test.cc writes it. Errnos of a call with one outcome share a row:
//
//   shm,recv,1,ONE,pending,EINTR,CS_ERR_INTERRUPT,0,lost,CS_OK
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fixed_cases {

// What a dispatch did after an injected errno: the last four columns of a row of the CSV file.
struct CellOutcome {
  // What the dispatch returned, or how the run ended in it: "waits" (for ever), "loops" (calls
  // without end), or "crash SIGSEGV". "not injected": the call was not made.
  std::string result;
  std::string callbacks;  // their number
  // What happened to the event: "dispatched", "kept" for a later dispatch without faults, or
  // "lost". "none": no event was pending. "stuck": the run ended in the dispatch.
  std::string event;
  // What the later dispatch ALL returned. "-": the run was over.
  std::string later;

  bool operator==(const CellOutcome&) const = default;
  // "CS_ERR_INTERRUPT, 0 callbacks, event lost, later CS_OK"
  [[nodiscard]] std::string Sentence() const;
};

// One entry of the matrix: an errno injected into one call of a dispatch, and the outcome.
struct DispatchCell {
  LibcCall call = LibcCall::poll;  // that fails
  int32_t occurrence = 1;          // in the dispatch, from 1
  int64_t nth = 1;                 // the same occurrence counted over the whole run
  int32_t error = 0;
  int32_t mode = kDispatchOne;
  bool pending = false;  // an event is pending
  CellOutcome outcome = {};
  const CellOutcome* of_corosync = nullptr;  // null: the record does not have the cell

  // The first five columns of its row: "shm,recv,1,ONE,pending,".
  [[nodiscard]] std::string Columns(Transport transport) const;
  // Connects, tracks, has an event, dispatches with the fault, and dispatches without.
  [[nodiscard]] Plan MakePlan() const;
};

// Runs all cells on the target, whose traces must have the host level. It stops early if many cells
// crash or hang. An error means that the target could not be run.
// `admits` chooses cells by their names. Empty: all are run.
[[nodiscard]] ErrorOr<std::vector<DispatchCell>> DispatchMatrix(
    Target& target, const std::function<bool(const std::string&)>& admits = {});
// Runs the plan of one cell on the target, and returns what the dispatch did.
[[nodiscard]] ErrorOr<CellOutcome> RunDispatchCell(Target& target, const DispatchCell& cell);

}  // namespace fixed_cases
}  // namespace cmapsim
