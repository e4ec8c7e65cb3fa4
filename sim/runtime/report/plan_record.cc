#include "sim/runtime/report/plan_record.h"

#include <cstdint>
#include <cstring>
#include <optional>
#include <utility>

#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/library_functions.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace runtime {
namespace {

// An encoded plan follows each head.
struct EntryHead {
  uint32_t size;
  uint32_t is_addition;  // the plan has one step or one fault for the plan so far
};

std::string EntryOf(const Plan& plan, bool is_addition) {
  std::string entry(sizeof(EntryHead), '\0');
  EncodePlan(plan, entry);
  const EntryHead head = {static_cast<uint32_t>(entry.size() - sizeof head), is_addition};
  std::memcpy(entry.data(), &head, sizeof head);
  return entry;
}

// The first occurrence that the fault with this index has hit, counted from the start of the run.
std::optional<int64_t> FirstOccurrenceOf(const Fault& fault, size_t index, std::string_view trace) {
  // The trace has a libcmap fault's own count, which began when the fault was added.
  const bool counts_calls = RowOf(fault.kind).OfLibcmap();
  const Glob key = Glob::Checked(fault.key[0] == '\0' ? "*" : fault.key.data());
  int64_t calls = 0;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (counts_calls && line.mark == '>' && line.Word(1) == WordInTrace(NameOf(fault.function)) &&
        key.Matches(ParseTraceKey(FieldIn(line.rest, "key")).value_or("")))
      ++calls;
    if (line.mark == '*' && ParseNumber<size_t>(line.Word(0)) == index)
      return counts_calls ? calls : NumberIn(line.rest, "nth").value_or(fault.nth);
  }
  return std::nullopt;
}

}  // namespace

std::string RecordOf(const Plan& plan) { return EntryOf(plan, /*is_addition=*/false); }

std::string RecordOf(Step step, Nanos after_ns) {
  Plan addition;
  addition.steps.emplace_back(std::move(step)).after_ns = after_ns;
  return EntryOf(addition, /*is_addition=*/true);
}

std::string RecordOf(const Fault& fault) {
  Plan addition;
  addition.faults.push_back(fault);
  return EntryOf(addition, /*is_addition=*/true);
}

RecordedPlan PlanOfRecord(std::string_view record, std::string_view trace) {
  RecordedPlan result;
  Plan& plan = result.plan;
  size_t faults = 0;
  while (!record.empty()) {
    EntryHead head = {};
    record.remove_prefix(record.copy(reinterpret_cast<char*>(&head), sizeof head));
    std::optional<Plan> part = DecodePlan(record.substr(0, head.size));
    if (!part) {
      result.beyond_plan.emplace_back("the test's later steps and faults, which are too long");
      break;
    }
    record.remove_prefix(head.size);
    if (head.is_addition == 0) {
      plan = *std::move(part);
      faults = plan.faults.size();
      continue;
    }
    for (Step& step : part->steps) plan.steps.push_back(std::move(step));
    for (Fault& fault : part->faults) {
      const auto first = FirstOccurrenceOf(fault, faults++, trace);
      if (!first) continue;
      if (fault.nth == 0) fault.from = *first;
      fault.nth = fault.from == 0 ? *first : 1;
      plan.faults.push_back(fault);
    }
  }
  NumberSteps(plan);
  return result;
}

}  // namespace runtime
}  // namespace cmapsim
