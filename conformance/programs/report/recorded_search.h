// The record of a sweep or a fuzzing of a program, or of a sweep of a library.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conformance/programs/findings/causes.h"
#include "conformance/report/identity.h"
#include "conformance/report/outcome.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// An entry of a list of known findings: a glob of their ids, and why they do not count.
struct RecordedKnown {
  std::string glob;
  std::string reason;
  std::string calling_function = {};  // if there is one, `glob` is a plain id (KnownInFunction)
};

// What the record of one shard keeps for the merge with the other shards.
struct RecordedShare : ProgramShare {
  std::vector<RecordedKnown> known = {};
  NamedCounts of_whole = {};  // counts that are no sum of those of the shards
  // Only after a merge: for each of `causes`, the finding that stood for it in its own shard.
  std::vector<std::optional<ProgramCause>> examples = {};
};

// The results of one sweep or fuzzing, as a result file has them.
struct RecordedSearch {
  Identity identity;
  Outcome outcome;
  std::string search;
  std::vector<std::string> program;
  NamedCounts counts;
  std::vector<std::string> notes;
  std::string problem;
  std::vector<ProgramCause> findings = {};
  std::vector<ProgramCause> of_libraries =
      {};  // defects of the client libraries, which do not count
  int64_t search_ms = 0;
  bool concerns_library = false;  // `program` is the library then
  // Some faults could not be injected, or were left out because of hangs.
  bool lacks_faults = false;
  RecordedShare share = {};  // only of a shard
};

// Empty: all runs were made and judged.
[[nodiscard]] std::string WhyNotComplete(const RecordedSearch& search);
// Returns the record with its `outcome` computed from its counts, findings and problem.
[[nodiscard]] RecordedSearch Concluded(RecordedSearch record);
// Adds up the counts and findings of the shards of one search, for Merge (shards/merge.h).
[[nodiscard]] RecordedSearch SumOfShards(const std::vector<RecordedSearch>& shards);

}  // namespace report
}  // namespace cmapsim
