#include "sim/world/kernel/devices/devices.h"

#include <fcntl.h>
#include <linux/fs.h>
#include <linux/watchdog.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>

#include <cerrno>
#include <span>
#include <string_view>

#include "sim/world/kernel/devices/disks.h"
#include "sim/world/kernel/devices/halt.h"
#include "sim/world/kernel/devices/watchdog.h"
#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::string_view kWatchdogFile = "/watchdog";
constexpr std::string_view kSysrqFile = "/sysrq";
constexpr std::string_view kDiskFile = "/disk";

bool HasDeviceMark(mode_t mode) { return S_ISREG(mode) && (mode & S_ISVTX) != 0; }

Device DeviceNamed(std::string_view name) {
  const Text<64> directory = DirectoryOfWorld();
  if (!name.starts_with(directory.view())) return {};
  name.remove_prefix(directory.size());
  if (name.starts_with(kWatchdogFile)) return {Mount::kWatchdog};
  if (name == kSysrqFile) return {Mount::kSysrq};
  if (!name.starts_with(kDiskFile)) return {};
  return {Mount::kDisk, NumberIn(name.substr(kDiskFile.size()))};
}

}  // namespace

Text<64> FileOfDevice(const Mount& mount) {
  Text<64> name = DirectoryOfWorld();
  if (mount.kind == Mount::kWatchdog) name << kWatchdogFile << static_cast<uint64_t>(Me().node);
  if (mount.kind == Mount::kSysrq) name << kSysrqFile;
  if (mount.kind == Mount::kDisk) name << kDiskFile << mount.source.view();
  const long fd = Syscall(SYS_open, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0);
  if (fd < 0) return name;
  if (mount.kind == Mount::kDisk) Syscall(SYS_ftruncate, fd, kDiskSize);
  Syscall(SYS_fchmod, fd, S_ISVTX | S_IRUSR | S_IWUSR);
  Syscall(SYS_close, fd);
  return name;
}

Device DeviceOf(int fd, mode_t mode) {
  if (!HasDeviceMark(mode)) return {};
  Path name;
  NameOfDescriptor(fd, name);
  return DeviceNamed(name.view());
}

Device DeviceOf(int fd) { return DeviceOf(fd, StatusOfDescriptor(fd).st_mode); }

long OpenDevice(const FileEntry& entry, int flags) {
  if ((flags & (O_CREAT | O_EXCL)) == (O_CREAT | O_EXCL)) return -EEXIST;
  // Drop O_DIRECT, because the file system of the world has no direct I/O.
  const long fd = Syscall(SYS_open, entry.name, flags & ~(O_CREAT | O_EXCL | O_TRUNC | O_DIRECT));
  if (fd < 0 || entry.mount->kind != Mount::kWatchdog || (flags & O_PATH) != 0) return fd;
  return StartWatchdog(static_cast<int>(fd));
}

std::optional<long> WriteDevice(const Call& call, mode_t mode) {
  const int fd = call.Int(0);
  const Device device = DeviceOf(fd, mode);
  if (device.kind == Mount::kNone) return std::nullopt;
  if (device.kind == Mount::kDisk) {
    if (Me().command.is_step()) RecordEffect(CommandEffect::kWritesDisk);
    return AwaitDisk(call);
  }
  if ((Syscall(SYS_fcntl, fd, F_GETFL) & O_ACCMODE) == O_RDONLY) return -EBADF;
  const iovec whole = {call.Pointer<void>(1), call.arguments[2]};
  const std::span<const iovec> parts =
      call.number == SYS_write ? std::span(&whole, 1)
                               : std::span(call.Pointer<const iovec>(1), call.arguments[2]);
  long size = 0;
  for (const iovec& part : parts) {
    const std::string_view bytes(static_cast<const char*>(part.iov_base), part.iov_len);
    if (bytes.empty()) continue;
    device.kind == Mount::kWatchdog ? FeedWatchdog(bytes) : TriggerSysrq(bytes.front());
    size += std::ssize(bytes);
  }
  return size;
}

std::optional<long> ControlDevice(const Call& call) {
  const auto family = _IOC_TYPE(call.arguments[1]);
  if (family != WATCHDOG_IOCTL_BASE && family != _IOC_TYPE(BLKSSZGET)) return std::nullopt;
  const Mount::Kind kind = DeviceOf(call.Int(0)).kind;
  if (kind == Mount::kWatchdog) return ControlWatchdog(call);
  if (kind == Mount::kDisk) return ControlDisk(call);
  return std::nullopt;
}

void ShowAsDevice(const Call& call, struct stat& status) {
  if (!HasDeviceMark(status.st_mode)) return;
  const char* const name = call.number == SYS_fstat ? nullptr : call.files[0].name;
  const Device device = name != nullptr && name[0] != '\0' ? DeviceNamed(name)
                                                           : DeviceOf(call.Int(0), status.st_mode);
  if (device.kind == Mount::kNone) return;
  // The device numbers below are from Linux's devices.txt.
  status.st_size = status.st_blocks = 0;
  if (device.kind == Mount::kSysrq) status.st_mode = S_IFREG | S_IWUSR;
  if (device.kind == Mount::kWatchdog) {
    status.st_mode = S_IFCHR | S_IRUSR | S_IWUSR;
    status.st_rdev = makedev(10, 130);
  }
  if (device.kind == Mount::kDisk) {
    status.st_mode = S_IFBLK | S_IRUSR | S_IWUSR;
    status.st_rdev = makedev(8, 16 * static_cast<unsigned>(device.index + 1));
  }
}

}  // namespace kernel
}  // namespace cmapsim
