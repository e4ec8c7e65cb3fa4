#include "sim/plan/plan_fields.h"

namespace cmapsim {
inline namespace plan {
namespace {

constexpr std::string_view kNames[] = {
#define CMAPSIM_FIELD(enumerator, name, ...) name,
#include "sim/plan/step_fields.inc"
#undef CMAPSIM_FIELD
};

constexpr StepFieldSet Fields(auto... fields) { return (StepFieldSet{0} | ... | Bit(fields)); }

using enum StepField;

constexpr StepFieldSet kWhose = Fields(kBy, kConnection, kHandle);

// The fields of a client's step, for each operation.
constexpr StepFields kFields[] = {
#define CMAPSIM_OPERATION(op, name, effect, service, traits, takes, needs) \
  {(takes) | (needs), needs},
#define CMAPSIM_TYPED_OPERATION(op, name, page, type, effect, service, traits, takes, needs) \
  {(takes) | (needs), needs},
#include "sim/plan/operations.inc"
#undef CMAPSIM_TYPED_OPERATION
#undef CMAPSIM_OPERATION
};

}  // namespace

std::span<const std::string_view> StepFieldNames() { return kNames; }

StepFields FieldsOf(Op op, Actor by) {
  StepFields fields = kFields[static_cast<size_t>(op)];
  fields.takes |= Bit(kOptional);
  // Remove the fields for handles and outputs: a plan cannot name the handles of a peer or of the
  // service, and their outputs are not recorded.
  if (by != Actor::kClient) {
    fields.takes |= Bit(kAfter);
    fields.takes &=
        ~Fields(kConnection, kHandle, kOutput, kBuffer, kValueLen, kType, kUser, kGroup);
  }
  if (by == Actor::kPeer) fields.takes |= Bit(kPeer);
  if (by == Actor::kPeer && MakesConnection(op)) fields.takes |= Bit(kName);
  if (by == Actor::kService) fields.takes |= Bit(kMap);
  return fields;
}

}  // namespace plan
}  // namespace cmapsim
