// The descriptors of a saved process (snapshot.h).
//
// Sockets, pipes and epoll instances stay Linux's same objects: they are empty at the
// snapshot, and are emptied after each run. A file or pipe that a run closes is opened again by the
// name that the forked copy has for it. The forked copy holds no end of a pipe or socket, so the
// other side sees a close as it would without a snapshot.
#pragma once

#include <poll.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "sim/world/kernel/shared/snapshot_state.h"

namespace cmapsim {
inline namespace kernel {

// Saves a process's descriptors at the snapshot, and restores them after each run. It lives in
// zero-filled memory: no constructor runs.
class SavedDescriptors {
 public:
  [[nodiscard]] SnapshotObstacle Save();
  // For the forked copy: keeps its files, turns pipes into O_PATH descriptors, and closes the rest.
  void CloseAllButFilesAndPipePaths() const;
  // Records what a call has done to descriptors. False if that cannot be undone.
  [[nodiscard]] bool CanUndo(long number, const std::array<uint64_t, 6>& arguments);
  void CloseNew() const;
  [[nodiscard]] bool PutBack(int saved_copy);

 private:
  enum class Kind : uint8_t { kFile, kPipe, kListener, kEpoll, kOther };
  struct Descriptor {
    int number;
    Kind kind;
    bool closed;
    long closes_at_exec;
    long flags;
    long offset;
  };
  static constexpr size_t kMost = 256;

  [[nodiscard]] SnapshotObstacle Add(int number);
  [[nodiscard]] std::span<Descriptor> All() { return {all_.data(), count_}; }
  [[nodiscard]] Descriptor* Find(uint64_t number);
  [[nodiscard]] bool NoteClosed(uint64_t first, uint64_t last);
  // Whether a descriptor other than a file is readable. `polled_` then says which.
  [[nodiscard]] bool HasUnread();

  bool may_have_other_flags_;
  size_t count_;
  std::array<Descriptor, kMost> all_;  // by number
  std::array<pollfd, kMost> polled_;
};

}  // namespace kernel
}  // namespace cmapsim
