#include "sim/world/kernel/devices/disks.h"

#include <linux/fs.h>

#include <algorithm>
#include <cerrno>

#include "sim/world/kernel/devices/devices.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {

Nanos EndOfRequest(const DiskPath& path, Nanos begin) {
  return path.hangs ? kNever : begin + path.delay;
}

void WaitForDisk(Nanos end) { Wait(kNothing, std::min(end, TheClock().now + 100 * kMillisecond)); }

std::optional<long> AwaitDisk(const Call& call) {
  if (!TheDevices().has_bad_paths) return std::nullopt;
  const Device device = DeviceOf(call.Int(0));
  if (device.kind != Mount::kDisk) return std::nullopt;
  const DiskPath& path = DevicesAt(Me().node).disks[static_cast<size_t>(device.index)];
  for (const Nanos begin = TheClock().now; TheClock().now < EndOfRequest(path, begin);) {
    WaitForDisk(EndOfRequest(path, begin));
  }
  return path.fails ? std::optional<long>(-EIO) : std::nullopt;
}

long ControlDisk(const Call& call) {
  constexpr int kSector = 512;
  const auto request = static_cast<uint32_t>(call.arguments[1]);
  if (request == BLKFLSBUF) return 0;
  if (call.arguments[2] == 0) return -EFAULT;
  if (request == BLKSSZGET || request == BLKPBSZGET) {
    *call.Pointer<int>(2) = kSector;
  } else if (request == BLKGETSIZE64 || request == BLKGETSIZE) {
    *call.Pointer<uint64_t>(2) = request == BLKGETSIZE64 ? kDiskSize : kDiskSize / kSector;
  } else {
    return -ENOTTY;
  }
  return 0;
}

// pwrite, preadv and pwritev
long TransferAt(Call& call) {
  const std::optional<long> failed = AwaitDisk(call);
  return failed ? *failed : call.Pass();
}

}  // namespace kernel
}  // namespace cmapsim
