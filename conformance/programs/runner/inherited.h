// The descriptors that the command has inherited beside its standard streams, such as a log, a
// lock, or the pipe of make's job server. No snapshot can undo what runs do to them.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace programs {

// Returns pairs (descriptor to pass, its number in each run of a search). A regular file that is
// open for reading is paired with itself. Other read-only descriptors get no pair, but a pipe needs
// an argument that names it ("/dev/fd/63") for that. All others are replaced by /dev/null.
[[nodiscard]] std::vector<std::pair<int, int>> StandInsForInherited(
    const std::vector<std::string>& arguments);

// Opens the regular files among those pairs anew for one world, at the same offset, so that a run
// does not move the offset of the user's descriptor.
class ReopenedFiles {
 public:
  explicit ReopenedFiles(std::vector<std::pair<int, int>> stand_ins);
  ReopenedFiles(const ReopenedFiles&) = delete;
  ReopenedFiles& operator=(const ReopenedFiles&) = delete;
  ~ReopenedFiles();

  [[nodiscard]] const std::vector<std::pair<int, int>>& pairs() const { return pairs_; }

 private:
  std::vector<std::pair<int, int>> pairs_;
  std::vector<int> opened_;
};

}  // namespace programs
}  // namespace cmapsim
