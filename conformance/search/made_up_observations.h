// Observations and expectations for the tests of this directory.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/spec/expectations.h"

namespace cmapsim {
inline namespace search {

// Makes an observation of step 0 with these fields.
inline Observation Seen(std::string_view clause, Conformity conformity, std::string outcome,
                        Situation situation = {}) {
  return {clause, std::move(situation), std::move(outcome), conformity, /*step=*/0, /*detail=*/{}};
}

// Makes an expectation that accepts these outcomes of the clause.
inline Expectation Accepting(std::string_view clause, std::vector<std::string> outcomes,
                             Situation situation = {}) {
  return {.clause = std::string(clause),
          .situation = std::move(situation),
          .accept = std::move(outcomes),
          .versions = {},
          .reason = "it is so",
          .evidence = "evidence.yaml",
          .shows = {}};
}

}  // namespace search
}  // namespace cmapsim
