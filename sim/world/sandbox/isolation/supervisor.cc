#include "sim/world/sandbox/isolation/supervisor.h"

#include <fcntl.h>
#include <linux/audit.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <exception>
#include <utility>

#include "sim/core/files/elf_header.h"
#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/world/sandbox/cluster_names.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

// Calls by the x32 entry have this bit in their number. Their architecture is x86-64.
constexpr int kX32 = 0x40000000;
constexpr uint64_t kMaxMessages = 1024;  // UIO_MAXIOV: sendmmsg takes no more at once

// Whether the program's calls come by the 32-bit entry.
bool Is32Bit(const std::string& path) {
  const auto elf = ElfHeaderIn(FirstBytesOf(path, sizeof(Elf64_Ehdr)));
  return elf && elf->e_ident[EI_CLASS] == ELFCLASS32 &&
         (elf->e_machine == EM_386 || elf->e_machine == EM_X86_64);
}

// "SIGKILL".
std::string SignalText(int signal) {
  const char* const name = sigabbrev_np(signal);
  return name != nullptr ? std::string("SIG") + name : "signal " + std::to_string(signal);
}

// Counts the pid namespaces that the process is in, from that of /proc inwards.
size_t DepthOf(pid_t process) {
  return NumbersIn(FieldOf(ProcOf(ProcIdOf(process)) + "/status", "NStgid:")).size();
}

}  // namespace

Supervisor::Supervisor(std::function<bool(bool start)> serves) : serves_(std::move(serves)) {
  shm_ = ResolveFor(getpid(), AT_FDCWD, "/dev/shm", true);
  seccomp_notif_sizes sizes = {};
  syscall(SYS_seccomp, SECCOMP_GET_NOTIF_SIZES, 0, &sizes);
  request_.resize(std::max<size_t>(sizes.seccomp_notif, sizeof(seccomp_notif)));
  response_.resize(std::max<size_t>(sizes.seccomp_notif_resp, sizeof(seccomp_notif_resp)));
}

void Supervisor::Adopt(int listener) {
  Release();
  listener_ = listener;
  record_ = IsolationRecord();
}

void Supervisor::Release() {
  if (listener_ >= 0) close(listener_);
  listener_ = -1;
}

bool Supervisor::Serve() {
  std::fill(request_.begin(), request_.end(), std::byte{0});
  std::fill(response_.begin(), response_.end(), std::byte{0});
  if (ioctl(listener_, SECCOMP_IOCTL_NOTIF_RECV, request_.data()) != 0) {
    // ENOENT: the caller was killed meanwhile.
    return errno == EINTR || errno == ENOENT;
  }
  const auto& call = *reinterpret_cast<const seccomp_notif*>(request_.data());
  Answer answer;
  std::string program;
  try {
    answer = Decide(call);
    if (answer.why) program = ProgramOf(ProcessOf(static_cast<pid_t>(call.pid)));
  } catch (const std::exception&) {  // no memory
    answer = {.error = EAGAIN};
  }
  auto& response = *reinterpret_cast<seccomp_notif_resp*>(response_.data());
  response.id = call.id;
  response.error = -answer.error;
  response.flags = answer.error == 0 && !answer.done ? SECCOMP_USER_NOTIF_FLAG_CONTINUE : 0;
  // Record a refusal only if the answer arrives. Otherwise the caller is gone, and the memory that
  // was read may have been another process's.
  if (ioctl(listener_, SECCOMP_IOCTL_NOTIF_SEND, response_.data()) == 0 && answer.why) {
    record_.Refuse(*answer.why, answer.what, program);
  }
  return true;
}

Supervisor::Answer Supervisor::Decide(const seccomp_notif& call) {
  const auto process = static_cast<pid_t>(call.pid);
  const auto& arguments = call.data.args;
  const auto directory = static_cast<int>(arguments[0]);
  if (call.data.arch != AUDIT_ARCH_X86_64 || (call.data.nr & kX32) != 0) {
    return {ENOSYS, RefusedAction::kCall32};
  }
  switch (call.data.nr) {
    case SYS_connect:
      return DecideAddress(process, arguments[1], arguments[2]);
    case SYS_sendto:
      return DecideAddress(process, arguments[4], arguments[5]);
    case SYS_sendmsg:
      return DecideMessages(process, arguments[1], 1, sizeof(msghdr));
    case SYS_sendmmsg:
      return DecideMessages(process, arguments[1], arguments[2] & 0xffffffff, sizeof(mmsghdr));
    case SYS_execve:
      return DecideExec(process, AT_FDCWD, arguments[0], false);
    case SYS_execveat:
      return DecideExec(process, directory, arguments[1], (arguments[4] & AT_EMPTY_PATH) != 0);
    case SYS_open:
    case SYS_creat:
    case SYS_truncate:
      return DecideFile(process, AT_FDCWD, arguments[0], true);
    case SYS_openat:
    case SYS_openat2:
      return DecideFile(process, directory, arguments[1], true);
    case SYS_unlink:
    case SYS_rename:
      return DecideFile(process, AT_FDCWD, arguments[0], false);
    case SYS_unlinkat:
    case SYS_renameat:
    case SYS_renameat2:
      return DecideFile(process, directory, arguments[1], false);
    case SYS_kill:
      return DecideSignal(process, static_cast<pid_t>(arguments[0]),
                          static_cast<int>(arguments[1]));
    case SYS_io_uring_setup:
      return {ENOSYS, RefusedAction::kIoUring};
    default:
      return {};
  }
}

