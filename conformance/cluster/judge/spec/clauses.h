// The *clauses* of a cluster: the promises by which its runs are judged. `cmapsim explain` and
// docs/clusters/reference/cluster-plans.md show their texts.
#pragma once

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/spec/clause.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

// When a clause can be judged: always, only while the links are good, or only at the end of a run.
enum class JudgedWhen : uint8_t { kAlways, kOnGoodLinks, kAtEnd };

// One promise, with its id, such as "members.prompt", and its text.
struct ClusterClause {
  std::string_view id;
  JudgedWhen when;
  std::string_view promise;
};
[[nodiscard]] std::span<const ClusterClause> ClusterClauses();

// The clause in a finding's id, without the circumstances: "group.gap" for "group.gap/were-apart".
[[nodiscard]] inline std::string_view ClauseOfId(std::string_view id) {
  return id.substr(0, id.find('/'));
}
// The clause, with the circumstances that the glob selects: "group.gap/were-*".
[[nodiscard]] inline std::string SelectedId(std::string_view clause, std::string_view glob) {
  return std::string(clause).append(glob.substr(ClauseOfId(glob).size()));
}
// The sentences of votequorum(5). They have a register of their own, because no check of CMAP
// judges them.
[[nodiscard]] const ClauseRegister& VotequorumClauses();
// The sentence of votequorum(5) for an id such as "quorum.votes/two_node", or null.
[[nodiscard]] const Clause* SentenceOfId(std::string_view id);
// Whether the glob matches the id, its clause, or the id without the function that a crash has
// after a second slash.
[[nodiscard]] bool MatchesId(const std::string& glob, std::string_view id);
// The clauses whose findings a valid glob can match.
[[nodiscard]] std::vector<ClusterClause> ClausesMatching(const std::string& glob);
// Whether `list`, ids of clauses with commas between them, has the clause. Each id may end with a
// star, as "group.*" does.
[[nodiscard]] bool NamesClause(std::string_view list, std::string_view clause);
// Fails if the glob can match no clause. CheckIdGlob (finding_ids.h) also checks the rest.
[[nodiscard]] ErrorOr<void> CheckClauseGlob(const std::string& glob);
// Decides whether a user's glob selects rows of the failure table or ids of findings. No other
// code inspects its text for that.
[[nodiscard]] ClusterGlob ReadClusterGlob(const std::string& text);

// Makes the text safe as a part of an id. Ids are also used as file names.
[[nodiscard]] inline std::string WordForId(std::string_view text) {
  std::string word(text);
  std::ranges::replace_if(
      word, [](unsigned char c) { return std::isalnum(c) == 0 && c != '_' && c != '.'; }, '-');
  return word;
}

inline constexpr char kOracleId[] = "command.expected/oracle";
// kOracleId plus the oracle's name or number. A plan's only oracle, if unnamed, gets no suffix.
[[nodiscard]] std::string IdOfOracle(const ClusterPlan& plan, size_t index);

// Whether the id is of a daemon's crash or sanitizer report, which counts without being repeated.
[[nodiscard]] inline bool IsIdOfCrash(std::string_view id) {
  return ClauseOfId(id) == "daemon.crash" || ClauseOfId(id) == "daemon.sanitizer";
}

}  // namespace cluster
}  // namespace cmapsim
