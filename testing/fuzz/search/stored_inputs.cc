#include "testing/fuzz/search/stored_inputs.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/core/fnv.h"
#include "sim/core/process/files.h"
#include "testing/fuzz/engine/engine.h"

namespace cmapsim {
inline namespace fuzz {

StoredInputs::StoredInputs(const std::vector<std::string>& paths) {
  for (const std::string& path : paths) Add(path);
  const auto is_file = [](const std::string& path) { return IsFile(path); };
  if (problem_.empty() && TheEngine().has_files && TheEngine().is_libfuzzer &&
      !std::ranges::all_of(paths, is_file))
    problem_ =
        "libFuzzer cannot take both files and directories; pass only files or only directories";
}

void StoredInputs::Add(const std::string& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  std::string why = error ? error.message() : "";
  if (is_directory(status)) {
    std::set<std::string> inner;
    for (const auto& entry : std::filesystem::directory_iterator(path, error)) {
      // Skip hidden directories, as libFuzzer does, because AFL++ stores its state in them.
      std::error_code unknown;
      if (!entry.is_directory(unknown) || !entry.path().filename().string().starts_with('.'))
        inner.insert(entry.path());
    }
    if (error) why = error.message();
    for (const std::string& each : inner) Add(each);
  } else if (is_regular_file(status)) {
    const auto bytes = ReadWhole(path);
    if (bytes) {
      hashes_.emplace(Fnv(*bytes), files_.size());
      files_.push_back(path);
      longest_ = std::max(longest_, bytes->size());
    } else {
      why = bytes.error();
    }
  } else if (!error) {
    why = "not a regular file";
  }
  if (problem_.empty() && !why.empty())
    problem_ = path + ": " + why + "; expected an input file or a directory of inputs";
}

bool StoredInputs::Contains(std::string_view bytes) const {
  return !hashes_.empty() && hashes_.contains(Fnv(bytes));
}

std::string StoredInputs::PathOf(std::string_view bytes) const {
  const auto found = hashes_.find(Fnv(bytes));
  return found == hashes_.end() ? "" : files_[found->second];
}

const StoredInputs& TheStoredInputs() {
  static const auto* const stored = new StoredInputs(TheEngine().paths);
  return *stored;
}

}  // namespace fuzz
}  // namespace cmapsim
