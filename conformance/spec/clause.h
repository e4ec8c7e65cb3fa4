// The clause register: every promise of the manual pages as one clause, restated in our own words.
//
//   const ClauseRegister& r = ClauseRegister::Get();
//   const Clause* c = r.Find("cmap_dispatch.one");
//   for (const Clause* c : r.Match("cmap_dispatch.*")) ...
//
// Ids are "<page>.<topic>". Lists of a page have longer ids, such as
// "cmap_dispatch.errors.CS_ERR_TRY_AGAIN". Clauses of the header have "cmap.h.<topic>". The
// register is the files clauses/*.yaml, compiled in.
//
// Sources name a clause by its constant in the generated conformance/spec/clause_ids.h, so that the
// compiler finds a wrong id. The constant is the id with underscores for its dots, and
// `git grep cmap_dispatch.one` finds both "cmap_dispatch.one" and id::cmap_dispatch_one. An id
// with a word of its row, such as $type below, has no constant.
//
// Properties or the plans of the error codes exercise most clauses. Each other clause has one of
// three fields, which says how it gets its verdict:
//   judged_as: [cmap_set.stores]     # it has the same promise as these clauses together
//   offered: cmap_set                # it promises that this function exists
//   not_judged: 'Advice to programs' # why no run can show whether it is kept
//
// `fails_in`, of a clause or of its file, says which plans a selection of the clause must run:
//   fails_in: [fd_get, poll]         # those with such a step, or with one of the same page
//   fails_in: own cases              # none: only the cases that are written for it judge it
//   fails_in: any plan               # the default
//
// A clause without `level` has the level of its file, or else "must". `sentences.py PAGE` prints
// the hashes. An entry with rows stands for one clause a row, with the fields of both:
//   - id: cmap_get.shortcuts.$type   # $page is the page's name, and rows define other words
//     each:
//       - {$type: int8, sha256: ...}
//   - shared: errors                 # the rows are this list of clauses/shared.yaml
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/spec/embedded.h"
#include "sim/core/error_or.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace spec {

// How firmly the manual page promises a clause.
enum class ClauseLevel {
  kMust,          // the page promises it
  kShould,        // the page recommends it, or promises it vaguely
  kUndocumented,  // no page says anything; what corosync does is recorded as an expectation
};
[[nodiscard]] std::string_view ClauseLevelName(ClauseLevel level);

// One promise about libcmap, with its place in the manual pages.
struct Clause {
  std::string id;
  std::string page;   // "cmap_dispatch(3)"; "corosync/cmap.h"; empty for undocumented
  std::string place;  // section and where in it: "DESCRIPTION, CS_DISPATCH_ONE"
  std::string
      sentence;  // its first and last words, to find it: "Dispatch at least ... is dispatched."
  std::string sha256;  // of the normalised sentence (sentences.py); empty for undocumented
  ClauseLevel level = ClauseLevel::kMust;
  std::string text;                    // in our own words
  std::vector<std::string> judged_as;  // clauses that are exercised themselves
  std::string offered;                 // a function
  std::string not_judged;              // the reason
  // Only a plan with a step of one of these pages can break it. Nothing: any plan can.
  std::optional<std::vector<Page>> fails_in;
};

// The list of all clauses.
class ClauseRegister {
 public:
  [[nodiscard]] static const ClauseRegister& Get();
  [[nodiscard]] const Clause* Find(std::string_view id) const;
  // Returns the clauses whose id matches the glob, in the register's order. Returns none if the
  // glob is invalid.
  [[nodiscard]] std::vector<const Clause*> Match(std::string_view glob) const;
  // The same for a ClausePattern.
  [[nodiscard]] std::vector<const Clause*> Select(std::string_view pattern) const;
  [[nodiscard]] const std::vector<Clause>& clauses() const { return clauses_; }

  // Reads a map from the names of files to their trees. The error says what is wrong with them.
  [[nodiscard]] static ErrorOr<ClauseRegister> Load(const YamlNode& files);

 private:
  ClauseRegister() = default;
  std::vector<Clause> clauses_;
};

// Returns the missing function that the clause is about: "cmap_set" for "cmap_set.returns", and
// "cmap_set_int8" for "cmap_set.shortcuts.int8" and "cmap.h.cmap_set_int8.declared". Empty: the
// clause is about none of them.
[[nodiscard]] std::string_view LackingFunction(const std::vector<std::string>& missing,
                                               std::string_view clause);
// Tells whether a case that was judged by `clause` must have called `function`.
[[nodiscard]] bool ShowsCallOf(std::string_view function, std::string_view clause);

}  // namespace spec
}  // namespace cmapsim
