// Keeps the searches of different plans from replacing each other's findings.
//
//   const PlanDirectory directory("cmapsim-findings/client", FormatPlan(plan));
//   directory.path()       // that, or cmapsim-findings/client-5d41402a if another plan has it
//   directory.Claim();     // once the findings are written
//
// The usual name is promised to users' scripts, so the first plan keeps it.
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

class PlanDirectory {
 public:
  // `plans`: the text of what is searched. Empty: the user has given no plan.
  PlanDirectory(const std::string& usual, const std::string& plans);

  [[nodiscard]] const std::string& path() const { return path_; }
  // Notes whose findings the directory has. Without any, it is free for another plan.
  [[nodiscard]] ErrorOr<void> Claim() const;

 private:
  std::string owner_;  // a hash of the plans; empty: there are none
  std::string path_;
};

}  // namespace tools
}  // namespace cmapsim
