// Written cases are the same in every check. Their plans come with cmapsim, and are not generated.
//
//   const WrittenCase soname = {.clause = "undocumented.abi.soname", .property = "abi"};
//   return is_driver ? soname.Skipped("no library is loaded") : soname.Saw("libcmap.so.4");
//
// Each case gives one result for one clause: what was seen, or why nothing was seen.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/fixed_cases/dispatch_matrix.h"
#include "conformance/generate/rehearsal.h"
#include "conformance/judge/judge.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fixed_cases {

// The note in reports about cases that were left out, written or generated.
inline constexpr char kLeftOut[] = "omitted after too many crashes, hangs or daemon restarts";

// The same about the plans beyond WrittenCaseOptions::share.
inline constexpr char kNotAsked[] = "omitted because of --cases";

// The result of one written case for one clause.
struct WrittenCase {
  std::string clause = {};
  std::string property = {};  // "errors/cmap_set/CS_ERR_TRY_AGAIN"
  std::string plan = {};      // its path; empty: there is none
  // Nothing: the case was not reached or skipped, and `detail` says why.
  std::optional<Observation> seen = {};
  bool skipped = false;
  std::string unprepared = {};  // Target::unprepared, if that is why it was skipped
  // The target keeps the promise, but behaves differently from corosync 3.1.
  bool unlike_corosync = false;
  // The target behaves differently from corosync 3.1, but programs still work; this says why. It
  // counts as a known departure of every target.
  std::string tolerated = {};
  int64_t cases = 1;        // the number of cases behind this result
  std::string detail = {};  // the explanation, even for a pass
  // The cell of the errno matrix that shows a finding. No file has its plan yet.
  std::optional<DispatchCell> cell = {};

  // These return the case with its result. `outcome`: what was seen, in a few words.
  [[nodiscard]] WrittenCase Saw(std::string outcome, std::string why = {}, Situation situation = {},
                                Conformity conformity = Conformity::kConforms) const;
  [[nodiscard]] WrittenCase SawUnlikeCorosync(std::string outcome, std::string why,
                                              Situation situation = {}) const;
  [[nodiscard]] WrittenCase SawNothing(std::string why) const;
  [[nodiscard]] WrittenCase Skipped(std::string why) const;
  [[nodiscard]] WrittenCase Unprepared(std::string why) const;
};

// What a simulated target does in one of the written plans, at the API level. With it, users
// compare two builds line by line.
struct PlanTrace {
  std::string plan;
  std::string digest;              // SHA-256 of the whole trace, in hexadecimal
  std::vector<std::string> lines;  // the first kMostTraceLines of it
};
inline constexpr size_t kMostTraceLines = 200;

// Everything that the written cases of one target have produced.
struct WrittenCases {
  std::vector<WrittenCase> cases;
  std::vector<std::string> tables;  // for people; shown for every verdict
  std::vector<PlanTrace> traces;    // of a simulated target, if every clause was asked for
  std::vector<DispatchCell> dispatch_cells = {};  // of the errno matrix, if it was run
};

// The property of what the judge finds in a written plan: "plans/scenarios/whole".
[[nodiscard]] std::string PropertyOfPlan(const std::string& path);

// Chooses this share of all names, and always the same ones.
[[nodiscard]] bool IsInShare(const std::string& name, double share);

// The names of the plans that were run, and of those beyond WrittenCaseOptions::share.
struct WrittenPlanCounts {
  std::set<std::string> run;
  std::set<std::string> not_asked;
};

// Which written cases to run, and how.
struct WrittenCaseOptions {
  std::string clause_glob = "*";
  // The property of one case, or its beginning up to a slash: "errors/cmap_set". Empty: all.
  std::string group = {};
  bool live = false;
  // Further targets of the same kind, to run cases on at the same time.
  std::vector<Target*> others = {};
  std::vector<std::string> lacks = {};  // the functions that the library is known to lack
  WaitLimits waits = {};
  // Judges a run, and returns its departures, also the known ones. Empty: nobody does.
  std::function<std::vector<Observation>(const Plan&, std::string_view trace, const LostDaemons&)>
      findings = {};
  double share = 1;                     // of the plans; their names decide which
  WrittenPlanCounts* counts = nullptr;  // null: nobody counts

  // Tells whether the plan with this name is in the share, and counts it.
  [[nodiscard]] bool AdmitIfInShare(const std::string& name) const;
  // Tells whether the cases of this property belong to the group.
  [[nodiscard]] bool SelectsProperty(const std::string& property) const;
  // Tells whether the judge is to see the run of this written plan.
  [[nodiscard]] bool JudgesPlan(const std::string& path) const;
  // Adds a case for each way in which the run of a written plan breaks a clause.
  void AddFindings(const std::string& path, Plan plan, Transport ran_over, std::string_view trace,
                   std::vector<WrittenCase>& cases, const LostDaemons& lost = {}) const;
};

// Runs the written cases on a target. An error means that the target could not be run.
using WrittenCasesFn =
    std::function<ErrorOr<WrittenCases>(Target& target, const WrittenCaseOptions& options)>;

}  // namespace fixed_cases
}  // namespace cmapsim
