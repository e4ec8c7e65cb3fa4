// The results of the failure table, which tries one failure in each row on the user's cluster,
// as they are printed, recorded and compared.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {

// The verdict of a row, from the best to the worst.
enum class Severity : uint8_t { kOk, kUnstable, kDegraded, kDown, kNotJudged, kFinding };
inline constexpr std::array<std::string_view, 5> kVerdictsOfRows = {"ok", "unstable", "degraded",
                                                                    "down", "not judged"};

// Puts the node's name into a row's kind: "alpha dies" from "{} dies". Other kinds stay the same.
[[nodiscard]] inline std::string NameOfFailure(std::string kind, const std::string& node) {
  const size_t at = kind.find("{}");
  return at == kind.npos || node.empty() ? kind : kind.replace(at, 2, node);
}

// The result of one row: its failure, how the cluster reacted, the outage and the verdict.
struct FailureRow {
  std::string kind = {};
  std::string node = {};    // that fails, if it is one
  std::string course = {};  // what happened
  std::string outage = {};  // of all its runs: "none", "0.5 to 9.1 s", "lasts"
  Severity severity = Severity::kOk;
  std::vector<std::string> clauses = {};  // of its findings
  int64_t longest_outage_ms = 0;
  bool outage_lasts = false;
  bool has_fencing = false;                // a node is fenced or reset
  std::vector<std::string> cleanups = {};  // the resources that need one
  std::vector<std::string> unfenced = {};  // the nodes that pacemaker still has to fence
  bool is_advisory = false;                // its verdict warns, and does not count for --strict
  // Only in a table.
  int64_t number = 0;         // 0: the row without a failure
  std::string other_id = {};  // its id, unless that is its name
  int64_t duration_ms = 0;    // of a failure that lasts a set time, unless its name has that
  int64_t runs = 1;
  int64_t worst_runs = 1;    // those with its severity
  int64_t short_runs = 0;    // those in which a fenced node does not return
  bool is_allowed = false;   // to be down, degraded or unstable
  bool needs_guess = false;  // each of its findings needs the guessed watchdog of Proxmox HA
  // No change of the files is shown to end its findings, so they count only with --strict.
  bool needs_strict = false;
  std::vector<std::string> remedies = {};  // ids
  std::string advice = {};  // whether to act, and the commands that recover the cluster
  // Of its worst run.
  std::vector<std::string> remarks = {};
  std::string path = {};
  std::string plan = {};
  std::string replay = {};
  std::vector<std::string> trace = {};

  [[nodiscard]] std::string failure() const { return NameOfFailure(kind, node); }
  // What results, comparisons and files call the row. It stays if the name is reworded.
  [[nodiscard]] std::string id() const { return other_id.empty() ? failure() : other_id; }
  // As it is printed: "alpha hangs (180 s)".
  [[nodiscard]] std::string title() const {
    return failure() +
           (duration_ms == 0 ? "" : " (" + std::to_string((duration_ms + 500) / 1000) + " s)");
  }
  // One of kVerdictsOfRows, or the clauses of its findings.
  [[nodiscard]] std::string verdict() const {
    if (severity != Severity::kFinding)
      return std::string(kVerdictsOfRows.at(static_cast<size_t>(severity)));
    std::string words;
    for (const std::string& clause : clauses) AddListed(words, clause, " ");
    return words;
  }
  // Whether it is down, degraded or unstable.
  [[nodiscard]] bool warns() const {
    return severity > Severity::kOk && severity <= Severity::kDown;
  }
  [[nodiscard]] bool fails_if_strict() const { return warns() && !is_allowed && !is_advisory; }
  // Whether it has a finding that gives status 1 even without --strict.
  [[nodiscard]] bool always_fails() const {
    return severity == Severity::kFinding && !needs_guess && !needs_strict;
  }
  // "down, 4 of 10"
  [[nodiscard]] std::string CountedVerdict() const {
    const std::string count = ", " + std::to_string(worst_runs) + " of " + std::to_string(runs);
    return verdict() + (needs_guess ? " with HA" : "") + (runs > 1 ? count : "") +
           (is_allowed ? ", allowed" : "");
  }
};

// A proposed change of the user's files, the cause that it removes, and the result of trying it.
struct Remedy {
  std::string id;
  std::string cause = {};  // with its place in the user's files
  // The change: commands of either tool, and what to write into other files.
  std::vector<std::string> pcs = {};
  std::vector<std::string> crm = {};
  std::vector<std::string> lines = {};
  int64_t runs = 0;  // with the change; 0: it is not tried
  int64_t failing_runs = 0;
  std::string outcome = {};  // what these runs show, and what the change costs
  // The resources or constraints, if it is about single ones.
  std::vector<std::string> subjects = {};

  [[nodiscard]] bool helps() const { return runs > 0 && failing_runs == 0; }
};

// How long a fault can last, or how large it can be, without fencing.
struct Margin {
  std::string what;
  int64_t safe_ms = 0;    // the largest value that was tried without fencing; 0: none
  int64_t fenced_ms = 0;  // the smallest with fencing; 0: none
};

struct FailureTable {
  std::vector<FailureRow> rows = {};
  std::vector<Remedy> remedies = {};
  std::vector<Margin> margins = {};
  std::vector<std::string> notes = {};  // what was replaced, and what the times assume
  bool is_strict = false;
  bool lacks_cib = false;
  std::string cluster = {};              // its name
  std::vector<std::string> spares = {};  // lines on what it has left to spare
};

}  // namespace cluster
}  // namespace cmapsim
