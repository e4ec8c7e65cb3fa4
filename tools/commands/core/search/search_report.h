// How every search ends: it writes its report, and returns its exit status.
//
//   FillSearchIdentity(options, identity);
//   auto written = WriteSearchReport(options, {.text = text, .json = json, .junit = junit});
//   return StatusOfSearch(options, written.map([&] { return record.outcome.status; }));
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "conformance/report/identity.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// Records in `identity` the search's command, its shard and the files that it reads. `program`: the
// words behind `--`.
void FillSearchIdentity(const SearchOptions& options, Identity& identity,
                        const std::vector<std::string>& program = {});

// The results of a search in each output format.
struct SearchReport {
  std::string text = {};       // for people
  std::string last_line = {};  // for standard error, if the text does not go to standard output
  // Each is called only if the options want that format.
  std::function<std::string()> json = {};
  std::function<std::string()> junit = {};
};

// Writes the report in each format and to each file that the options ask for, also after an error.
// If the file of --output cannot be written, its content goes to standard output.
[[nodiscard]] ErrorOr<void> WriteSearchReport(const SearchOptions& options,
                                              const SearchReport& report);

// Returns the command's exit status, which with --bisect is the one for `git bisect run`. If
// `status` is an error, prints it, and also writes it as JUnit XML.
[[nodiscard]] int StatusOfSearch(const SearchOptions& options, const ErrorOr<int>& status);

}  // namespace tools
}  // namespace cmapsim
