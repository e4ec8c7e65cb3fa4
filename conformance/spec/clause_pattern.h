// Selects clauses as GoogleTest's filters select tests.
//
//   ClausePattern::Parse("cmap_get.*:cmap_set.*-*.errors.*")->Matches("cmap_get.value")   // true
//
// A colon separates globs, and those after a minus sign exclude. Inside [] or after a backslash,
// both characters belong to the glob.
#pragma once

#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/core/match/glob.h"

namespace cmapsim {
inline namespace spec {

struct ClausePattern {
  std::vector<Glob> included;
  std::vector<Glob> excluded;

  [[nodiscard]] static ErrorOr<ClausePattern> Parse(std::string_view text);
  // For a text that Parse has accepted. Any other one matches nothing.
  [[nodiscard]] static ClausePattern Checked(std::string_view text) {
    return Parse(text).value_or(ClausePattern());
  }

  [[nodiscard]] bool Matches(std::string_view clause) const;
};

}  // namespace spec
}  // namespace cmapsim
