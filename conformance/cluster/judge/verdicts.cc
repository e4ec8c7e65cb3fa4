#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {

void Verdicts::FindIn(const std::string& program, const ClusterEvent& at, std::string id,
                      std::string text, bool names_function,
                      const std::vector<std::string>& report) {
  constexpr size_t kLongestFunction = 80;
  const int node = stacks_.contains({at.node, program}) ? at.node : kNoNode;
  const auto [stack, is_cause, process, who] = std::exchange(stacks_[{node, program}], {});
  if (const std::string function = stack.Function();
      names_function && is_cause && !function.empty())
    id += "/" + WordForId(function).substr(0, kLongestFunction);
  if (ids_.contains(id)) return;
  if (const std::string place = PlaceOf(stack); !place.empty())
    text += (node == kNoNode       ? "; " + who + " is in "
             : stack.has_left_main ? ", returned by "
                                   : ", in ") +
            place;
  Find(at, id, text, 0, report);
  if (process != 0) {
    events_.push_back({at.at,
                       at.node,
                       EventKind::kReport,
                       {1, process},
                       who + ", process " + std::to_string(process)});
  }
  for (const std::string& line : LinesOf(stack))
    events_.push_back({at.at, at.node, EventKind::kReport, {1}, line});
}

}  // namespace cluster
}  // namespace cmapsim
