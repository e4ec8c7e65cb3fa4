// Writes and reads result files, the JSON in which each search saves its records.
//
//   std::string text = FormatJson(RecordsOf(check, read));
//   auto file = ReadResults(text, "OLD.json");        // the error names the place
//
// Checks, clusters and programs each have a header with the keys of their records (*_fields.h),
// which serves the writer, the reader and the schemas of docs/schemas.
// A file is a list, so that users can join several. Two files of one seed
// differ only in "wall", and in "plans" if the time for shrinking was up.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/report/recorded_target.h"
#include "conformance/programs/report/recorded_search.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace compare {

// The records of one file: checks and searches of clusters (`targets`), sweeps and fuzzing.
struct ResultFile {
  std::string path;
  std::vector<RecordedTarget> targets = {};
  std::vector<RecordedSearch> searches = {};
};

// Returns the record of each target of a check. `read` reads the plans of findings from files.
[[nodiscard]] std::vector<RecordedTarget> RecordsOf(const CheckResults& check,
                                                    const ReadTextFn& read = {});

// Returns the text of a result file with these records.
[[nodiscard]] std::string FormatJson(const std::vector<RecordedTarget>& targets,
                                     const std::vector<RecordedSearch>& searches = {});
[[nodiscard]] std::string FormatJunit(const ResultFile& records);
[[nodiscard]] nlohmann::ordered_json JsonOfSearch(const RecordedSearch& search);

// Which records ReadResults accepts. kOnlyTargets excludes those of sweeps and fuzzing.
enum class ResultKinds : uint8_t { kAll, kOnlyTargets };
// Parses the text of a result file. The error names the file, and the line that is not valid JSON
// or the field that is missing or has the wrong type.
[[nodiscard]] ErrorOr<ResultFile> ReadResults(std::string_view bytes, const std::string& path,
                                              ResultKinds kinds = ResultKinds::kAll);

}  // namespace compare
}  // namespace cmapsim
