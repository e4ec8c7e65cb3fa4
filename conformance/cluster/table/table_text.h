// The failure table as text.
#pragma once

#include <string>
#include <vector>

#include "conformance/cluster/table/failure_rows.h"

namespace cmapsim {
inline namespace cluster {

// Rows that say the same for several nodes become one: "alpha or beta dies".
[[nodiscard]] std::vector<FailureRow> MergedRows(const std::vector<FailureRow>& rows);
// Formats the rows, merged, as a table of four columns for a screen of `width` characters.
[[nodiscard]] std::string FormatFailureTable(const std::vector<FailureRow>& rows, size_t width);
// For a screen: the rows that are `ok` in brief, and then the others. Each paragraph begins
// with a blank line. The lines are not wrapped.
[[nodiscard]] std::string FormatBriefTable(std::vector<FailureRow> rows);

// The merged names of the rows with this remedy. An empty id: those that need one and have none.
[[nodiscard]] std::string RowsOfRemedy(const FailureTable& table, const std::string& id);
// Formats a remedy: its cause, its commands and the result of trying it. `rows`: the names of the
// rows that it is for; may be empty. `fit` wraps the lines other than commands.
[[nodiscard]] std::string FormatRemedy(const Remedy& remedy, const std::string& rows,
                                       std::string (*fit)(const std::string&));
// Says whether the remedy was tried, and with which result: "tried, and it helps: ...".
[[nodiscard]] std::string FormatTrial(const Remedy& remedy);
// Says how long the fault can last without fencing: "WHAT: 3.0 s; 3.5 s leads to fencing".
[[nodiscard]] std::string FormatMargin(const Margin& margin);
// Says how often rows were repeated: "repeated 21 rows with different timing ...".
[[nodiscard]] std::string FormatRepeats(const FailureTable& table);
// The summary of a table: "findings in 2 of 27 failures; down: 1 (alpha dies)".
[[nodiscard]] std::string LastLineOfTable(const FailureTable& table);

// The row's findings, if any, in plain words: "all nodes are off, and a resource runs nowhere".
[[nodiscard]] std::string FindingsInWords(const FailureRow& row);

// The end of the output, which stays on the screen: the remedies, and last the worst problem with
// its own remedy. Each paragraph begins with a blank line. `fit` wraps all lines but commands.
[[nodiscard]] std::string FormatRemediesAndWorstProblem(const FailureTable& table,
                                                        std::string (*fit)(const std::string&));

}  // namespace cluster
}  // namespace cmapsim
