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

// The clause is needed because several plans have one sentence. Two plans of one clause may have it
// too: then both are returned. Empty: no situation has this sentence.
[[nodiscard]] std::vector<Situation> SituationsOf(std::string_view clause,
                                                  std::string_view sentence);

}  // namespace spec
}  // namespace cmapsim
