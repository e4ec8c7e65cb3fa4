// The table of failures as text.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/report/failure_rows.h"

namespace cmapsim {
inline namespace cluster {

// Rows that say the same for several nodes become one: "alpha or beta dies".
[[nodiscard]] std::vector<FailureRow> MergedRows(const std::vector<FailureRow>& rows);
[[nodiscard]] std::string FormatFailureTable(const std::vector<FailureRow>& rows, size_t width);
// For a screen: the rows that are `ok` in brief, and then the others. Each paragraph begins
// with a blank line. The lines are not wrapped.
[[nodiscard]] std::string FormatBriefTable(std::vector<FailureRow> rows);

// The row's remarks that are not `told` yet, and its advice, as indented lines.
[[nodiscard]] std::string LinesBelow(const FailureRow& row, std::vector<std::string>& told);

// The merged names of the rows with this remedy. An empty id: those that need one and have none.
[[nodiscard]] std::string RowsOfRemedy(const FailureTable& table, const std::string& id);
// The remedy's commands are not wrapped by `fit`. `rows` may be empty.
[[nodiscard]] std::string FormatRemedy(const Remedy& remedy, const std::string& rows,
                                       std::string (*fit)(const std::string&));
// "tried, and it helps: ..."
[[nodiscard]] std::string FormatTrial(const Remedy& remedy);
[[nodiscard]] std::string FormatMargin(const Margin& margin);
// "70 more runs have repeated 21 rows at other moments"
[[nodiscard]] std::string FormatRepeats(const FailureTable& table);
// "findings in 2 of 27 failures; down: 1 (alpha dies)"
[[nodiscard]] std::string LastLineOfTable(const FailureTable& table);

}  // namespace cluster
}  // namespace cmapsim
