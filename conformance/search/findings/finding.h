// The record of a defect, and the files that describe it. All searches share it: checks, and sweeps
// of libraries, programs and clusters. Each adds its own example run, and lays out its own files.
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
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/spec/expectations.h"
#include "sim/core/error_or.h"
#include "sim/core/match/glob.h"

namespace cmapsim {
inline namespace search {

// One defect that a search has found, in one run or in many.
struct Finding {
  std::string id = {};      // the same defect has the same id on every machine
  std::string detail = {};  // what the example shows
  std::string known = {};   // why the finding does not count; empty: it counts
  std::string path = {};    // of its plan or its directory; empty: nothing was written
  int64_t runs = 0;         // that showed it
  size_t rank = 0;          // of the example: its size, or its place among the runs

  // Counts `more` runs. Returns whether the caller must make them the finding's example, which it
  // must if they are the first runs or have a lower rank than the present example.
  bool AddRuns(int64_t more, size_t their_rank);
};

// An entry that says why findings with a matching id do not count.
struct KnownFinding {
  Glob id;
  std::string reason;
  std::string evidence = {};                  // a plan that shows it
  std::optional<CallingLibrary> caller = {};  // whose call the fault must hit; nothing: any
};

// A program's finding that is accepted only in the function that made the affected call.
struct KnownInFunction {
  std::string id;
  std::string calling_function;
  std::string reason;
};

struct KnownFindings {
  std::vector<KnownFinding> list;
  std::vector<KnownInFunction> in_functions = {};  // Find does not search these

  // Returns the first entry that matches. Null: the finding is not known.
  [[nodiscard]] const KnownFinding* Find(const std::string& id,
                                         CallingLibrary caller = CallingLibrary::kLibqb) const;
  // Puts an entry for this very id before all others. Empty `calling_function`: in any function.
  void AddId(std::string_view id, std::string reason, std::string calling_function = {});
};

// Makes a file name of the text. Keeps letters, digits, dots and underscores, and turns each run of
// other characters into one "-".
[[nodiscard]] std::string FileNameOf(std::string_view text);

// Gives each text a file name that no other text of the search has. It is that of FileNameOf, with
// a hash of the text appended if the text is too long or not ASCII, or if the name is taken.
class FileNames {
 public:
  [[nodiscard]] std::string Of(const std::string& text);

 private:
  std::map<std::string, std::string> texts_;  // by name
};

// Turns each line into a "#" comment, for the head of a plan's file.
[[nodiscard]] std::string AsYamlComment(std::string_view text);
// Pairs of a label and a text that describe a finding.
using FindingFacts = std::vector<std::pair<std::string_view, std::string>>;
// Returns a comment line "# label: text" for each fact that has a text. Line breaks become spaces.
[[nodiscard]] std::string FindingHead(const FindingFacts& facts);

// Leaves out lines in the middle of a text of more than `most` bytes, and says which.
[[nodiscard]] std::string WithoutMiddle(std::string_view text, size_t most);

// Makes the file's directory, and writes the file completely or not at all.
[[nodiscard]] ErrorOr<void> WriteFindingFile(const std::string& path, std::string_view text);

}  // namespace search
}  // namespace cmapsim
