// Writes the text of `cmapsim explain CLAUSE|SITUATION`. For a clause: its text and its place, its
// tests, the plans that show it, and known departures.
//
//   std::string text = ExplainClause(clause, AllProperties());
//   std::string situation = ExplainSituation(SituationId::kOnlyDeletedTrackers);
//   std::string list = ListClauses("cmap_get.shortcuts.*");   // "cmap_get": all of that page
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/generate/suite.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/expectations.h"
#include "sim/core/match/glob.h"

namespace cmapsim {
inline namespace report {

// Explains a clause, with those of `properties` that exercise it.
[[nodiscard]] std::string ExplainClause(const Clause& clause,
                                        const std::vector<Property>& properties);

// Explains a situation: its sentence, globs of the clauses that can be judged in it, and the
// expectations for it. Without a parameter, the text has the expectations for every parameter.
[[nodiscard]] std::string ExplainSituation(const Situation& situation);

// Lists every situation on its own line: its id, the form of its parameter, and its sentence.
[[nodiscard]] std::string ListSituations(const Glob& glob = Glob::Checked("*"));

// Lists the clauses whose id matches the shell glob or is below `glob`, each with its level and its
// text. Empty: there is none.
[[nodiscard]] std::string ListClauses(std::string_view glob);

// Explains the properties whose names, or names in cmap_test, match the glob. If that is only one,
// its clauses follow.
[[nodiscard]] std::string ListProperties(const Glob& glob);

}  // namespace report
}  // namespace cmapsim
