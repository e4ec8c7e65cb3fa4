// A shard may have run on another machine (its *worker*). This rewrites the paths in its results
// and commands to those of the same files on this machine.
//
//   Relocation relocation("cmapsim-findings");
//   relocation.RewritePaths("results/2.json", shard);   // each shard, before they are merged
//   relocation.CollectPlansToWrite(merged);
//   relocation.WritePlans();                            // if the output names them
//
// A file is known by its hash. It is looked for where it was relative to the worker's directory,
// from the working directory and from that of the result file.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/compare/result_file.h"

namespace cmapsim {
inline namespace tools {

class Relocation {
 public:
  explicit Relocation(std::string findings) : findings_(std::move(findings)) {}

  // `Record` is a RecordedTarget or a RecordedSearch.
  template <typename Record>
  void RewritePaths(const std::string& result_path, Record& shard);
  template <typename Record>
  void CollectPlansToWrite(Record& merged);
  // Also names the files that were not found. Before this call, nothing is written or said.
  void WritePlans() const;
  // The path that a plan has on its worker, for an output that does without WritePlans.
  [[nodiscard]] std::string PathOnWorker(const std::string& path) const {
    return moved_.contains(path) ? moved_.at(path) : path;
  }

 private:
  // Empty: it is not on this machine.
  std::string FindLocalCopy(const FileIdentity& file, const std::string& directory,
                            const std::string& result_path);

  const std::string findings_;
  std::map<std::string, std::string> hashes_;  // by path
  std::map<std::string, std::string>
      moved_;                                // the paths of plans on their workers, by the new ones
  std::map<std::string, std::string> kept_;  // the texts of the merged plans, by path
  std::vector<std::string> missing_;         // files that plans or commands name
};

}  // namespace tools
}  // namespace cmapsim
