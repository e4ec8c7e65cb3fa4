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

PlanDirectory::PlanDirectory(const std::string& usual, const std::string& owner)
    : owner_(owner), path_(usual + "-" + Sha256Hex(owner).substr(0, 8)) {
  if (HasFindings(usual) ? OwnerOf(usual) == owner : !HasFindings(path_)) path_ = usual;
}

std::string PlanDirectory::OwnerOf(const std::string& directory) {
  return ReadFile(directory + "/" + kOwnerFile).value_or("");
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
