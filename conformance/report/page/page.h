// Makes the page of `cmapsim report`: one file with its script, its style and its data.
//
//   WriteOutput("report.html", FormatPage(ReportData(files)));
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace report {

// Returns the HTML with `data` embedded. `data` comes from ReportData and has no "<".
[[nodiscard]] std::string FormatPage(std::string_view data);

}  // namespace report
}  // namespace cmapsim
