// Real files that a program writes. Their content is a part of a run's result.
//
//   WrittenFiles files;
//   files.Add(outcome.wrote);            // after each run
//   outcome.files = files.Lines();       // "limitd.state: 7\n"
#pragma once

#include <set>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace programs {

class WrittenFiles {
 public:
  void Add(const std::vector<std::string>& paths) { paths_.insert(paths.begin(), paths.end()); }
  // "NAME: LINE" for each line of text files, and "NAME is empty". The name of a file below the
  // working folder is relative to it.
  [[nodiscard]] std::string Lines() const;

 private:
  std::set<std::string> paths_;
};

}  // namespace programs
}  // namespace cmapsim
