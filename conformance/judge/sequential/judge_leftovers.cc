// Judges what a run leaves behind when every connection is finalized. cmap_finalize(3) closes the
// connection, so nothing may be left. Only a trace of the host level shows what is left. It also
// judges whether the memory of open connections grows.
//
// A failed allocation must not increase the number of leftover blocks. If memory grows early in a
// long case, the case is extended to up to eight times its length, so that a cache of a few
// thousand entries passes. In a world only the number of blocks is compared. The daemon's memory is
// not checked.
#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "conformance/judge/sequential/rules.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {
namespace {

// Libraries may keep this many blocks for their tables of handles.
constexpr int64_t kBlocksKept = 16;

int64_t CountOfLeftover(std::string_view line, std::string_view name) {
  return NumberIn(line, name).value_or(0);
}

bool AllFinalized(const RunState& state) {
  return !state.connections.empty() && state.calls.empty() && state.open_by_name.empty();
}

// Tells whether a fault made a call fail that had to release something.
bool CleanUpFailed(const History& history) {
  return std::ranges::any_of(history.operations, [](const Operation& call) {
    return std::ranges::any_of(call.hits.faults, [&](const Hit& hit) {
      if (call.step->op == Op::kFinalize && !call.Ok()) return true;
      const LibcCall failed = hit.fault->call;
      return IsErrno(*hit.fault) && (call.step->op == Op::kFinalize || failed == LibcCall::close ||
                                     failed == LibcCall::munmap || failed == LibcCall::shutdown);
    });
  });
}

// Returns the situation of a run that left something.
SituationId LeftoverSituation(const RunState& state) {
  if (state.long_name_given) return SituationId::kAfterLongName;
  return state.map_failed ? SituationId::kAfterFailedMap : SituationId::kUsual;
}

bool MapWasRefused(const RunState& state) {
  return std::any_of(state.observations.seen().begin(), state.observations.seen().end(),
                     [](const Observation& o) { return o.clause == id::undocumented_unknown_map; });
}

// Returns the names of what is left. The service removes files and connections. If it died or was
// stopped, it may not have done so yet, so these do not count.
std::string NamesOfLeftovers(const RunState& state, std::string_view line) {
  const bool only_ours = state.service.epoch() != 0 || state.service.PerhapsStopped();
  std::string left;
  for (const std::string_view name : {"fds", "maps", "files", "connections"}) {
    const bool ours = name == "fds" || name == "maps";
    if (CountOfLeftover(line, name) == 0 || (only_ours && !ours)) continue;
    left += (left.empty() ? "" : ", ") + std::string(name);
  }
  // An empty directory is named only if nothing else is left.
  if (!only_ours && left.empty() && CountOfLeftover(line, "empty_folders") != 0)
    left = "an empty folder";
  return left;
}

// Tells whether a step or a fault stops the service at some time. If the service then dies, it
// never finishes its clean-up.
bool IsEverStopped(const RunState& state) {
  return std::any_of(state.steps.begin(), state.steps.end(),
                     [](const Step* step) {
                       return step->op == Op::kService && step->action == ServiceAction::kStop;
                     }) ||
         std::any_of(state.plan.faults.begin(), state.plan.faults.end(), [](const Fault& fault) {
           const FaultMeaning meaning = MeaningOf(fault.kind);
           return meaning == FaultMeaning::kStops || meaning == FaultMeaning::kPauses;
         });
}

// Tells whether the plan has no faults of the client's host. Such a fault can prevent the clean-up,
// or mislead the library.
bool HasNoHostFaults(const Plan& plan) {
  return std::none_of(plan.faults.begin(), plan.faults.end(),
                      [](const Fault& fault) { return RowOf(fault.kind).OfHost(); });
}

// Records what happens to the service's files in /dev/shm. A living service removes them. After its
// death, its clients must do so.
void JudgeSharedFiles(const RunState& state, const StepObserver& last, std::string_view line,
                      bool failed_before) {
  if (!HasNoHostFaults(state.plan)) return;
  last.Records(id::undocumented_shared_files_kept,
               CountOfLeftover(line, "damaged") > 0 ? "damaged" : "as they were");
  if (state.service.epoch() == 0 || failed_before || IsEverStopped(state)) return;
  const char* const outcome = CountOfLeftover(line, "files") > 0           ? "files"
                              : CountOfLeftover(line, "empty_folders") > 0 ? "an empty folder"
                                                                           : "nothing";
  last.Records(id::undocumented_shared_files_left, outcome);
}

}  // namespace

