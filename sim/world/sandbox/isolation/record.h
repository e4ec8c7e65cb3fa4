// Records which system calls of a program and its children the sandbox has refused.
//
//   IsolationRecord record;
//   record.Refuse(RefusedAction::kConnection, "cmap", "/usr/sbin/corosync-cmapctl");
//   for (const std::string& sentence : record.Sentences()) ...
//   // refused 1 connection to a corosync service: cmap, by /usr/sbin/corosync-cmapctl
//
// The record's memory is bounded: after kDistinct entries of a kind it only counts.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace sandbox {

// What a refused system call has tried to do.
enum class RefusedAction {
  kConnection,  // to a corosync service; `what`: which
  kFile,        // one of libqb's; `what`: its path
  kProgram32,   // a 32-bit program was to be started; `what`: its path
  kCall32,      // a call by the kernel's entry for 32-bit programs
  kIoUring,
  kSignal,      // to the launcher of the run
  kUnreadable,  // a call whose arguments could not be read
};

class IsolationRecord {
 public:
  static constexpr size_t kDistinct = 64;
  // At most this many are named; the others are counted.
  static constexpr size_t kNamed = 4;

  void Refuse(RefusedAction kind, const std::string& what, const std::string& by);

  // Refused connections and files of corosync.
  [[nodiscard]] uint64_t refused() const { return refused_; }
  [[nodiscard]] std::vector<std::string> Sentences() const;

 private:
  struct Refusals {
    uint64_t count = 0;
    std::set<std::pair<std::string, std::string>> named;  // what, by
    bool more = false;
  };

  uint64_t refused_ = 0;
  std::map<RefusedAction, Refusals> refusals_;
};

}  // namespace sandbox
}  // namespace cmapsim
