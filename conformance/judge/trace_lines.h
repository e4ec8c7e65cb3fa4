// Finds the step or fault that a trace line names, and writes keys, values and events as traces do.
//
//   const PlanSteps steps(plan);
//   const Step* step = steps.Of(event);     // null: the line names no step
//   KeyText("test.a b") == "test.a\\x20b"
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/spec/expectations.h"
#include "sim/core/value.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace judge {

// The steps of a plan, in the order of their ids. The plan must outlive this object.
class PlanSteps {
 public:
  explicit PlanSteps(const Plan& plan) : steps_(StepsById(plan)) {}

  // Returns the step that the line names, or null. Lines of faults name no step.
  [[nodiscard]] const Step* Of(const TraceEvent& event) const {
    const auto id = static_cast<size_t>(event.step);
    return event.mark != '*' && id < steps_.size() ? steps_[id] : nullptr;
  }
  [[nodiscard]] size_t size() const { return steps_.size(); }
  [[nodiscard]] auto begin() const { return steps_.begin(); }
  [[nodiscard]] auto end() const { return steps_.end(); }

 private:
  std::vector<const Step*> steps_;
};

// Returns the fault that the line reports, or null.
[[nodiscard]] const Fault* FaultOf(std::span<const Fault> faults, const TraceEvent& event);

// For the line of a fault: the library that made the call. A trace names only libcmap.
[[nodiscard]] inline CallingLibrary CallerIn(const TraceEvent& event) {
  return event.Field("caller").empty() ? CallingLibrary::kLibqb : CallingLibrary::kLibcmap;
}

// Returns the key as traces write it, with escapes.
[[nodiscard]] std::string KeyText(std::string_view key);
// Returns the value as traces write it.
[[nodiscard]] std::string ValueText(ValueType type, std::string_view bytes);
// Returns "ADD", "MODIFY" or "DELETE", and "?" for any other number.
[[nodiscard]] std::string_view EventWord(int32_t event);
// Turns "unset!data" into "unset". A separate clause judges data that is not NULL.
[[nodiscard]] std::string_view WithoutData(std::string_view value);

}  // namespace judge
}  // namespace cmapsim
