// The files that the command line of a fuzzer names, by themselves or by their directories.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace fuzz {

class StoredInputs {
 public:
  explicit StoredInputs(const std::vector<std::string>& paths);

  [[nodiscard]] const std::vector<std::string>& files() const { return files_; }
  [[nodiscard]] size_t longest() const { return longest_; }
  [[nodiscard]] bool Contains(std::string_view bytes) const;
  // Empty if no file has these bytes.
  [[nodiscard]] std::string PathOf(std::string_view bytes) const;
  // Why a path cannot be run. Empty if all can.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  void Add(const std::string& path);

  std::vector<std::string> files_;
  std::map<uint64_t, size_t> hashes_;  // with an index into `files_`
  size_t longest_ = 0;
  std::string problem_;
};

// The first call reads them.
[[nodiscard]] const StoredInputs& TheStoredInputs();

}  // namespace fuzz
}  // namespace cmapsim
