#include "sim/world/calls/socket_buffers.h"

#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstring>

#include "sim/world/calls/network_calls.h"
#include "sim/world/kernel.h"
#include "sim/world/turn.h"

namespace cmapsim::inline world {
namespace {

constexpr unsigned kStockLimit = 212'992;
// Longer than the scheduler lets a busy reader stand still at first.
constexpr Nanos kLongestWaitForRoom = 10 * kMillisecond;

bool IsForcing(int option) { return option == SO_RCVBUFFORCE || option == SO_SNDBUFFORCE; }
int PlainOption(int option) {
  return option == SO_RCVBUF || option == SO_RCVBUFFORCE ? SO_RCVBUF : SO_SNDBUF;
}

uint64_t SocketFile(int fd) {
  struct stat status = {};
  return Kernel(SYS_fstat, fd, &status) == 0 && S_ISSOCK(status.st_mode) ? status.st_ino : 0;
}

// Null: it has the size that the kernel tells.
ForcedBuffer* FindForced(int fd, int option) {
  World& world = TheWorld();
  const uint64_t file = world.forcings == 0 ? 0 : SocketFile(fd);
  const size_t used = std::min<size_t>(world.forcings, world.forced.size());
  for (size_t i = 0; file != 0 && i < used; ++i) {
    if (world.forced[i].file == file && world.forced[i].option == option) return &world.forced[i];
  }
  return nullptr;
}

}  // namespace

bool IsAboutBuffer(const Call& call) {
  const int option = call.Int(2);
  return call.Int(1) == SOL_SOCKET && (option == SO_RCVBUF || option == SO_SNDBUF ||
                                       (IsForcing(option) && call.number == SYS_setsockopt));
}

bool ForcesBuffer(const Call& call) {
  return call.number == SYS_setsockopt && call.Int(1) == SOL_SOCKET && IsForcing(call.Int(2));
}

long SetBuffer(Call& call) {
  const int fd = call.Int(0);
  const int option = PlainOption(call.Int(2));
  int wanted = 0;
  if (call.Int(4) < static_cast<int>(sizeof wanted)) return -EINVAL;
  if (call.Pointer<void>(3) == nullptr) return -EFAULT;
  std::memcpy(&wanted, call.Pointer<void>(3), sizeof wanted);
  const unsigned granted = std::min(static_cast<unsigned>(wanted), kStockLimit);
  const long error = Kernel(SYS_setsockopt, fd, SOL_SOCKET, option, &granted, sizeof granted);
  if (error != 0) return error;
  if (ForcedBuffer* const earlier = FindForced(fd, option)) *earlier = {};
  if (IsForcing(call.Int(2)) && wanted > static_cast<int>(kStockLimit)) {
    World& world = TheWorld();
    // Linux doubles the size, for its own bookkeeping.
    world.forced[world.forcings++ % world.forced.size()] = {SocketFile(fd), option,
                                                            2 * std::min(wanted, INT_MAX / 2)};
  }
  return 0;
}

long GetBuffer(Call& call) {
  const long error = call.Pass();
  const ForcedBuffer* const forced = error == 0 ? FindForced(call.Int(0), call.Int(2)) : nullptr;
  if (forced != nullptr) {
    std::memcpy(call.Pointer<void>(3), &forced->size, *call.Pointer<socklen_t>(4));
  }
  return error;
}

long SendAgainIfForced(Call& call, CallFunction carry_out) {
  long result = -EAGAIN;
  if (!IsSend(call.number) || FindForced(call.Int(0), SO_SNDBUF) == nullptr) return result;
  const Nanos deadline = TheWorld().now + kLongestWaitForRoom;
  while (result == -EAGAIN && TheWorld().now < deadline && !Me().closes) {
    Wait(kRoom, deadline);
    result = carry_out(call);
  }
  return result;
}

}  // namespace cmapsim::inline world
