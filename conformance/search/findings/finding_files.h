// Names and writes the files of findings, for all searches: of plans, programs and clusters.
//
//   const std::string path = folder + "/" + FileNameOf("crash: cmap_get") + ".yaml";
//   WriteFindingFile(path, FindingHead({{"finding", "crash: cmap_get"}}) + FormatPlan(plan));
//
// The folder of a check also has an index, which lists the findings, their files and the command.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim::inline search {

// Keeps letters, digits, dots and underscores. Each run of other characters becomes one "-".
[[nodiscard]] std::string FileNameOf(std::string_view text);

// Makes a comment of each line, for the head of a plan.
[[nodiscard]] std::string Commented(std::string_view text);
// Returns one comment "# label: text" for each fact, even if its text has several lines.
using FindingFacts = std::vector<std::pair<std::string_view, std::string>>;
[[nodiscard]] std::string FindingHead(const FindingFacts& facts);

// Makes the file's folder, and writes the file completely or not at all. Returns `path`.
[[nodiscard]] ErrorOr<std::string> WriteFindingFile(const std::string& path, std::string_view text);

// "cmapsim-findings/641b48ef71de-seed-1". The name has the library's hash and the seed, so that
// checks of other builds keep their findings.
[[nodiscard]] std::string FindingFolderOf(const std::string& folder,
                                          const std::string& library_sha256, uint64_t seed);

// Removes the plans, traces and programs of an earlier check, and its index. Removes nothing from a
// folder without an index, because no check made that folder.
[[nodiscard]] ErrorOr<void> ClearFindings(const std::string& folder);

// `head`: what was checked; `lines`: one for each finding. Without a finding nothing is written.
[[nodiscard]] ErrorOr<void> WriteFindingIndex(const std::string& folder, const std::string& head,
                                              const std::vector<std::string>& lines);

}  // namespace cmapsim::search
