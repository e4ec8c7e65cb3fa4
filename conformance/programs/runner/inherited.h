// Keeps runs away from the descriptors that cmapsim has inherited beside its standard streams, such
// as a log, a lock, or the pipe of make's job server. No snapshot can undo what runs do to them.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace programs {

// Chooses what each run gets in place of the inherited descriptors, as pairs (descriptor to pass,
// its number in the run). A regular file that is open for reading is paired with itself. Writable
// descriptors, and pipes that no argument names ("/dev/fd/63"), are replaced by /dev/null. Others
// get no pair.
[[nodiscard]] std::vector<std::pair<int, int>> StandInsForInherited(
    const std::vector<std::string>& arguments);

// Reopens the regular files among the pairs of StandInsForInherited for one world, at the same
// offset, so that a run does not move the offset of the user's descriptor.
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
