// What all searches tell of a defect: checks, sweeps of libraries, programs and clusters. Each adds
// the run that shows it to a Finding, and chooses the layout of its files.
//
//   Finding& finding = found["crash: cmap_get"];
//   if (finding.AddRuns(1, plan.steps.size())) finding.detail = "SIGSEGV";     // the smallest run
//   if (const KnownFinding* entry = known.Find(finding.id)) finding.known = entry->reason;
//   finding.path = directory + "/" + FileNameOf(finding.id) + ".yaml";
//   WriteFindingFile(finding.path, FindingHead({{"finding", finding.id}}) + FormatPlan(plan));
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/core/match/glob.h"

namespace cmapsim {
inline namespace search {

struct Finding {
  std::string id = {};      // the same defect has the same id on every machine
  std::string detail = {};  // what the example shows
  std::string known = {};   // why the finding does not count; empty: it counts
  std::string path = {};    // of its plan or its directory; empty: nothing was written
  int64_t runs = 0;         // that showed it
  size_t rank = 0;          // of the example: its size, or its place among the runs

  // Returns whether these runs give the new example: the first one with the lowest rank.
  bool AddRuns(int64_t more, size_t their_rank);
};

struct KnownFinding {
  Glob id;
  std::string reason;
  std::string evidence = {};  // a plan that shows it
};

struct KnownFindings {
  std::vector<KnownFinding> list;

  // Returns the first entry that matches. Null: the finding is not known.
  [[nodiscard]] const KnownFinding* Find(const std::string& id) const;
  // Puts an entry for this very id before all others.
  void AddId(std::string_view id, std::string reason);
};

// Keeps letters, digits, dots and underscores. Each run of other characters becomes one "-".
[[nodiscard]] std::string FileNameOf(std::string_view text);

// Gives each text of a search a name of its own: that of FileNameOf, and a hash of the text if
// letters are lost, or if another text has this name.
class FileNames {
 public:
  [[nodiscard]] std::string Of(const std::string& text);

 private:
  std::map<std::string, std::string> texts_;  // by name
};

// Makes a comment of each line, for the head of a plan.
[[nodiscard]] std::string Commented(std::string_view text);
// Returns one comment "# label: text" for each fact that has a text, even of several lines.
using FindingFacts = std::vector<std::pair<std::string_view, std::string>>;
[[nodiscard]] std::string FindingHead(const FindingFacts& facts);

// Leaves out lines in the middle of a text of more than `most` bytes, and says which.
[[nodiscard]] std::string WithoutMiddle(std::string_view text, size_t most);

// Makes the file's directory, and writes the file completely or not at all.
[[nodiscard]] ErrorOr<void> WriteFindingFile(const std::string& path, std::string_view text);

}  // namespace search
}  // namespace cmapsim
