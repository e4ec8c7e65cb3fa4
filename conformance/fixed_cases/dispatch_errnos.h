// Compares what cmap_dispatch does after every errno with what corosync 3.1.7 does.
//
//   CompareDispatchCells(*DispatchMatrix(target))
//   // one case for each call: "dispatch-errno/recv/1", 456 cells
//
// If a cell differs, undocumented.dispatch_errno fails as `compatible`, with a plan that shows it.
// Calls that corosync 3.1.7 does not make are not judged.
#pragma once

#include <string>
#include <vector>

#include "conformance/fixed_cases/dispatch_matrix.h"
#include "conformance/fixed_cases/written_case.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace fixed_cases {

// Compares each cell of the errno matrix with corosync's. Returns one case for each failed call.
[[nodiscard]] std::vector<WrittenCase> CompareDispatchCells(const std::vector<DispatchCell>& cells);

// Formats the cells for people. For each call it groups errnos with equal outcomes, and shows the
// outcome in each mode. It marks differences from corosync 3.1.7.
[[nodiscard]] std::string FormatDispatchTable(const std::vector<DispatchCell>& cells);

// Groups items for which `name` returns the same text. The groups keep the order of their first
// items.
template <typename T, typename Name>
[[nodiscard]] auto GroupedByName(const std::vector<T>& items, Name name) {
  InOrder<std::string, std::vector<T>> groups;
  for (const T& item : items) groups[name(item)].push_back(item);
  return groups;
}

}  // namespace fixed_cases
}  // namespace cmapsim
