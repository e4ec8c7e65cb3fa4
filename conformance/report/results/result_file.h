// Result files: what each search writes as JSON.
//
//   std::string text = FormatJson(RecordsOf(check, read));
//   auto file = ReadResults(text, "OLD.json");        // the error names the place
//
// result_file.cc has one list of keys for each type, which serves the writer, the reader and the
// schemas of docs/schemas. A file is a list, so that users can join several. Two files of one seed
// differ only in "wall", and in "plans" if the time for shrinking was up.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/findings/share.h"
#include "conformance/report/identity.h"
#include "conformance/report/outcome.h"
#include "conformance/report/results/example_plans.h"
#include "conformance/search/findings/cluster_tally.h"
#include "conformance/search/target_report.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace report {

// The format number grows only for changes that would mislead a reader of the earlier format. New
// keys do not change it.
inline constexpr int64_t kResultFormat = 1;

// A check of one target, or a search of clusters, whose cases are runs.
struct RecordedTarget : TargetReport {
  // 0: the file is of an earlier version. Only its target, results, situations and traces are read.
  int64_t format = kResultFormat;
  bool has_situations = true;  // files of still earlier versions have none
  bool has_ids = true;         // the earliest files of clusters have no "ids"
  Identity identity = {};
  Outcome outcome = {};
  std::vector<ExamplePlan> plans = {};
  Asking asking = {};
  // For clusters, the results, situations, causes and plans follow from this (cluster_layout.h).
  ClusterTally clusters = {};

  // Null: the file has no trace of the plan.
  [[nodiscard]] const std::vector<std::string>* TraceOf(const ExamplePlan& plan) const;
};

[[nodiscard]] inline bool IsOfClusters(const RecordedTarget& record) {
  return record.target.service == "cluster";
}

struct RecordedKnown {
  std::string glob;
  std::string reason;
};

struct RecordedShare : ProgramShare {
  std::vector<RecordedKnown> known = {};
  NamedCounts of_whole = {};  // counts that are no sum of those of the shards
  // Only after a merge: for each of `causes`, the finding that stood for it in its own shard.
  std::vector<std::optional<ProgramCause>> examples = {};
};

// A sweep or a fuzzing of a program, or a sweep of a library.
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
  bool is_of_library = false;  // `program` is the library then
  // Some faults could not be injected, or were left out because of hangs.
  bool lacks_faults = false;
  RecordedShare share = {};  // only of a shard
};

struct ResultFile {
  std::string path;
  std::vector<RecordedTarget> targets = {};
  std::vector<RecordedSearch> searches = {};
};

// `read` reads the plans of findings.
[[nodiscard]] std::vector<RecordedTarget> RecordsOf(const CheckResults& check,
                                                    const ReadTextFn& read = {});

[[nodiscard]] std::string FormatJson(const std::vector<RecordedTarget>& targets,
                                     const std::vector<RecordedSearch>& searches = {});
[[nodiscard]] nlohmann::ordered_json JsonOfSearch(const RecordedSearch& search);

// Which results a reader accepts. Sweeps and fuzzing of programs are no targets.
enum class ResultKinds : uint8_t { kAll, kOnlyTargets };
// The error names the file. It also names the line that is not valid JSON, or the field that is
// missing or has the wrong type.
[[nodiscard]] ErrorOr<ResultFile> ReadResults(std::string_view text, const std::string& path,
                                              ResultKinds kinds = ResultKinds::kAll);

// The schemas of the elements of files.
[[nodiscard]] nlohmann::ordered_json SchemaOfTarget();
[[nodiscard]] nlohmann::ordered_json SchemaOfSearch();

}  // namespace report
}  // namespace cmapsim
