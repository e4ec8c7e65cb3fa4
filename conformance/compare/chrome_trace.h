// Formats traces of plans for Perfetto (ui.perfetto.dev) and chrome://tracing, as the JSON of
// Chrome's traces.
//
//   const std::string json = FormatChromeTrace(files);   // empty: there is no trace
//
// Each plan is a process. Its threads are the tasks of the client, the service and its peers.
// Calls, callbacks and handlers are slices. Steps of the service and its peers, and faults, are
// instants. Times are virtual. Many events can have the same virtual time, so the file puts them a
// microsecond apart, in their order. The argument `virtual_ns` has the exact time.
#pragma once

#include <string>
#include <vector>

#include "conformance/compare/result_file.h"

namespace cmapsim {
inline namespace compare {

// Formats the traces of plans that show a failure or a departure. Empty: the results have no such
// trace. `files` must have passed CheckReportable (page_of_files.h).
[[nodiscard]] std::string FormatChromeTrace(const std::vector<ResultFile>& files);

}  // namespace compare
}  // namespace cmapsim
