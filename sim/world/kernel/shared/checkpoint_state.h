// What a world and the outside tell each other of a checkpoint (sim/world/kernel/checkpoint).
#pragma once

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdint>

#include "sim/world/kernel/shared/capacity.h"
#include "sim/world/kernel/shared/config.h"

namespace cmapsim {
inline namespace kernel {

// The first process of a world that is restored finds the checkpoint in this descriptor.
inline constexpr int kCheckpointFd = kSenderFd - 1;

// Bytes of the pages of all processes. A larger world has no checkpoint.
inline constexpr uint64_t kLargestCheckpoint = uint64_t{512} << 20;

// The original SO_PEERCRED of a connection. Linux would name the process that has restored it.
struct RestoredPeer {
  uint64_t file;  // the socket's inode
  ucred peer;
};

// The listen(2) backlog of a socket, noted so that a checkpoint can restore it.
struct Listener {
  uint64_t file;  // the socket's inode
  int backlog;
};

// A restored file's original inode. Programs must see that, or SQLite takes it for another file.
struct RestoredFile {
  uint64_t identity;     // IdentityOf the restored file
  uint64_t first_inode;  // before the first checkpoint
};

// A descriptor that the first process was started with.
struct InheritedFile {
  int fd;
  uint64_t identity;
};

struct CheckpointState {
  // Set by the outside.
  int wanted;             // the place at which the first process takes a checkpoint, plus 1; or 0
  bool restores;          // this world is restored from the checkpoint in kCheckpointFd
  uint64_t directory_at;  // the offset of the world's archived directory in the checkpoint

  bool saved;
  FixedText<128> obstacle;  // why it could not be saved or restored; the world has ended then

  // Noted during the run, because Linux cannot be asked for it later (checkpoint/notes.h).
  FixedText<64> lasting_obstacle;
  uint32_t inherited_count;
  std::array<InheritedFile, 64> inherited;  // beside the standard streams
  uint32_t listener_count;
  std::array<Listener, 1024> listeners;  // a ring buffer

  std::atomic<uint32_t> restored_threads;  // a futex
  uint32_t peer_count;
  std::array<RestoredPeer, 8192> peers;
  // Set by the outside, sorted by identity.
  uint32_t file_count;
  std::array<RestoredFile, 1 << 14> files;

  [[nodiscard]] uint64_t FirstInodeOf(uint64_t identity, uint64_t inode) const {
    const auto* const end = files.begin() + file_count;
    const auto* const found =
        std::ranges::lower_bound(files.begin(), end, identity, {}, &RestoredFile::identity);
    return found != end && found->identity == identity ? found->first_inode : inode;
  }
};

}  // namespace kernel
}  // namespace cmapsim
