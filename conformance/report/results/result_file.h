// Reads a result file that `cmapsim check --format=json` wrote.
//
//   auto targets = ReadResults(text, "OLD.json");     // the error names the place
//   for (const RecordedTarget& target : *targets) ...
//
// Files of earlier versions have no situations: `situations` is then empty, and `clauses` has the
// verdicts of clauses alone. Those without a format have no `details` either.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim::inline report {

// Verdicts stand as words, as in the file: "pass", "expected fail".
struct RecordedSituation {
  std::string clause;
  std::string situation;
  std::string verdict;
  std::string compatible;
  int64_t cases = 0;
  int64_t failing = 0;
  std::map<std::string, int64_t> outcomes = {};  // cases by outcome
  std::string known = {};                        // why the outcome was expected
  bool mended = false;
};

struct RecordedClause {
  std::string clause;
  std::string verdict;  // the worst verdict of its properties
  std::string compatible;
  int64_t cases = 0;
  std::string detail = {};                          // the detail of the worst result
  std::string plan = {};                            // the plan of the worst result; empty: none
  std::map<std::string, std::string> seen_in = {};  // by plan: the details that are of this plan
};

struct RecordedTrace {
  std::string plan;
  std::string digest;
  std::vector<std::string> lines;  // the first lines of the trace
};

// A file that the check loaded or ran.
struct RecordedFile {
  std::string role;
  std::string path;
  std::string version;
  std::string sha256;
};

struct RecordedCause {
  std::string clause;
  std::string situation;
  int64_t cases = 0;
  int64_t of = 0;
  std::string detail;
  std::vector<std::string> also;
};

struct RecordedPlan {
  std::string plan;
  std::vector<std::string> clauses;
  std::string text;
  std::string replay;
  std::vector<std::string> trace;
  std::string c_program;
};

// Other data for readers, beside the verdicts.
struct RecordedDetails {
  std::string service;
  std::string transport;
  std::string outcome;
  int64_t status = 0;
  std::string cmapsim;  // the version that checked
  std::string kernel;
  std::string command;
  std::vector<RecordedFile> files;
  std::vector<RecordedCause> causes;
  std::vector<RecordedPlan> plans;
  std::vector<std::string> lacking;  // clauses
};

struct RecordedTarget {
  std::string name;
  std::string library;
  std::string sha256;
  std::string version;
  uint64_t seed = 0;
  int64_t cases = 0;
  std::string trouble = {};  // why the check is not complete; empty: it is
  bool claims_compatibility = true;
  std::vector<RecordedClause> clauses;  // in the file's order
  std::vector<RecordedSituation> situations;
  bool has_situations = false;
  std::vector<RecordedTrace> traces = {};  // of the project's plans; none live
  std::optional<RecordedDetails> details = {};

  // Tells whether these verdicts are a failure of this target.
  [[nodiscard]] bool Fails(std::string_view verdict, std::string_view compatible) const;
};

// Tells whether `sweep` or `fuzz` of a program wrote the text. The other reader refuses it.
[[nodiscard]] bool IsOfPrograms(std::string_view text);
// Checks such a text for what reports need. The error is like that of ReadResults.
[[nodiscard]] ErrorOr<void> CheckProgramResults(std::string_view text,
                                                const std::string& file_name);

// The error names the file. It also names the line that is not valid JSON, or the field that is
// missing or has the wrong type.
[[nodiscard]] ErrorOr<std::vector<RecordedTarget>> ReadResults(std::string_view text,
                                                               const std::string& file_name);

}  // namespace cmapsim::report
