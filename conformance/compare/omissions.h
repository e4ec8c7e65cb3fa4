// Finds what an old search tried and a new one has left out. A finding that the new search lacks is
// fixed only if that search could have found it.
//
//   OmissionByOptions(old.identity, now.identity, SearchSubject::kProgram)
//   // "it uses --faults=host.*"
#pragma once

#include <cstdint>
#include <string>

#include "conformance/report/identity.h"

namespace cmapsim {
inline namespace compare {

enum class SearchSubject : uint8_t { kProgram, kCluster };

// Says which option or argument of the new search may have left out runs of the old one. Empty:
// none has. Options that only name the tested build do not count.
[[nodiscard]] std::string OmissionByOptions(const Identity& before, const Identity& after,
                                            SearchSubject subject);

// Says which plan or file of expectations of the old search the new one has not read with the same
// content. Empty: it has read all.
[[nodiscard]] std::string OmissionByInputs(const Identity& before, const Identity& after);

}  // namespace compare
}  // namespace cmapsim
