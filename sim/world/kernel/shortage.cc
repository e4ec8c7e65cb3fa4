#include "sim/world/kernel/shortage.h"

#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/statfs.h>

#include <cerrno>

#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kMebi = uint64_t{1} << 20;
// Larger requests fail on many machines, and a program must expect that.
constexpr uint64_t kLargestUsualRequest = 256 * kMebi;
// Linux's default. A program that needs more has a leak, or must raise its limit.
constexpr uint64_t kUsualDescriptors = 1024;

using Message = Text<512>;

uint64_t SoftLimit(int resource) {
  rlimit limit = {};
  Syscall(SYS_getrlimit, resource, &limit);
  return limit.rlim_cur;
}

uint64_t MachineLimit(int resource) { return TheProcesses().limits[static_cast<size_t>(resource)]; }
bool IsLowered(int resource) { return SoftLimit(resource) < MachineLimit(resource); }
bool IsLimitedByMachine(int resource) {
  return MachineLimit(resource) != RLIM_INFINITY && !IsLowered(resource);
}

// "insufficient system resources: app could not get "
Message ShortageMessage() {
  Message message("insufficient system resources: ");
  return message << Me().program.data() << " could not get ";
}

// Whether a normal machine grants this mapping: no huge pages, no address beyond user space.
bool IsUsualMapping(const Call& call) {
  constexpr uint64_t kLastAddress = (uint64_t{1} << 47) - kPage;
  // mprotect can run out of memory too: a thread's stack is mapped first, and then made writable.
  if (call.number == SYS_mprotect)
    return IsLimitedByMachine(RLIMIT_DATA) && (call.Int(2) & PROT_WRITE) != 0;
  if (call.number == SYS_mremap) return (call.arguments[3] & MREMAP_MAYMOVE) != 0;
  return call.number == SYS_mmap && (call.arguments[3] & MAP_HUGETLB) == 0 &&
         call.arguments[0] < kLastAddress && call.arguments[1] < kLastAddress - call.arguments[0];
}

void GiveUpIfShmLacks(uint64_t bytes) {
  struct statfs system = {};
  if (Syscall(SYS_statfs, DirectoryOfWorld().c_str(), &system) != 0) return;
  const auto block = static_cast<uint64_t>(system.f_bsize);
  const bool has_inodes = system.f_files == 0 || system.f_ffree > 0;
  if (system.f_blocks == 0 || (system.f_bavail * block >= bytes && has_inodes)) return;
  const uint64_t size = system.f_blocks * block / kMebi;
  const uint64_t wanted = size < 256 ? 512 : 2 * size;
  Message message = ShortageMessage();
  message << "space in /dev/shm, whose size is " << size
          << " MiB; free some space, or enlarge it to " << wanted
          << " MiB: docker run --shm-size=" << wanted << "m, or mount -o remount,size=" << wanted
          << "m /dev/shm";
  GiveUp(message.view());
}

}  // namespace

void RememberMachineLimits() {
  auto& limits = TheProcesses().limits;
  for (size_t i = 0; i < limits.size(); ++i) limits[i] = SoftLimit(static_cast<int>(i));
}

bool LiftMemoryLimitForSanitizer(const Call& call) {
  constexpr uint64_t kShadowFlags = MAP_FIXED | MAP_NORESERVE | MAP_ANONYMOUS;
  const uint64_t most = TheConfig().data_limit;
  if (call.number != SYS_mmap || (call.arguments[3] & kShadowFlags) != kShadowFlags ||
      call.arguments[1] < most || SoftLimit(RLIMIT_DATA) != most) {
    return false;
  }
  const rlimit limit = {MachineLimit(RLIMIT_DATA), MachineLimit(RLIMIT_DATA)};
  return Syscall(SYS_setrlimit, RLIMIT_DATA, &limit) == 0;
}

void GiveUpIfShortOfResources(const Call& call, long error) {
  // Do not blame the machine for ENFILE from these calls: the world has its own limit on sockets.
  const bool makes_socket =
      call.number == SYS_socket || call.number == SYS_accept || call.number == SYS_accept4;
  if (error == ENOSPC) {
    const uint64_t bytes = call.number == SYS_fallocate ? call.arguments[3] : kMebi;
    if (bytes <= kLargestUsualRequest) GiveUpIfShmLacks(bytes + kMebi);
  } else if (error == ENOMEM && IsUsualMapping(call)) {
    GiveUpIfShortOfMemory(call.arguments[call.number == SYS_mremap ? 2 : 1]);
  } else if (error == EMFILE) {
    GiveUpIfShortOfDescriptors();
  } else if (error == ENFILE && !makes_socket) {
    GiveUp((ShortageMessage()
            << "a file descriptor, because the system's file table is full; raise fs.file-max")
               .view());
  }
}

void GiveUpIfShortOfMemory(uint64_t bytes) {
  const bool by_addresses = IsLimitedByMachine(RLIMIT_AS);
  if (!by_addresses &&
      (bytes > kLargestUsualRequest || IsLowered(RLIMIT_AS) || IsLowered(RLIMIT_DATA))) {
    return;
  }
  Message message = ShortageMessage();
  message << "memory; ";
  if (by_addresses || IsLimitedByMachine(RLIMIT_DATA)) {
    message << "the limit on its " << (by_addresses ? "address space" : "data segment") << " is "
            << SoftLimit(by_addresses ? RLIMIT_AS : RLIMIT_DATA) / 1024
            << " KiB; raise it with ulimit " << (by_addresses ? "-v" : "-d");
  } else {
    message << "free some memory, or raise vm.overcommit_ratio or vm.max_map_count";
  }
  GiveUp(message.view());
}

void GiveUpIfShortOfDescriptors() {
  if (IsLowered(RLIMIT_NOFILE) || SoftLimit(RLIMIT_NOFILE) >= kUsualDescriptors) return;
  Message message = ShortageMessage();
  message << "a file descriptor, because the limit on open files is " << SoftLimit(RLIMIT_NOFILE)
          << "; raise it with ulimit -n " << kUsualDescriptors;
  GiveUp(message.view());
}

void GiveUpIfShortOfProcesses() {
  if (IsLowered(RLIMIT_NPROC)) return;
  Message message = ShortageMessage();
  message << "a new process or thread; raise the process limit to "
          << static_cast<uint64_t>(2 * MostThreadsFor(TheNodes().count))
          << " with ulimit -u and also in the cgroup (docker run --pids-limit)";
  GiveUp(message.view());
}

void GiveUpIfShmIsFull() { GiveUpIfShmLacks(kMebi); }

}  // namespace kernel
}  // namespace cmapsim
