// Takes each system call to its part of the idle machine, and serves those that would change the
// machine as a whole.
#include "sim/host/idle/idle_calls.h"

#include <sys/mman.h>
#include <sys/syscall.h>

#include <algorithm>

#include "sim/core/text.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/idle/idle_sockets.h"
#include "sim/host/idle/open_files.h"

namespace cmapsim {
inline namespace host {
namespace {

constinit bool g_forgoes_idle_machine = false;

// mremap(2), with which SQLite grows its mappings. The new address and size are recorded, so that
// the end of the run unmaps the right range.
long Remap(VirtualHost& host, const RealSystemCall& call) {
  const long made = call.Make();
  const auto& a = call.arguments;
  if (made < 0 || a[1] == 0) return made;
  auto& mappings = host.client_mappings();
  const VirtualHost::Mapping now = {PointerIn(made), static_cast<size_t>(a[2])};
  const auto old = std::ranges::find(mappings, PointerIn(a[0]), &VirtualHost::Mapping::begin);
  if (old != mappings.end()) {
    *old = now;
  } else if (made != a[0] && (a[3] & MREMAP_FIXED) == 0) {  // for example a constructor's mapping
    mappings.push_back(now);
  }
  // munmap(2) would not find the file under the new address, so its locks would last for ever.
  if (made != a[0]) host.descriptors().ReleaseMapping(PointerIn(a[0]));
  return made;
}

// A mount changes no file here. So it is allowed only for file systems whose content the given
// files supply, and for FUSE, whose content is for other processes.
long Mount(VirtualHost& host, const char* target, const char* type, long flags) {
  constexpr long kKeepingContent = MS_REMOUNT | MS_PRIVATE | MS_SLAVE | MS_SHARED | MS_UNBINDABLE;
  constexpr std::string_view kTypes[] = {"fuse",   "configfs", "debugfs",    "sysfs",
                                         "cgroup", "proc",     "ocfs2_dlmfs"};
  if (const int error = host.files().Find(AT_FDCWD, target, Links::kFollow).error) return error;
  if ((flags & MS_MGC_MSK) == MS_MGC_VAL) flags &= ~MS_MGC_MSK;
  const bool is_listed =
      (flags & (MS_BIND | MS_MOVE)) == 0 && type != nullptr && BeginsWithOneOf(type, kTypes);
  if (!is_listed && ((flags & kKeepingContent) == 0 || (flags & MS_RDONLY) != 0))
    host.NeedWorld("a mount that changes what a directory contains");
  host.pretended().Note(Pretence::kMount);
  return 0;
}

std::optional<long> ServeMachineCall(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  switch (call.number) {
    case SYS_mount:
      return Mount(host, PointerIn(a[1]), PointerIn(a[2]), a[3]);
    case SYS_umount2:
      host.pretended().Note(Pretence::kMount);
      return 0;
    case SYS_mremap:
      return Remap(host, call);
    case SYS_sync:
      return 0;
    case SYS_pidfd_open:  // without it, GLib watches its children with SIGCHLD
      return -ENOSYS;
    case SYS_reboot:
      if (const auto command = static_cast<unsigned>(a[2]);
          command == RB_ENABLE_CAD || command == RB_DISABLE_CAD)
        return 0;
      EndByReboot(host);
    case SYS_memfd_create: {
      const int fd =
          AdoptRealDescriptor(host, call.Make(), (a[1] & MFD_CLOEXEC) != 0 ? O_CLOEXEC : 0);
      // Record the memfd as the program's, so that it is closed at the end of the run. The C
      // library never keeps a memfd for itself.
      return fd < 0 || host.descriptors().RecordRealOpen(fd) ? fd : -EMFILE;
    }
    default:
      return std::nullopt;
  }
}

}  // namespace

void ForgoIdleMachine() { g_forgoes_idle_machine = true; }
bool ForgoesIdleMachine() { return g_forgoes_idle_machine; }

void BeginIdleMachine(VirtualHost& host) {
  host.files().Reset();
  host.file_locks().Reset();
  ResetSimulatedSettings();
  Descriptors& descriptors = host.descriptors();
  descriptors.VirtualiseStreams();
  for (const int fd : {STDOUT_FILENO, STDERR_FILENO})
    descriptors.Put(descriptors.Keep(std::make_unique<OutputPipe>(host, fd)), fd, 0);
}

std::optional<long> ServeOnIdleMachine(VirtualHost& host, const RealSystemCall& call) {
  const int before = errno;
  std::optional<long> result;
  for (const auto serve : {&ServeDescriptorCall, &ServePathCall, &ServeSocketCall,
                           &ServeSettingCall, &ServeMachineCall}) {
    if (!result && (host.is_running() || serve != &ServeSocketCall)) result = serve(host, call);
  }
  errno = before;
  return result;
}

void RequireRun(VirtualHost& host, std::string_view what) {
  if (!host.is_running()) host.NeedWorld(what);
}

// To the program, a reboot is the same as being killed.
void EndByReboot(VirtualHost& host) {
  RequireRun(host, "a reboot outside `run`");
  host.pretended().Note(Pretence::kReboot);
  host.End(EndingKind::kCrash, "SIGKILL");
}

}  // namespace host
}  // namespace cmapsim
