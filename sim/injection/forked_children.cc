#include "sim/injection/forked_children.h"

#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <array>
#include <csignal>

#include "sim/injection/caller.h"

namespace cmapsim {
inline namespace injection {
namespace {

std::array<SharedMemory, 4> g_memory = {};
int g_channel_fd = -1;
bool g_disowned = false;

void DetachChildAfterFork() {
  g_disowned = true;
  // From here on the child's calls reach the real C library.
  SetClient(Caller::kHarness);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  for (const SharedMemory& piece : g_memory) {
    if (piece.size == 0) continue;
    mmap(piece.begin, piece.size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED,
         -1, 0);
  }
  const int nowhere = open("/dev/null", O_RDWR | O_CLOEXEC);
  dup2(nowhere, g_channel_fd);
  close(nowhere);
}

}  // namespace

void DetachForkedChildren(std::initializer_list<SharedMemory> memory, int channel_fd) {
  size_t i = 0;
  for (const SharedMemory& piece : memory) {
    if (i < g_memory.size()) g_memory[i++] = piece;
  }
  g_channel_fd = channel_fd;
  pthread_atfork(nullptr, nullptr, DetachChildAfterFork);
}

void EndForkedChild() {
  if (!g_disowned) return;
  SetClient(Caller::kHarness);
  _exit(0);
}

}  // namespace injection
}  // namespace cmapsim