void RecordMemoryUse(RunState& state, const History& history, const Call& sleep) {
  const std::string_view unit = sleep.Output("bytes").empty() ? "blocks" : "bytes";
  const auto amount = ParseNumber<int64_t>(sleep.Output(unit));
  if (!amount || state.injected) return;
  int64_t held = std::ranges::count_if(
      state.trackers, [](const Tracker& t) { return t.state != Tracker::State::kDeleted; });
  for (const Connection& c : state.connections)
    held += c.finalized ? 0 : 1 + std::ssize(state.delivery.QueueOf(c));
  for (const Operation& call : history.operations) {
    if (call.called > sleep.serial) break;
    // Count a refused tracker as held, because corosync's library frees it only in cmap_finalize.
    const Op op = call.step->op;
    if (call.Ok() ? op == Op::kIterInit : op == Op::kTrackAdd) ++held;
    if (call.Ok() && op == Op::kIterFinalize) --held;
  }
  state.memory.push_back({sleep.operation, unit, *amount, held});
}

// A table or a cache may grow at first. So the rule needs growth in the second quarter of a long
// run, and again in its second half. A buffer that doubles also grows in both.
void JudgeGrowth(RunState& state) {
  constexpr int32_t kFewestLines = 200;
  const auto at_half_of = [&state](const MemoryReading* later) -> const MemoryReading* {
    const auto found =
        std::find_if(state.memory.rbegin(), state.memory.rend(), [later](const MemoryReading& one) {
          return later != nullptr && &one != later && one.held == later->held &&
                 one.sleep->called >= kFewestLines &&
                 one.sleep->called <= (later->sleep->called + kFewestLines) / 2;
        });
    return found == state.memory.rend() ? nullptr : &*found;
  };
  const MemoryReading* const last = state.memory.empty() ? nullptr : &state.memory.back();
  const MemoryReading* const half = at_half_of(last);
  const MemoryReading* const quarter = at_half_of(half);
  if (quarter == nullptr) return;
  const bool grows = quarter->amount < half->amount && half->amount < last->amount;
  state.observations.Add(
      {id::undocumented_memory_in_use,
       {},
       grows ? "grows" : "steady",
       Conformity::kUndocumented,
       last->sleep->step->id,
       fmt::format("the library held {}, {} and {} {} at steps {}, {} and {}", quarter->amount,
                   half->amount, last->amount, last->unit, quarter->sleep->step->id,
                   half->sleep->step->id, last->sleep->step->id)});
}

void JudgeLeftovers(RunState& state, const History& history, std::string_view trace) {
  const std::string_view line = SummaryIn(trace, "left");
  if (line.empty() || !AllFinalized(state) || CleanUpFailed(history)) return;
  // Leftovers are reported for the plan's last step.
  const StepObserver last(state.observations, static_cast<int32_t>(state.steps.size()) - 1);
  const std::string left = NamesOfLeftovers(state, line);
  if (MapWasRefused(state)) {
    if (state.injected) return;
    return last.Records(id::undocumented_unknown_map, left.empty() ? "nothing" : "left: " + left,
                        SituationId::kLeftByUnknownMap);
  }
  const int64_t blocks = CountOfLeftover(line, "heap_blocks");
  if (left.empty() && blocks > state.options.blocks_without_faults.value_or(blocks)) {
    last.Departs(
        id::cmap_finalize_closes, "left: memory",
        fmt::format("the run leaves {} of memory allocated, compared with {} without the faults",
                    Count(blocks, "block"), *state.options.blocks_without_faults),
        LeftoverSituation(state));
  } else if (left.empty()) {
    last.Conforms(id::cmap_finalize_closes, "nothing is left");
  } else {
    last.DepartsWith(id::cmap_finalize_closes, "left: " + left, std::string(line),
                     LeftoverSituation(state));
  }
  const bool failed_before = state.long_name_given || state.map_failed;
  JudgeSharedFiles(state, last, line, failed_before);
  if (state.long_name_given || (state.map_failed && state.injected)) return;
  const bool few = blocks <= kBlocksKept;
  last.Records(id::undocumented_memory_left, few ? "a few blocks" : "many blocks");
}

}  // namespace judge
}  // namespace cmapsim
