#include "sim/world/kernel/descriptors/held_files.h"

#include <fcntl.h>
#include <poll.h>

#include <algorithm>
#include <array>

#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/descriptors/timer_descriptors.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// High, so that the program's next descriptors get the same numbers as on Linux.
constexpr int kFirstDuplicate = 768;

std::array<HeldFile, 256> held_files;
size_t held_file_count = 0;
int calls_with_files = 0;  // those that wait now

std::span<HeldFile> AllHeldFiles() { return {held_files.data(), held_file_count}; }

bool WaitsForFirstArgument(long number) {
  constexpr auto kCalls = std::to_array<long>(
      {SYS_read, SYS_readv, SYS_preadv2, SYS_write, SYS_writev, SYS_pwritev2, SYS_recvfrom,
       SYS_recvmsg, SYS_recvmmsg, SYS_sendto, SYS_sendmsg, SYS_sendmmsg, SYS_accept, SYS_accept4,
       SYS_connect, SYS_epoll_wait, SYS_epoll_pwait, SYS_epoll_pwait2});
  return std::ranges::count(kCalls, number) > 0;
}

template <typename Visit>
void ForEachAwaitedDescriptor(const Call& call, Visit visit) {
  if (call.number == SYS_poll || call.number == SYS_ppoll) {
    for (const pollfd& one : std::span(call.Pointer<pollfd>(0), call.arguments[1] & 0xffffffff))
      visit(one.fd);
  } else if (call.number == SYS_select || call.number == SYS_pselect6) {
    for (int argument = 1; argument <= 3; ++argument) {
      const auto* const set = call.Pointer<uint64_t>(argument);
      for (int fd = 0; set != nullptr && fd < call.Int(0); ++fd) {
        if ((set[fd / 64] >> fd % 64 & 1) != 0) visit(fd);
      }
    }
  } else if (WaitsForFirstArgument(call.number)) {
    visit(call.Int(0));
  }
}

void HoldFile(Thread& thread, Call& call, int fd) {
  const auto is_same = [&](const HeldFile& file) {
    return file.process == thread.process && file.thread == IndexOf(thread) &&
           (file.closed == fd || file.duplicate == fd);
  };
  if (held_file_count == held_files.size() || std::ranges::any_of(AllHeldFiles(), is_same)) return;
  long duplicate = Syscall(SYS_fcntl, fd, F_DUPFD_CLOEXEC, kFirstDuplicate);
  if (duplicate < 0) duplicate = Syscall(SYS_fcntl, fd, F_DUPFD_CLOEXEC, kMemoryFd);  // a low limit
  if (duplicate < 0) return;
  CopyTimerDescriptor(fd, static_cast<int>(duplicate));
  held_files[held_file_count++] = {thread.process, IndexOf(thread), fd,
                                   static_cast<int>(duplicate)};
  if (WaitsForFirstArgument(call.number)) call.arguments[0] = static_cast<uint64_t>(duplicate);
  thread.epoll = 0;
}

}  // namespace

void WaitWithFiles(const Call& call, uint32_t awaits, Nanos deadline) {
  if ((awaits & (kData | kSpace)) == 0) return Wait(awaits, deadline);
  Own().waiting_call = const_cast<Call*>(&call);
  ++calls_with_files;
  Wait(awaits, deadline);
  --calls_with_files;
  Own().waiting_call = nullptr;
}

void HoldForWaitingCalls(uint32_t first, uint32_t last) {
  if (calls_with_files == 0) return;
  for (Thread& thread : UsedThreads()) {
    if (thread.state != State::kWaits || thread.pid != Me().pid) continue;
    Call* const call = OwnOf(IndexOf(thread)).waiting_call;
    if (call == nullptr) continue;
    ForEachAwaitedDescriptor(*call, [&](int fd) {
      const auto number = static_cast<uint32_t>(fd);
      if (fd >= 0 && number >= first && number <= last) HoldFile(thread, *call, fd);
    });
  }
}

std::span<const HeldFile> HeldFiles() {
  // Moves them to the end of the table.
  const std::span<HeldFile> all = AllHeldFiles();
  const auto own = std::partition(all.begin(), all.end(), [](const HeldFile& file) {
    return file.process != Me().process || file.thread != Own().index;
  });
  return {own, all.end()};
}

uint32_t NextDuplicate(uint32_t first) {
  uint32_t next = UINT32_MAX;
  for (const HeldFile& file : AllHeldFiles()) {
    const auto duplicate = static_cast<uint32_t>(file.duplicate);
    if (file.process == Me().process && duplicate >= first) next = std::min(next, duplicate);
  }
  return next;
}

void ReleaseHeldFiles() {
  if (held_file_count == 0) return;
  for (const HeldFile& file : HeldFiles()) {
    const auto duplicate = static_cast<uint32_t>(file.duplicate);
    InvalidateDescriptors(duplicate, duplicate);
    Syscall(SYS_close, duplicate);
    CloseTimerDescriptors(duplicate, duplicate);
    NoteClosedDescriptors(Me().node);
    Wake(kData | kSpace);
    --held_file_count;
  }
}

}  // namespace kernel
}  // namespace cmapsim
