// Formats the results of a check for one screen, for people who decide whether a build can be
// released.
//
//   std::cout << FormatSummary(check, {.width = 80});
//
// It shows the identity, the targets, the dispatch types by groups of situations and by error
// codes, the functions, and the failures by cause (conformance/search/tally/causes.h). The last
// line sums up the check (outcome.h). It has at most 40 lines unless something fails.
// FormatTable shows every clause.
//
// A crash among the first five causes is shown with its stack, without the frames of the language
// runtime. Only a sanitizer's stack is available for a driver, in real time, or for a library that
// needs a world with the simulated service. With a real service, a failure also shows the daemon's
// warnings and errors. Failures are still shrunk and explained after --for has expired; after
// Ctrl-C, explaining them may take at most four seconds.
#pragma once

#include <string>

#include "conformance/report/outcome.h"
#include "conformance/report/words.h"

namespace cmapsim {
inline namespace report {

// Tells whether the glob asks for all clauses, or for just those of cmap_dispatch. The summary of
// the latter has the table of the modes with counts, and the injection of each error code.
[[nodiscard]] bool HasSummary(std::string_view clause_glob);

[[nodiscard]] std::string FormatSummary(const CheckResults& check, const TextOptions& options = {});

}  // namespace report
}  // namespace cmapsim
