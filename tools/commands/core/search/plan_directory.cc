#include "tools/commands/core/search/plan_directory.h"

#include <filesystem>

#include "conformance/search/findings/finding.h"
#include "sim/core/files/read_file.h"
#include "sim/core/lists.h"
#include "sim/core/sha256.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

constexpr char kOwnerFile[] = ".search-sha256";

bool HasFindings(const std::string& directory) {
  std::error_code error;
  for (fs::recursive_directory_iterator at(directory, error), end; !error && at != end;
       at.increment(error)) {
    if (std::error_code none;
        !at->is_directory(none) && !at->path().filename().string().starts_with(kOwnerFile))
      return true;
  }
  return false;
}

}  // namespace

std::string OwnerOfSearch(const SearchOptions& options, const std::string& more,
                          std::vector<std::string_view> left_out) {
  left_out.insert(left_out.end(),
                  {"", "--plan", "--shard", "--for", "--again", "--baseline", "--corpus",
                   "--snapshot", "--each-failure", "--strict", "--margins"});
  std::string text = options.line->name();
  for (const GivenOption& option : options.line->Given()) {
    if (IsListed(option.name, left_out)) continue;
    const bool is_path = option.kind == OptionType::kPath;
    text +=
        '\0' + option.name + "=" +
        (is_path ? (fs::absolute(option.value) / "").lexically_normal().string() : option.value);
  }
  return Sha256Hex(text + '\0' + more);
}

PlanDirectory::PlanDirectory(const std::string& usual, const std::string& owner)
    : owner_(owner), path_(WithSuffix(usual, owner)) {
  if (HasFindings(usual) ? OwnerOf(usual) == owner : !HasFindings(path_)) path_ = usual;
  had_findings_ = HasFindings(path_);
}

PlanDirectory::~PlanDirectory() {
  if (std::error_code error; HasFindings(path_)) {
    Claim();
  } else if (had_findings_) {  // or else another shard may have claimed it just now
    fs::remove(path_ + "/" + kOwnerFile, error);
  }
}

std::string PlanDirectory::WithSuffix(const std::string& usual, const std::string& owner) {
  return usual + "-" + Sha256Hex(owner).substr(0, 8);
}

std::string PlanDirectory::OwnerOf(const std::string& directory) {
  return ReadFile(directory + "/" + kOwnerFile).value_or("");
}

// StatusAfterOutput reports a failure.
void PlanDirectory::Claim() const {
  if (OwnerOf(path_) != owner_)
    static_cast<void>(WriteFindingFile(path_ + "/" + kOwnerFile, owner_));
}

}  // namespace tools
}  // namespace cmapsim
