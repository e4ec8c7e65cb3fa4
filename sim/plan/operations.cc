#include "sim/plan/operations.h"

#include <algorithm>

#include "sim/core/words.h"

namespace cmapsim {
inline namespace plan {
namespace {

constexpr auto kOpNames = [] {
  std::array<std::string_view, kOperations.size()> names;
  for (size_t i = 0; i < names.size(); ++i) names[i] = kOperations[i].name;
  return names;
}();

std::optional<ValueType> TypeOn(Page page, Op op) {
  const OperationRow& row = RowOf(op);
  if (row.page != page || row.type == ValueType::kUnset) return std::nullopt;
  return row.type;
}

}  // namespace

std::optional<Op> ParseOp(std::string_view name) {
  const auto at = FindWord(name, kOpNames);
  return at ? std::optional(static_cast<Op>(*at)) : std::nullopt;
}

std::span<const std::string_view> OpNames() { return kOpNames; }

std::optional<ValueType> TypeSetBy(Op op) { return TypeOn(Page::kSet, op); }

std::optional<ValueType> TypeGotBy(Op op) { return TypeOn(Page::kGet, op); }

Op TypedOp(Page page, ValueType type) {
  const auto at =
      std::find_if(kOperations.begin(), kOperations.end(),
                   [&](const OperationRow& row) { return row.page == page && row.type == type; });
  return static_cast<Op>(at - kOperations.begin());
}

}  // namespace plan
}  // namespace cmapsim
