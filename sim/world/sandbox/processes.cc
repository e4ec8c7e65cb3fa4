#include "sim/world/sandbox/processes.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

constexpr uint64_t kPage = 4096;

// The numbers after a name in a status file: one for each namespace, from that of /proc inwards.
std::vector<pid_t> StatusNumbers(const std::string& directory, const std::string& name) {
  const std::vector<int64_t> numbers = NumbersIn(FieldOf(directory + "/status", name + ":"));
  return {numbers.begin(), numbers.end()};
}

// /proc may belong to an outer namespace, in containers that have no /proc of their own. Returns
// how many levels this process's namespace is below that of /proc.
size_t PidNamespaceDepthBelowProc() {
  static pid_t asked = 0;
  static size_t further_in = 0;
  if (asked == getpid()) return further_in;  // cached per pid: a fork may be in a new namespace
  asked = getpid();
  const size_t numbers = StatusNumbers("/proc/self", "NStgid").size();
  further_in = numbers == 0 ? 0 : numbers - 1;
  return further_in;
}

// Picks, from all numbers of a process, the one in this process's namespace; 0 if there is none.
pid_t OwnNumber(const std::vector<pid_t>& numbers) {
  const size_t further_in = PidNamespaceDepthBelowProc();
  return further_in < numbers.size() ? numbers[further_in] : 0;
}

std::string ProcDirectory(pid_t process) { return ProcOf(ProcIdOf(process)); }

std::string ProcPath(pid_t process, const char* name) {
  return ProcDirectory(process) + "/" + name;
}

std::string ReadLink(const std::string& path) {
  std::array<char, PATH_MAX> target;
  const ssize_t size = readlink(path.c_str(), target.data(), target.size());
  return size > 0 ? std::string(target.data(), static_cast<size_t>(size)) : std::string();
}

// Where containers refuse process_vm_readv, /proc may still allow it.
MemoryRead ReadMemoryThroughProc(pid_t process, uint64_t address, void* to, size_t size) {
  const int fd = open(ProcPath(process, "mem").c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return MemoryRead::kNotAllowed;
  const ssize_t read = pread(fd, to, size, static_cast<off_t>(address));
  close(fd);
  return read == static_cast<ssize_t>(size) ? MemoryRead::kOk : MemoryRead::kNotMapped;
}

// The path of an open O_PATH descriptor; closes it.
std::string PathOf(int fd) {
  if (fd < 0) return {};
  std::string path = ReadLink("/proc/self/fd/" + std::to_string(fd));
  close(fd);
  return path;
}

// The calling thread's children.
std::vector<pid_t> OwnChildren() {
  std::vector<pid_t> children;
  for (const int64_t child : NumbersIn(FirstLineOf("/proc/thread-self/children"))) {
    const pid_t own = OwnNumber(StatusNumbers(ProcOf(static_cast<pid_t>(child)), "NStgid"));
    if (own > 0) children.push_back(own);
  }
  return children;
}

}  // namespace

pid_t OwnProcId() {
  const std::string name = ReadLink("/proc/self");
  return name.empty() ? getpid() : std::atoi(name.c_str());
}

pid_t ProcIdOf(pid_t process) {
  if (PidNamespaceDepthBelowProc() == 0) return process;
  const auto pidfd = static_cast<int>(syscall(SYS_pidfd_open, process, 0));
  if (pidfd < 0) return 0;
  const auto number = NumbersIn(FieldOf("/proc/self/fdinfo/" + std::to_string(pidfd), "Pid:"));
  close(pidfd);
  return number.empty() ? 0 : static_cast<pid_t>(number[0]);
}

MemoryRead ReadMemory(pid_t process, uint64_t address, void* to, size_t size) {
  iovec local = {to, size};
  iovec remote = {reinterpret_cast<void*>(address), size};
  const ssize_t read = process_vm_readv(process, &local, 1, &remote, 1, 0);
  if (read == static_cast<ssize_t>(size)) return MemoryRead::kOk;
  if (read >= 0 || errno == EFAULT) return MemoryRead::kNotMapped;
  return ReadMemoryThroughProc(process, address, to, size);
}

