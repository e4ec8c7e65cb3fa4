// Finds situations by their sentences. Expectations named them so before situations had ids, and
// such files are still read.
//
//   SituationsOf("cmap_set.returns", "cmap_set, a finalized handle")
//       // {handle.finalized(cmap_set)}
//   SituationsOf("cmap_dispatch.one", "sevral tasks")                  // {}
//
// When a sentence changes, its earlier words go into the table of the .cc file.
#pragma once

#include <string_view>
#include <vector>

#include "conformance/spec/situations.h"

namespace cmapsim {
inline namespace spec {

// Returns the clause's situations that have this sentence, if any. The clause is needed because
// several plans have one sentence. If two plans of the clause have it, both are returned.
[[nodiscard]] std::vector<Situation> SituationsOf(std::string_view clause,
                                                  std::string_view sentence);

}  // namespace spec
}  // namespace cmapsim