Supervisor::Answer Supervisor::DecideAddress(pid_t process, uint64_t address, uint64_t size) {
  size &= 0xffffffff;  // a socklen_t; the kernel ignores the rest of the register
  if (address == 0 || size <= sizeof(sa_family_t) || size > sizeof(sockaddr_storage)) return {};
  sockaddr_un name = {};
  size = std::min<uint64_t>(size, sizeof name);
  const MemoryRead read = ReadMemory(process, address, &name, size);
  if (read == MemoryRead::kNotAllowed) return {ECONNREFUSED, RefusedAction::kUnreadable};
  // An address that is not mapped can pass, because the kernel will fail the call itself.
  if (read == MemoryRead::kNotMapped || name.sun_family != AF_UNIX) return {};
  const std::string path(name.sun_path, size - offsetof(sockaddr_un, sun_path));
  if (path[0] == '\0') {
    const auto service = ServiceOfAbstractName(std::string_view(path).substr(1));
    if (!service) return {};
    // A new client connects to the name itself. Other names belong to connections that exist.
    const bool begins = std::string_view(path).substr(1).starts_with(std::string_view("cmap\0", 5));
    if (*service == "cmap" && serves_(begins)) return {};
    return {ECONNREFUSED, RefusedAction::kConnection, *service};
  }
  const std::string given = path.substr(0, path.find('\0'));
  const std::string resolved = ResolveFor(process, AT_FDCWD, given, true);
  if (!ServiceOfSocketPath(resolved) && !ServiceOfSocketPath(given)) return {};
  return {ECONNREFUSED, RefusedAction::kConnection, resolved.empty() ? given : resolved};
}

// Refuses all messages if one of them is for a service.
Supervisor::Answer Supervisor::DecideMessages(pid_t process, uint64_t messages, uint64_t count,
                                              size_t stride) {
  for (uint64_t i = 0; i < std::min(count, kMaxMessages); ++i) {
    // A mmsghdr begins with its msghdr.
    msghdr message = {};
    const MemoryRead read = ReadMemory(process, messages + i * stride, &message, sizeof message);
    if (read == MemoryRead::kNotMapped) return {};
    if (read == MemoryRead::kNotAllowed) return {ECONNREFUSED, RefusedAction::kUnreadable};
    Answer answer =
        DecideAddress(process, reinterpret_cast<uint64_t>(message.msg_name), message.msg_namelen);
    if (answer.error != 0) return answer;
  }
  return {};
}

Supervisor::Answer Supervisor::DecideFile(pid_t process, int directory, uint64_t address,
                                          bool follow) {
  std::string path;
  const MemoryRead read = ReadString(process, address, path);
  if (read == MemoryRead::kNotMapped) return {};
  if (read == MemoryRead::kNotAllowed) return {EACCES, RefusedAction::kUnreadable};
  std::string resolved = ResolveFor(process, directory, path, follow);
  if (resolved.empty()) resolved = path;  // the name as given, if nothing better is known
  if (!IsLibqbFile(resolved, shm_)) return {};
  // Allow the file if its server is a process that this run has started.
  if (IsDescendant(ServerOfLibqbFile(resolved), getpid())) return {};
  return {EACCES, RefusedAction::kFile, std::move(resolved)};
}

Supervisor::Answer Supervisor::DecideExec(pid_t process, int directory, uint64_t address,
                                          bool empty_path) {
  std::string path;
  if (ReadString(process, address, path) != MemoryRead::kOk) return {};
  const bool by_descriptor = path.empty() && empty_path;
  if (by_descriptor) path = "/proc/" + std::to_string(process) + "/fd/" + std::to_string(directory);
  const std::string resolved =
      ResolveFor(process, by_descriptor ? AT_FDCWD : directory, path, true);
  if (!by_descriptor) path = resolved;
  // Refuse only a file that could really be executed, because shells try each directory of PATH.
  if (IsFile(path, X_OK) && Is32Bit(path)) return {ENOEXEC, RefusedAction::kProgram32, resolved};
  return {};
}

// A signal to all processes goes only to those of the run. As in kill(2), the sender gets none.
Supervisor::Answer Supervisor::DecideSignal(pid_t process, pid_t target, int signal) {
  if (signal == 0) return {};
  const pid_t asks = ProcessOf(process);
  // Allow a sender in a nested pid namespace, such as that of another cmapsim: its pids mean other
  // processes, and Linux confines the signal to that namespace.
  const size_t own_depth = DepthOf(getpid());
  if (own_depth > 0 && DepthOf(asks) > own_depth) return {};
  if (target != -1) return {EPERM, RefusedAction::kSignal, SignalText(signal)};
  for (const pid_t other : Descendants()) {
    if (other != asks) kill(other, signal);
  }
  return {.done = true};
}

}  // namespace sandbox
}  // namespace cmapsim
