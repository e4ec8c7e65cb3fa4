// Compares two baselines and gives a short text.
//
//   auto comparison = CompareBaselines("/tmp/before", "/tmp/after");   // or an error
//   std::cout << comparison->text;
//   return comparison->equal ? 0 : 1;
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

struct BaselineComparison {
  bool equal = true;
  // For each file that differs: the numbers of gone and new lines, and the first of them. The last
  // line has the totals.
  std::string text;
};

// Compares two folders of text files. Ignores the order of lines. Fails if a folder is missing or
// empty.
[[nodiscard]] ErrorOr<BaselineComparison> CompareBaselines(const std::string& before,
                                                           const std::string& after);

}  // namespace tools
}  // namespace cmapsim
