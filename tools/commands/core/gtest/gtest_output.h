// Writes the XML or JSON file of GoogleTest in its place, because GoogleTest ignores a write that
// fails, and aborts if it cannot open the file.
//
//   const GtestOutput output(arguments);   // before InitGoogleTest, which gets these arguments
//   RUN_ALL_TESTS();
//   if (auto written = output.Write(); !written) ...
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/core/machine/memory_file.h"

namespace cmapsim {
inline namespace tools {

class GtestOutput {
 public:
  // If the arguments or GoogleTest's variables ask for a file, this adds an argument that makes
  // GoogleTest write into memory instead.
  explicit GtestOutput(std::vector<std::string>& arguments);

  // Copies what GoogleTest has written to the file that was asked for. The error also says if that
  // has a format which GoogleTest does not know.
  [[nodiscard]] ErrorOr<void> Write() const;

 private:
  MemoryFile memory_{"cmapsim-results"};
  std::string format_;  // empty: no file is asked for
  std::string place_;   // a file, a directory with a slash at its end, or empty
};

}  // namespace tools
}  // namespace cmapsim
