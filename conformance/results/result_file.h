// Result files: what each search writes as JSON.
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
inline namespace results {

struct ResultFile {
  std::string path;
  std::vector<RecordedTarget> targets = {};
  std::vector<RecordedSearch> searches = {};
};

// As RecordChecks.
[[nodiscard]] std::vector<RecordedTarget> RecordsOf(const CheckResults& check,
                                                    const ReadTextFn& read = {});

[[nodiscard]] std::string FormatJson(const std::vector<RecordedTarget>& targets,
                                     const std::vector<RecordedSearch>& searches = {});
[[nodiscard]] std::string FormatJunit(const ResultFile& records);
[[nodiscard]] nlohmann::ordered_json JsonOfSearch(const RecordedSearch& search);

// Which results a reader accepts. Sweeps and fuzzing of programs are no targets.
enum class ResultKinds : uint8_t { kAll, kOnlyTargets };
// The error names the file. It also names the line that is not valid JSON, or the field that is
// missing or has the wrong type.
[[nodiscard]] ErrorOr<ResultFile> ReadResults(std::string_view text, const std::string& path,
                                              ResultKinds kinds = ResultKinds::kAll);

}  // namespace results
}  // namespace cmapsim
