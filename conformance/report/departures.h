// Makes docs/corosync/departures.md from a target's expectations. It lists where the target differs
// from its manual pages, and what it does where they are silent.
//
//   std::string text =
//       FormatDepartures(CorosyncExpectations(), [](const std::string& path) { return ... });
//
// Departures with the same reason are grouped, and each links to its plan.
#pragma once

#include <string>

#include "conformance/report/record/example_plans.h"
#include "conformance/spec/expectations.h"
#include "conformance/sweep/known.h"

namespace cmapsim {
inline namespace report {

// `read` gives the text of the plan at a path.
[[nodiscard]] std::string FormatDepartures(const Expectations& expectations,
                                           const ReadTextFn& read);

// Formats the last part of the document: what the library does wrong under one fault of the
// client's host.
[[nodiscard]] std::string FormatUnderFaults(const KnownFindings& known);

}  // namespace report
}  // namespace cmapsim
