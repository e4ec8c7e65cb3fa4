// Calls that list directories. /proc has the processes of the node, under the world's numbers.
#include <dirent.h>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/files/file_times.h"
#include "sim/world/kernel/files/listing.h"
#include "sim/world/kernel/proc/proc_names.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

bool IsDirectoryOfDescriptors(int fd) {
  Text<16> own;
  own << static_cast<uint64_t>(kMemoryFd);
  std::array<char, 64> name;
  const long size = Syscall(SYS_readlinkat, fd, own.c_str(), name.data(), name.size());
  return size > 0 &&
         std::string_view(name.data(), static_cast<size_t>(size)).starts_with("/memfd:cmapsim");
}

// As NextListedProcess, for the threads of a process.
int NextThread(int pid, int number) {
  if (IsProcessOne(pid)) return number < 1 ? 1 : 0;
  int next = 0;
  for (const Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree || thread.pid != pid || thread.number <= number) continue;
    if (next == 0 || thread.number < next) next = thread.number;
  }
  return next;
}

// Lists /proc, or with a `pid` /proc/PID/task: Linux's named entries, then the world's numbers.
long ListNumbers(const Call& call, int pid) {
  // The world's number N has the directory offset kNumbersAt + N, which is beyond Linux's offsets.
  constexpr long kNumbersAt = 1 << 23;
  const int fd = call.Int(0);
  long position = Syscall(SYS_lseek, fd, 0, SEEK_CUR);
  size_t size = 0;
  if (position < kNumbersAt) {
    const long given = call.Pass();
    if (given < 0) return given;
    size = WithoutEntries(call, given, &IsNumber);
    if (given > 0 && size == static_cast<size_t>(given)) return given;
    position = kNumbersAt;
  }
  const auto next = [&] {
    const auto last = static_cast<int>(position - kNumbersAt);
    return pid == 0 ? NextListedProcess(last) : NextThread(pid, last);
  };
  constexpr size_t kLength = 32;
  int number = next();
  for (; number != 0 && size + kLength <= static_cast<uint32_t>(call.Int(2)); number = next()) {
    char* const bytes = call.Pointer<char>(1) + size;
    std::memset(bytes, 0, kLength);
    auto& entry = *reinterpret_cast<dirent64*>(bytes);
    entry.d_ino = static_cast<uint64_t>(number) + 1;
    position = kNumbersAt + number;
    entry.d_off = position;
    entry.d_reclen = kLength;
    bytes[call.number == SYS_getdents ? kLength - 1 : offsetof(dirent64, d_type)] = DT_DIR;
    const Text<12> name = Text<12>() << static_cast<uint64_t>(number);
    std::memcpy(bytes + PlaceOfName(call), name.c_str(), name.size());
    size += kLength;
  }
  Syscall(SYS_lseek, fd, position, SEEK_SET);
  return size == 0 && number != 0 ? -EINVAL : static_cast<long>(size);
}

}  // namespace

long ListDirectory(Call& call) {
  const int fd = call.Int(0);
  struct statfs system = {};
  if (Syscall(SYS_fstatfs, fd, &system) != 0 || system.f_type != PROC_SUPER_MAGIC) {
    const long size = ListWithLayer(call);
    if (size > 0) NoteFileEvent(StatusOfDescriptor(fd), FileEvent::kRead);
    return size;
  }
  Path name;
  NameOfDescriptor(fd, name);
  if (name.view() == "/proc") return ListNumbers(call, 0);
  if (const auto [pid, file] = ProcessFileOf(name.view()); file == "task") {
    return ListNumbers(call, pid);
  }
  if (!IsDirectoryOfDescriptors(fd)) return call.Pass();
  return ListWithout(call, [](const char* number) { return IsOwnDescriptor(NumberIn(number)); });
}

}  // namespace kernel
}  // namespace cmapsim
