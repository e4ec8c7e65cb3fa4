#include "sim/cluster/plan/cluster_step.h"

namespace cmapsim {
inline namespace plan {

const std::vector<StepRow>& StepRows() {
  using enum StepRow::Property;
  static const std::vector<StepRow> rows = {
#define MAY(name, field) {name, ClusterField::field},
#define NEEDS(name, field) {name, ClusterField::field, true},
#define STEP(verb, name, target, properties, field, more, help) \
  {Verb::k##verb, StepRow::target, properties, {NEEDS(name, field) more}, help},
#include "sim/cluster/plan/steps.inc"
  };
  return rows;
}

const StepRow* FindStepRow(std::string_view name) {
  const auto found = std::ranges::find(StepRows(), name, &StepRow::name);
  return found == StepRows().end() ? nullptr : &*found;
}

}  // namespace plan
}  // namespace cmapsim
