// Pipes and pairs of unix sockets, with both ends in this process.
//
//   const FilePair pipe = MakePipe();
//   const FilePair pair = MakeSocketPair(SOCK_DGRAM);
//   descriptors.Open(std::move(pipe.first)) ...                 // read end, write end
//
// Programs that fill them see the same as with the kernel (observed, Linux 6.18; pipe(7), unix(7)):
// how much they hold, when a writer is woken, and what happens when the other end closes.
#pragma once

#include <memory>

#include "sim/host/files/virtual_file.h"

namespace cmapsim::inline program {

struct FilePair {
  std::unique_ptr<VirtualFile> first;
  std::unique_ptr<VirtualFile> second;
};

[[nodiscard]] FilePair MakePipe();
// SOCK_STREAM, SOCK_DGRAM or SOCK_SEQPACKET.
[[nodiscard]] FilePair MakeSocketPair(int type);

// Gives both ends a number. Returns 0 or -errno.
int OpenPair(Descriptors& descriptors, FilePair pair, int flags, int fds[2]);

}  // namespace cmapsim::program
