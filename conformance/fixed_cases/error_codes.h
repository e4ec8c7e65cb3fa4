// The table of error codes. For every function and every code on its page, it has the plans that
// make an unmodified libcmap return the code, or the reason why no plan can.
//
//   for (const FunctionErrorCode& pair : ErrorPairs()) ...   // cmap_set, CS_ERR_TRY_AGAIN
//
// The plans are the files of fixtures/plans/errors, which are compiled in. Their names are like
// "cmap_set.CS_ERR_TRY_AGAIN.yaml". If there are several ways to a code, the name has the way too:
// "cmap_set.CS_ERR_TRY_AGAIN.overload.yaml". The ways "shm" and "socket" work only over that
// transport. The plan's first line explains why the function returns the code. The reasons are in
// error_codes.yaml.
#pragma once

#include <string>
#include <vector>

#include "conformance/spec/clause.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fixed_cases {

// One plan that makes the function return the code.
struct ErrorWitness {
  std::string path;   // "fixtures/plans/errors/cmap_set.CS_ERR_TRY_AGAIN.overload.yaml"
  std::string way;    // "overload"; empty: the usual one
  std::string means;  // why the function returns the code, in a sentence
  Plan plan;
  // Whether a correct kernel and a correct service can do this. False: it tests robustness.
  bool possible = true;

  [[nodiscard]] bool AppliesTo(Transport transport) const;
};

// A function and an error code of its manual page, with the plans that make it return the code.
struct FunctionErrorCode {
  const Clause* clause = nullptr;
  std::string function;  // "cmap_set"
  std::string code;      // "CS_ERR_TRY_AGAIN"
  std::vector<ErrorWitness> witnesses = {};
  std::string reason = {};  // if there are no witnesses: why

  [[nodiscard]] std::string property(const std::string& way = {}) const {
    return "errors/" + function + "/" + code + (way.empty() ? "" : "/" + way);
  }
};

// Returns all pairs of a function and a code, in the order of the clause register.
[[nodiscard]] const std::vector<FunctionErrorCode>& ErrorPairs();

// Tells whether the clause is like "cmap_set.errors.CS_ERR_TRY_AGAIN".
[[nodiscard]] bool IsErrorClause(const Clause* clause);

// Returns reasons and plans that belong to no pair. A test checks that there are none.
[[nodiscard]] std::vector<std::string> IdleErrorEntries();

}  // namespace fixed_cases
}  // namespace cmapsim
