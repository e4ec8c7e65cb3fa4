#include "conformance/cluster/clauses.h"

#include <algorithm>

#include "sim/core/match/glob.h"
#include "sim/core/words.h"

namespace cmapsim::inline cluster {

bool MatchesId(const std::string& glob, std::string_view id) {
  const Glob checked = Glob::Checked(glob);
  return checked.Matches(id) || checked.Matches(ClauseOfId(id));
}

ErrorOr<void> CheckClauseGlob(const std::string& glob) {
  if (const auto parsed = Glob::Parse(glob); !parsed) return Error(parsed.error());
  const std::string clause(ClauseOfId(glob));
  const auto matches = [&](std::string_view known) { return MatchesId(clause, known); };
  if (std::ranges::any_of(kClusterClauses, matches)) return {};
  return Error("unknown clause " + Quoted(clause) + "; " + Suggestion(clause, kClusterClauses));
}

}  // namespace cmapsim::inline cluster
