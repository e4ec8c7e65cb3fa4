#include "tools/commands/search/plan_directory.h"

#include <algorithm>
#include <filesystem>

#include "conformance/fixed/read_file.h"
#include "conformance/search/findings/finding.h"
#include "sim/core/sha256.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr char kOwnerFile[] = ".plan-sha256";

bool HasFindings(const std::string& directory) {
  std::error_code error;
  return std::any_of(std::filesystem::directory_iterator(directory, error), {},
                     [](const auto& entry) { return entry.path().filename() != kOwnerFile; });
}

}  // namespace

PlanDirectory::PlanDirectory(const std::string& usual, const std::string& plans)
    : owner_(plans.empty() ? "" : Sha256Hex(plans) + "\n"),
      path_(usual + "-" + Sha256Hex(plans).substr(0, 8)) {
  const bool is_own = ReadFile(usual + "/" + kOwnerFile).value_or("") == owner_;
  if (HasFindings(usual) ? is_own : !HasFindings(path_)) path_ = usual;
}

ErrorOr<void> PlanDirectory::Claim() const {
  const std::string file = path_ + "/" + kOwnerFile;
  if (!owner_.empty() && HasFindings(path_)) return WriteFindingFile(file, owner_);
  std::error_code error;
  std::filesystem::remove(file, error);
  return {};
}

}  // namespace tools
}  // namespace cmapsim
