// What a world and the outside tell each other of a checkpoint (sim/kernel/checkpoint).
#pragma once

#include <sys/socket.h>

#include <array>
#include <atomic>
#include <cstdint>

#include "sim/kernel/shared/capacity.h"
#include "sim/kernel/shared/config.h"

namespace cmapsim {
inline namespace kernel {

// The first process of a world that is restored finds the checkpoint in this descriptor.
inline constexpr int kCheckpointFd = kSenderFd - 1;

// Bytes of the pages of all processes. A larger world has no checkpoint.
inline constexpr uint64_t kLargestCheckpoint = uint64_t{512} << 20;

// What SO_PEERCRED gives for a connection that was made anew.
struct RestoredPeer {
  uint64_t file;  // the socket's inode
  ucred peer;
};

struct CheckpointState {
  // Set by the outside.
  int wanted;             // the place at which the first process takes one, plus 1; 0: none
  bool restores;          // the first process finds one in kCheckpointFd
  uint64_t directory_at;  // where a checkpoint has the files of the world

  bool saved;
  FixedText<128> obstacle;  // why it could not be saved or restored; the world has ended then
  bool has_ipc_objects;     // of System V, or message queues: a checkpoint would lack them

  std::atomic<uint32_t> restored_threads;  // a futex
  uint32_t peer_count;
  std::array<RestoredPeer, 8192> peers;
};

}  // namespace kernel
}  // namespace cmapsim
