// Which fields a step may have in a plan's text, for each operation. The code that reads, writes
// and generates plans shares this table.
//
//   FieldsOf(Op::kSleep, Actor::kClient).needs == Bit(StepField::kDuration)
//
// step_fields.inc has the fields. If an operation takes no field for a member of Step, the member
// has no meaning and no text.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

// A field of a step in a plan's text, such as `key` or `duration`.
enum class StepField : uint8_t {
#define CMAPSIM_FIELD(enumerator, ...) enumerator,
#include "sim/plan/step_fields.inc"
#undef CMAPSIM_FIELD
};
// The names of the fields in a plan's text, in the order of the enumerators.
[[nodiscard]] std::span<const std::string_view> StepFieldNames();

using StepFieldSet = uint64_t;
// The set that contains only this field.
[[nodiscard]] constexpr StepFieldSet Bit(StepField field) {
  return StepFieldSet{1} << static_cast<unsigned>(field);
}

// The fields that a step may have, and those that it must have.
struct StepFields {
  StepFieldSet takes = 0;
  StepFieldSet needs = 0;  // a subset of takes
};
[[nodiscard]] StepFields FieldsOf(Op op, Actor by);

}  // namespace plan
}  // namespace cmapsim
