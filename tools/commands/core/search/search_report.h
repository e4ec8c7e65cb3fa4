// How every search ends: it tells its report, and returns its exit status.
//
//   NameSearch(options, identity);
//   const auto told = Tell(options, {.text = text, .json = json, .junit = junit});
//   return StatusOfSearch(options, told.map([&] { return record.outcome.status; }));
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "conformance/report/identity.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// Gives the identity its command and its shard, and adds to its inputs. `program`: the words behind
// `--`.
void NameSearch(const SearchOptions& options, Identity& identity,
                const std::vector<std::string>& program = {});

struct SearchReport {
  std::string text = {};       // for people
  std::string last_line = {};  // for standard error, if the text does not go to standard output
  // Each is called only if the options want that format.
  std::function<std::string()> json = {};
  std::function<std::string()> junit = {};
};

// Writes all that can be written. What a file cannot take goes to standard output.
[[nodiscard]] ErrorOr<void> Tell(const SearchOptions& options, const SearchReport& report);

// Says why the search has failed, also in its JUnit XML, and applies --bisect.
[[nodiscard]] int StatusOfSearch(const SearchOptions& options, const ErrorOr<int>& status);

}  // namespace tools
}  // namespace cmapsim
