// Linux's asynchronous I/O, in a world with disks: plain reads and writes. A request is carried out
// when io_getevents(2) reports it.
#include <linux/aio_abi.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <span>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/devices/devices.h"
#include "sim/world/kernel/devices/disks.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

struct IoRequest {
  const iocb* block;  // null: this entry is free
  Nanos begin;
  int disk;  // -1: the file is no disk
};

// A context's id is its address. libaio looks there for the head of a ring, and must not find one.
struct IoContext {
  std::array<uint64_t, 4> no_ring;
  int process;  // the owner; a forked child has a copy that it must not use
  std::array<IoRequest, 32> requests;
};
std::array<IoContext, 8> io_contexts;

IoContext* ContextOfCall(const Call& call) {
  const auto found = std::ranges::find_if(io_contexts, [&](const IoContext& context) {
    return &context == call.Pointer<IoContext>(0) && context.process == Me().process;
  });
  return found == io_contexts.end() ? nullptr : &*found;
}

DiskPath PathOfRequest(const IoRequest& request) {
  if (request.disk < 0) return {};
  return DevicesAt(Me().node).disks[static_cast<size_t>(request.disk)];
}

io_event Complete(IoRequest& request) {
  const iocb& block = *request.block;
  const long call = block.aio_lio_opcode == IOCB_CMD_PREAD ? SYS_pread64 : SYS_pwrite64;
  const long result = PathOfRequest(request).fails ? -EIO
                                                   : Syscall(call, block.aio_fildes, block.aio_buf,
                                                             block.aio_nbytes, block.aio_offset);
  request.block = nullptr;
  return {block.aio_data, reinterpret_cast<uint64_t>(&block), result, 0};
}

}  // namespace

long SetUpIo(Call& call) {
  if (!TheConfig().has_disks) return -ENOSYS;
  const auto free = std::ranges::find_if(
      io_contexts, [](const IoContext& context) { return context.process != Me().process; });
  if (call.Int(0) <= 0 || *call.Pointer<uint64_t>(1) != 0) return -EINVAL;
  if (free == io_contexts.end() || call.Int(0) > std::ssize(free->requests)) return -EAGAIN;
  *free = {.no_ring = {}, .process = Me().process, .requests = {}};
  *call.Pointer<IoContext*>(1) = &*free;
  return 0;
}

long DestroyIo(Call& call) {
  IoContext* const context = ContextOfCall(call);
  if (context == nullptr) return -EINVAL;
  return context->process = 0;
}

long SubmitIo(Call& call) {
  IoContext* const context = ContextOfCall(call);
  if (context == nullptr || call.Int(1) < 0) return -EINVAL;
  long count = 0;
  for (const iocb* const block : std::span(call.Pointer<const iocb*>(2), call.arguments[1])) {
    const auto free = std::ranges::find(context->requests, nullptr, &IoRequest::block);
    const bool is_known = block->aio_lio_opcode <= IOCB_CMD_PWRITE && block->aio_flags == 0;
    if (!is_known || free == context->requests.end()) {
      return count > 0 ? count : is_known ? -EAGAIN : -EINVAL;
    }
    const Device device = DeviceOf(static_cast<int>(block->aio_fildes));
    *free = {block, TheClock().now, device.kind == Mount::kDisk ? device.index : -1};
    if (free->disk >= 0 && block->aio_lio_opcode == IOCB_CMD_PWRITE && Me().command.is_step())
      TheDevices().has_message_of_step = true;
    ++count;
  }
  return count;
}

// No signal ends the wait, so the mask of io_pgetevents changes nothing.
long GetIoEvents(Call& call) {
  IoContext* const context = ContextOfCall(call);
  if (context == nullptr || call.Int(1) < 0 || call.Int(2) < call.Int(1)) return -EINVAL;
  const Nanos deadline = After(call.Pointer<const timespec>(4));
  for (int count = 0;;) {
    Nanos next = deadline;
    for (IoRequest& request : context->requests) {
      if (request.block == nullptr || count == call.Int(2)) continue;
      const Nanos end = EndOfRequest(PathOfRequest(request), request.begin);
      if (end <= TheClock().now) call.Pointer<io_event>(3)[count++] = Complete(request);
      if (end > TheClock().now) next = std::min(next, end);
    }
    if (count >= call.Int(1) || TheClock().now >= deadline) return count;
    WaitForDisk(next);
  }
}

}  // namespace kernel
}  // namespace cmapsim
