// Keeps different searches from replacing each other's findings.
//
//   const PlanDirectory directory("cmapsim-findings/client", OwnerOfSearch(options));
//   directory.path()       // that, or cmapsim-findings/client-5d41402a if another search has it
//
// The usual name is promised to users' scripts, so the first search keeps it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

// Identifies a search by a hash of the command, of the options that decide what it finds, and of
// `more`. A plan counts by its content, so the caller has it in `more` or in the directory's name.
// Other files count by their paths: after a fix it is the same search.
[[nodiscard]] std::string OwnerOfSearch(const SearchOptions& options, const std::string& more = {},
                                        std::vector<std::string_view> left_out = {});

// Chooses the directory for a search's findings: `usual`, or with a suffix if that has the findings
// of another search. `owner` identifies the search (OwnerOfSearch).
class PlanDirectory {
 public:
  PlanDirectory(const std::string& usual, const std::string& owner);
  // Notes whose findings the directory has. Without any, it is free for another search.
  ~PlanDirectory();
  PlanDirectory(const PlanDirectory&) = delete;
  PlanDirectory& operator=(const PlanDirectory&) = delete;

  // The directory that this owner gets if another search has `usual`.
  [[nodiscard]] static std::string WithSuffix(const std::string& usual, const std::string& owner);
  [[nodiscard]] static std::string OwnerOf(const std::string& directory);
  [[nodiscard]] const std::string& path() const { return path_; }
  // Notes the owner at once, for a search that writes files while its other shards begin.
  void Claim() const;

 private:
  std::string owner_;
  std::string path_;
  bool had_findings_ = false;
};

}  // namespace tools
}  // namespace cmapsim
