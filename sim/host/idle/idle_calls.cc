// Takes each system call to its part of the idle machine, and serves those that would change the
// machine as a whole.
#include "sim/host/idle/idle_calls.h"

#include <sys/syscall.h>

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
  for (VirtualHost::Mapping& mapping : host.client_mappings()) {
    if (made >= 0 && mapping.begin == PointerIn(call.arguments[0]) && call.arguments[1] > 0)
      mapping = {PointerIn(made), static_cast<size_t>(call.arguments[2])};
  }
  return made;
}

std::optional<long> ServeMachineCall(VirtualHost& host, const RealSystemCall& call) {
  const auto& a = call.arguments;
  switch (call.number) {
    case SYS_mount:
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
  VirtualFile& output = descriptors.Keep(std::make_unique<OutputPipe>(host));
  for (const int fd : {STDOUT_FILENO, STDERR_FILENO}) descriptors.Put(output, fd, 0);
}

std::optional<long> ServeOnIdleMachine(VirtualHost& host, const RealSystemCall& call) {
  const int before = errno;
  std::optional<long> result;
  for (const auto serve : {&ServeDescriptorCall, &ServePathCall, &ServeSocketCall,
                           &ServeSettingCall, &ServeMachineCall}) {
    if (!result) result = serve(host, call);
  }
  errno = before;
  return result;
}

// To the program, a reboot is the same as being killed.
void EndByReboot(VirtualHost& host) {
  host.pretended().Note(Pretence::kReboot);
  host.End(EndingKind::kCrash, "SIGKILL");
}

}  // namespace host
}  // namespace cmapsim
