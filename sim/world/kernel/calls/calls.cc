#include "sim/world/kernel/calls/calls.h"

#include <fcntl.h>
#include <linux/close_range.h>
#include <sys/inotify.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "sim/world/kernel/adoption.h"
#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/calls/socket_buffers.h"
#include "sim/world/kernel/checkpoint/borrowed.h"
#include "sim/world/kernel/checkpoint/checkpoint.h"
#include "sim/world/kernel/checkpoint/notes.h"
#include "sim/world/kernel/descriptors/held_files.h"
#include "sim/world/kernel/descriptors/locks.h"
#include "sim/world/kernel/descriptors/named_pipes.h"
#include "sim/world/kernel/descriptors/timer_descriptors.h"
#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/devices/watchdog.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/files/reactions.h"
#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/files/syncs.h"
#include "sim/world/kernel/log.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/program.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shortage.h"
#include "sim/world/kernel/snapshot/gate.h"
#include "sim/world/kernel/snapshot/snapshot.h"
#include "sim/world/kernel/stops.h"
#include "sim/world/kernel/syscall.h"
#include "sim/world/kernel/work.h"

namespace cmapsim {
inline namespace kernel {
namespace {

struct Row {
  CallFunction function;
  uint8_t paths;
  Undo undo;
};

long PassOn(Call& call) { return call.Pass(); }
long FailAsMissing(Call& call) {
  // Do not record clone3 as missing: glibc tries it for each thread, and falls back to clone.
  if (int& first = TheProgram().lacking_call;
      first == 0 && Me().of_program && call.number != SYS_clone3)
    first = static_cast<int>(call.number);
  return -ENOSYS;
}

// Calls from this number on were added in Linux 5.17 or later. They fail with ENOSYS.
constexpr size_t kCalls = 450;
constexpr std::array<Row, kCalls> kTable = [] {
  std::array<Row, kCalls> table = {};
#define CMAPSIM_CALL(name, paths, undo, Function) \
  table[SYS_##name] = {&Function, paths, Undo::undo};
#define CMAPSIM_PASS(name, paths, undo) table[SYS_##name] = {&PassOn, paths, Undo::undo};
#define CMAPSIM_MISSING(name) table[SYS_##name] = {&FailAsMissing, 0, Undo::kAlways};
#include "sim/world/kernel/calls/calls.inc"
#undef CMAPSIM_CALL
#undef CMAPSIM_PASS
#undef CMAPSIM_MISSING
  return table;
}();

// Whether the call cannot make a descriptor ready. Network sockets call NoteEventOn themselves.
bool MakesNothingReady(long number, bool on_network) {
  switch (number) {
    case SYS_epoll_wait:
    case SYS_poll:
    case SYS_ppoll:
    case SYS_futex:
    case SYS_nanosleep:
    case SYS_clock_nanosleep:
    case SYS_getpid:
      return true;
    case SYS_recvmsg:
    case SYS_recvmmsg:
    case SYS_sendmsg:
    case SYS_sendmmsg:
    case SYS_sendto:
      return on_network;
    default:
      return false;
  }
}

// Whether the program cannot make this call before the service has begun.
bool NeedsOpenGate(long number) {
  if (TheScheduler().gate != Gate::kDeferred) return number == SYS_socket || !StopsAtMain();
  // A new thread or process would take the id that the service gets in other runs.
  return number == SYS_clone || number == SYS_fork || number == SYS_vfork;
}

// sd_booted(3) looks for that directory, and a shell for the last. No systemd runs in a world.
void NoteSearchForSystemd(std::string_view path) {
  static bool is_noted = false;
  const bool searches = path == "/run/systemd/system/" || path == "/run/systemd/system" ||
                        path == "/usr/bin/systemctl";
  if (searches && Me().of_program && !std::exchange(is_noted, true)) TheProgram().Note("systemd\n");
}

// Replaces each path argument by the path that Linux has for that file. Returns 0 or -errno.
long TranslateNames(Call& call, uint8_t paths) {
  FileEntry* entry = call.files;
  for (int i = 0; paths >> i != 0; ++i) {
    if ((paths >> i & 1) == 0) continue;
    const long error =
        Resolve(call.DirectoryOf(i), call.Pointer<const char>(i), FollowsLink(call, i), *entry);
    if (const char* const name = call.Pointer<const char>(i)) NoteSearchForSystemd(name);
    if (error != 0) return error;
    call.arguments[i] = reinterpret_cast<uint64_t>(entry++->name);
  }
  return 0;
}

void NoteClosed(uint64_t first, uint64_t last) {
  NoteUnlocked();
  CloseTimerDescriptors(static_cast<uint32_t>(first), static_cast<uint32_t>(last));
}

// After each system call: updates the kernel's records of the descriptors that it has changed.
void NoteDescriptors(long number, const std::array<uint64_t, 6>& arguments, long result) {
  if (result < 0) return;
  const auto first = static_cast<int>(arguments[0]);
  const auto second = static_cast<int>(arguments[1]);
  switch (number) {
    case SYS_open:
    case SYS_openat:
    case SYS_creat:
      return NoteOpened(static_cast<int>(result));
    case SYS_close:
      return NoteClosed(arguments[0], arguments[0]);
    case SYS_close_range:
      if ((arguments[2] & CLOSE_RANGE_CLOEXEC) == 0) NoteClosed(arguments[0], arguments[1]);
      return;
    case SYS_dup2:
    case SYS_dup3:
      if (first == second) return;
      NoteClosed(arguments[1], arguments[1]);
      return CopyTimerDescriptor(first, second);
    case SYS_fcntl:
      if (second != F_DUPFD && second != F_DUPFD_CLOEXEC) return;
      [[fallthrough]];
    case SYS_dup:
      return CopyTimerDescriptor(first, static_cast<int>(result));
    case SYS_recvmsg:
      return ReceiveTimerDescriptors(*reinterpret_cast<const msghdr*>(arguments[1]));
    default:
      return;
  }
}

}  // namespace

Call CallOf(long number, const greg_t* registers) {
  Own().registers = registers;
  Own().program_stack = static_cast<uint64_t>(registers[REG_RSP]);
  const auto at = [registers](int name) { return static_cast<uint64_t>(registers[name]); };
  return {number, {at(REG_RDI), at(REG_RSI), at(REG_RDX), at(REG_R10), at(REG_R8), at(REG_R9)}};
}

int Call::DirectoryOf(int argument) const {
  return argument > 0 && number >= SYS_openat ? Int(argument - 1) : AT_FDCWD;
}

bool FollowsLink(const Call& call, int argument) {
  switch (call.number) {
    case SYS_open:
    case SYS_openat: {
      const int flags = call.Int(argument + 1);
      return (flags & O_NOFOLLOW) == 0 && (flags & (O_CREAT | O_EXCL)) != (O_CREAT | O_EXCL);
    }
    case SYS_statx:
      return (call.Int(2) & AT_SYMLINK_NOFOLLOW) == 0;
    case SYS_newfstatat:
    case SYS_utimensat:
    case SYS_faccessat2:
      return (call.Int(3) & AT_SYMLINK_NOFOLLOW) == 0;
    case SYS_fchownat:
      return (call.Int(4) & AT_SYMLINK_NOFOLLOW) == 0;
    case SYS_linkat:
      return argument == 1 && (call.Int(4) & AT_SYMLINK_FOLLOW) != 0;
    case SYS_inotify_add_watch:
      return (call.Int(2) & IN_DONT_FOLLOW) == 0;
    default:
      constexpr auto kOfLinks = std::to_array<long>(
          {SYS_lstat, SYS_lchown, SYS_lgetxattr, SYS_lsetxattr, SYS_llistxattr, SYS_lremovexattr,
           SYS_mkdir, SYS_mkdirat, SYS_rmdir, SYS_unlink, SYS_unlinkat, SYS_rename, SYS_renameat,
           SYS_renameat2, SYS_link, SYS_symlink, SYS_symlinkat, SYS_mknod, SYS_mknodat});
      return std::ranges::count(kOfLinks, call.number) == 0;
  }
}

long Call::Pass() const {
  return Syscall(number, arguments[0], arguments[1], arguments[2], arguments[3], arguments[4],
                 arguments[5]);
}

bool WaitInterrupted(const Call& call, uint32_t awaits, Nanos deadline, bool restarts) {
  const int signal = std::exchange(Me().raises != 0 ? Me().raises : Me().raises_in_libcmap, 0);
  if (signal == SIGSTOP) {
    SuspendOwnProcess(signal);  // a real SIGSTOP would stop the thread while it has the turn
    return Me().closes;
  }
  if (signal != 0) {
    Syscall(SYS_tgkill, Me().pid, Me().tid, signal);
    ++TheScheduler().signals;
  }
  const SignalsRun run = TakeSignals(call);
  Own().restarts = run.ran && run.restarts && restarts && deadline == kNever;
  if (run.ran) {
    Me().wakeup = Wakeup::kNotAsked;
    return true;
  }
  // No check for signals after the wait: as on Linux, the caller first tries its call again.
  WaitWithFiles(call, awaits, deadline);
  return Me().closes;
}

long OwnCall(Call& call) {
  const uint64_t request = call.arguments[0];
  if (request == kFlushed) {
    NotifyAdoptedOfEnd();
    for (;;) Wait(kNothing, kNever);
  }
  if (request == kTraceIsFull) {
    // Code that retries forever ends like this, so it needs its stacks and its coverage.
    StopAtEnd(Own().index);
    NotifyAdoptedOfEnd();
    EndWorld(WorldEnd::kTrace, Own().index);
  }
  if (request == kGiveUp) GiveUp(call.Pointer<const char>(1));
  if (request == kLoseUnsynced) {
    LoseUnsynced();
    return 0;
  }
  if (request == kMakeDirectories) {
    MakeDirectoriesOf(Me().node);
    return 0;
  }
  if (request == kStopClosedWatchdog) {
    StopClosedWatchdog();
    return 0;
  }
  if (request == kTakeCheckpoint) {
    TakeCheckpoint();
    return 0;
  }
  if (request == kSwitch) {
    SwitchTo(call.Int(1));
    return 0;
  }
  if (request == kReachSnapshotPoint) {
    const auto place = static_cast<SnapshotPoint>(call.arguments[1]);
    if (place == SnapshotPoint::kService) LetOthersRunNow();
    ReachSnapshotPoint(place);
    return 0;
  }
  if (request == kAwaitGate || request == kPassGate || request == kOpenGate) {
    (request == kAwaitGate ? &AwaitGate : request == kPassGate ? &PassGate : &OpenGate)();
    return 0;
  }
  if (request == kDeferGate) {
    DeferGate();
    return 0;
  }
  if (request == kLetOthersFinish) {
    for (Thread& thread : UsedThreads()) {
      if (thread.state == State::kWaits && thread.deadline <= TheClock().now) MarkForPoll(thread);
    }
    Own().empty_looks = 0;
    Wait(kNothing, TheClock().now);
    return 0;
  }
  if (request != kEndTurn && request != kSpins) return -ENOSYS;
  EndTurn(request);
  return 0;
}

long Execute(Call& call) {
  if (call.number == kOwnCall && call.arguments[0] == kOfferStop) {
    StopAsOffered(static_cast<StopReason>(call.arguments[1]));
    return 0;
  }
  if (StopsAtCalls()) StopBeforeCall(call.number);
  const auto number = static_cast<size_t>(call.number);
  // Do not charge a program for brk: cmapsim shares its heap, so the plan's faults affect growth.
  const bool is_work = call.number != kOwnCall && (call.number != SYS_brk || !Me().of_program) &&
                       !ForcesBuffer(call);
  if (call.number != SYS_brk) ++TheScheduler().calls;
  if (TheScheduler().gate != Gate::kOpen && Me().of_program && NeedsOpenGate(call.number))
    OpenGate();
  constexpr size_t kOtherEntry = size_t{1} << 30;  // marks the calls of the x32 ABI
  if (number >= kOtherEntry || (number < kCalls && kTable[number].function == nullptr)) {
    EndWorld(WorldEnd::kUnknownCall, static_cast<int>(call.number));
  }
  Me().call = static_cast<int>(call.number);
  const Row row = number < kCalls ? kTable[number] : Row{&FailAsMissing, 0, Undo::kAlways};
  std::array<uint64_t, 6> given;
  std::copy(std::begin(call.arguments), std::end(call.arguments), given.begin());
  std::array<FileEntry, 2> files;
  call.files = files.data();
  AttendToNetwork();
  FireDescriptorTimers();
  long result = TranslateNames(call, row.paths);
  if (result == 0) {
    NoteReaction(call);
    CopyBorrowedFor(call);
    NetworkSocket* const socket = NetworkSocketOf(call);
    const bool makes_events = !MakesNothingReady(call.number, socket != nullptr);
    Own().makes_events = makes_events;
    result = socket == nullptr ? row.function(call) : CallOnNetwork(call, *socket, row.function);
    if (result == -ENOMEM && LiftMemoryLimitForSanitizer(call)) result = row.function(call);
    if (socket == nullptr) result = GoBeyondRealBuffer(call, row.function, result);
    if (socket == nullptr && result >= 0) NoteForCheckpoint(call);
    if (result < 0) GiveUpIfShortOfResources(call, -result);
    result = AnswerForSystemLog(call, result);
    ReleaseHeldFiles();
    if (makes_events) NoteEvent();
    Own().makes_events = false;
  }
  call.files = nullptr;
  NoteDescriptors(call.number, given, result);
  NoteCall(call.number, row.undo, given, result);
  call.restarts = std::exchange(Own().restarts, false) && result == -EINTR;
  if (result != -EINTR) call.wait_mask.reset();
  if (is_work) CountSystemCall(result);
  Record(call.number, given, result);
  return result;
}

void Finish(const Call& call, long result) {
  greg_t* const registers = call.context->uc_mcontext.gregs;
  registers[REG_RAX] = result;
  std::memcpy(&call.context->uc_sigmask, &call.blocked, sizeof call.blocked);
  if (std::exchange(Me().closes, false)) return void(FlushAtExit(kCloseSignal, *call.context));
  EndOrStopBySignal(call);
  if (call.wait_mask) KeepWaitMaskForHandlers(call);
  if (!call.restarts) return DivertIfWatched(call.number, registers);
  registers[REG_RAX] = call.number;
  registers[REG_RIP] -= kCallSize;
}

}  // namespace kernel
}  // namespace cmapsim
