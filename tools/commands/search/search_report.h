// How every search ends: it tells its report, and returns its exit status.
//
//   NameSearch(options, identity);
//   const auto told = Tell(options, {.text = text, .records = {"", {record}}});
//   return StatusOfSearch(options, told.map([&] { return record.outcome.status; }));
#pragma once

#include <string>
#include <vector>

#include "conformance/report/results/result_file.h"
#include "sim/core/error_or.h"
#include "tools/commands/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// Gives the identity its command and its shard, and adds to its inputs. `program`: the words behind
// `--`.
void NameSearch(const SearchOptions& options, Identity& identity,
                const std::vector<std::string>& program = {});

struct SearchReport {
  std::string text = {};       // for people
  std::string last_line = {};  // for standard error, if the text does not go to standard output
  ResultFile records = {};     // concluded; they may be missing unless the options want them
  std::vector<std::string> skipped = {};  // as in CheckResults
};

// Writes all that can be written. What a file cannot take goes to standard output.
[[nodiscard]] ErrorOr<void> Tell(const SearchOptions& options, const SearchReport& report);

// For a sweep or a fuzzing. Gives the record its outcome, and the text its last line. Returns the
// exit status.
[[nodiscard]] int TellSearch(const SearchOptions& options, RecordedSearch record,
                             const std::string& text);

// Says why the search has failed, also in its JUnit XML, and applies --bisect.
[[nodiscard]] int StatusOfSearch(const SearchOptions& options, const ErrorOr<int>& status);

}  // namespace tools
}  // namespace cmapsim
