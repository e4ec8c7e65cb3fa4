// Keeps the searches of different plans from replacing each other's findings.
//
//   const PlanDirectory directory("cmapsim-findings/client", Sha256Hex(FormatPlan(plan)));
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
  // `owner`: a hash of what is searched. Empty: the user has given no plan.
  PlanDirectory(const std::string& usual, const std::string& owner);

  [[nodiscard]] static std::string OwnerOf(const std::string& directory);
  [[nodiscard]] const std::string& path() const { return path_; }
  // Notes whose findings the directory has. Without any, it is free for another plan.
  [[nodiscard]] ErrorOr<void> Claim() const;

 private:
  std::string owner_;
  std::string path_;
};

}  // namespace tools
}  // namespace cmapsim
