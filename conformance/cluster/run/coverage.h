// Brings the counters of a daemon that is built with --coverage to its .gcda files.
//
//   CoverageOfRun coverage;                  // the daemons write below coverage.directory()
//   coverage.Save();
//
// The daemons do not write to the build themselves. They would read what earlier runs have left
// there, and so the same plan would not give the same trace.
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

// A temporary directory for the counters of one run, from which Save merges them into the build's.
class CoverageOfRun {
 public:
  CoverageOfRun();
  ~CoverageOfRun();
  CoverageOfRun(const CoverageOfRun&) = delete;
  CoverageOfRun& operator=(const CoverageOfRun&) = delete;

  // The directory for GCOV_PREFIX. Empty: it could not be created.
  [[nodiscard]] const std::string& directory() const { return directory_; }
  // Adds each file to the one that the compiler has named, below the caller's GCOV_PREFIX.
  [[nodiscard]] ErrorOr<void> Save() const;

 private:
  std::string directory_;
};

}  // namespace cluster
}  // namespace cmapsim