MemoryRead ReadString(pid_t process, uint64_t address, std::string& to) {
  to.clear();
  while (to.size() < PATH_MAX) {
    // Reads up to the end of a page, because the next page may not be mapped.
    std::array<char, 256> part;
    const size_t size = std::min<uint64_t>(part.size(), kPage - address % kPage);
    if (const auto read = ReadMemory(process, address, part.data(), size);
        read != MemoryRead::kOk) {
      return read;
    }
    const size_t length = strnlen(part.data(), size);
    to.append(part.data(), length);
    if (length < size) return MemoryRead::kOk;
    address += size;
  }
  return MemoryRead::kNotMapped;
}

std::string ResolveFor(pid_t process, int directory, const std::string& path, bool follow) {
  // /proc/self must mean `process`, not the process that resolves the path.
  constexpr std::string_view kSelf = "/proc/self/";
  if (path.starts_with(kSelf)) {
    const std::string of_process = ProcPath(process, "");
    return ResolveFor(process, directory, of_process + path.substr(kSelf.size()), follow);
  }
  std::string from;
  if (path.starts_with('/')) {
    from = ProcPath(process, "root");
  } else if (directory == AT_FDCWD) {
    from = ProcPath(process, "cwd/");
  } else {
    from = ProcPath(process, "fd/") + std::to_string(directory) + "/";
  }
  const std::string whole = from + path;
  const int flags = O_PATH | O_CLOEXEC | (follow ? 0 : O_NOFOLLOW);
  if (std::string found = PathOf(open(whole.c_str(), flags)); !found.empty()) return found;
  const size_t slash = whole.rfind('/');
  std::string of_directory = PathOf(open(whole.substr(0, slash + 1).c_str(), O_PATH | O_CLOEXEC));
  if (of_directory.empty()) return {};
  return of_directory + (of_directory.ends_with('/') ? "" : "/") + whole.substr(slash + 1);
}

std::string ProgramOf(pid_t process) {
  std::string path = ReadLink(ProcPath(process, "exe"));
  return path.empty() ? "?" : path;
}

pid_t ProcessOf(pid_t thread) {
  const pid_t process = OwnNumber(StatusNumbers(ProcDirectory(thread), "NStgid"));
  return process > 0 ? process : thread;
}

bool IsDescendant(pid_t process, pid_t ancestor) {
  if (process <= 0) return false;
  const pid_t sought = ProcIdOf(ancestor);
  pid_t number = ProcIdOf(process);
  // Bound the loop, because pids can be reused while it follows the chain of parents.
  for (int i = 0; i < 1024 && number > 1; ++i) {
    const std::vector<pid_t> parent = StatusNumbers(ProcOf(number), "PPid");
    number = parent.empty() ? 0 : parent[0];
    if (number == sought) return true;
  }
  return false;
}

std::vector<pid_t> Descendants() {
  std::vector<pid_t> found;
  for (const pid_t process : NumberedEntriesOf("/proc")) {
    if (process != getpid() && IsDescendant(process, getpid())) found.push_back(process);
  }
  return found;
}

void EndOwnChildren() {
  for (bool reaped = true; reaped;) {
    reaped = false;
    const std::vector<pid_t> children = OwnChildren();
    for (const pid_t child : children) kill(child, SIGKILL);
    for (const pid_t child : children) reaped = waitpid(child, nullptr, __WALL) > 0 || reaped;
  }
}

void ReserveStandardDescriptors() {
  for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(fd, F_GETFD) < 0) open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY);
  }
}

void ResetSignals() {
  // Bypass glibc: its sigaction refuses its own two signals, which its posix_spawn leaves ignored.
  constexpr std::array<uint64_t, 4> kDefaultAction = {};
  for (int signal = 1; signal < NSIG; ++signal)
    syscall(SYS_rt_sigaction, signal, kDefaultAction.data(), nullptr, sizeof(uint64_t));
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
}

void LeaveTerminalIfProtected() {
  sigset_t blocked;
  sigprocmask(SIG_BLOCK, nullptr, &blocked);
  for (const int signal : {SIGHUP, SIGINT, SIGQUIT}) {
    struct sigaction action = {};
    sigaction(signal, nullptr, &action);
    if (action.sa_handler == SIG_IGN || sigismember(&blocked, signal) == 1) setsid();
  }
}

}  // namespace sandbox
}  // namespace cmapsim
