// The descriptors that the command has inherited beside its standard streams, such as a log, a
// lock, or the pipe of make's job server. No snapshot can undo what runs do to them.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace programs {

// Returns pairs of a descriptor of /dev/null and the number at which each run of a search gets it.
// A regular file that is open for reading is paired with itself. Whatever else is open for reading
// stays, but a pipe only if an argument names it: "/dev/fd/63".
[[nodiscard]] std::vector<std::pair<int, int>> StandInsForInherited(
    const std::vector<std::string>& arguments);

// Those pairs for one world: each regular file is opened anew, at the same offset. So a run moves
// no offset of the user's.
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
