#include "sim/world/world_host.h"

#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <string_view>
#include <utility>

#include "sim/world/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace world {
namespace {

constexpr char kDirectoryPrefix[] = "/dev/shm/cmapsim-";

bool RemoveTreeAt(int parent, const char* name);

// Closes `directory`.
void RemoveEntries(int directory) {
  DIR* const stream = fdopendir(directory);
  if (stream == nullptr) return void(close(directory));
  while (const dirent* const entry = readdir(stream)) {
    const std::string_view name = entry->d_name;
    if (name != "." && name != "..") RemoveTreeAt(directory, entry->d_name);
  }
  closedir(stream);
}

// Each run ends with this. std::filesystem::remove_all makes three times as many system calls.
bool RemoveTreeAt(int parent, const char* name) {
  if (unlinkat(parent, name, AT_REMOVEDIR) == 0 || errno == ENOENT) return true;
  if (errno == ENOTDIR) return unlinkat(parent, name, 0) == 0;
  constexpr int kFlags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
  int directory = openat(parent, name, kFlags);
  if (directory < 0 && errno == EACCES && fchmodat(parent, name, S_IRWXU, 0) == 0)
    directory = openat(parent, name, kFlags);
  if (directory < 0) return false;
  fchmod(directory, S_IRWXU);
  RemoveEntries(directory);
  return unlinkat(parent, name, AT_REMOVEDIR) == 0;
}

// The body of the remover's process. It makes the directory, and sends its path or the error. It
// removes the directory when `link` is closed, unless a message has dismissed it. All signals are
// blocked.
[[noreturn]] void MakeAndRemove(int link) {
  setsid();
  prctl(PR_SET_NAME, "world-remover");
  dup2(link, 0);
  close_range(1, ~0U, 0);
  const auto path = MakeWorldDirectory();
  const std::string& said = path ? *path : path.error();
  send(0, said.data(), said.size(), MSG_NOSIGNAL);
  char byte = 0;
  if (!path || TEMP_FAILURE_RETRY(read(0, &byte, 1)) > 0) _exit(0);
  // The removal is repeated, because processes of the world may still run and make files.
  constexpr int kTries = 1000;
  constexpr useconds_t kPauseUs = 10'000;
  for (int i = 0; i < kTries && !RemoveTree(*path); ++i) usleep(kPauseUs);
  _exit(0);
}

}  // namespace

ErrorOr<std::string> DirectoryRemover::Start() {
  constexpr char kStarting[] = "starting the cleanup process for a world";
  std::array<int, 2> ends = {-1, -1};
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return SystemError(kStarting);
  }
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  pid_ = fork();
  if (pid_ == 0) {
    close(ends[0]);
    MakeAndRemove(ends[1]);
  }
  const auto refusal = SystemError(kStarting);
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  close(ends[1]);
  link_ = ends[0];
  if (pid_ < 0) return refusal;
  std::array<char, 1024> text;
  const ssize_t size = TEMP_FAILURE_RETRY(recv(link_, text.data(), text.size(), 0));
  if (size <= 0) return Error(std::string(kStarting) + ": the process was killed");
  const std::string said(text.data(), static_cast<size_t>(size));
  if (!said.starts_with('/')) return Error(said);
  return said;
}

void DirectoryRemover::Dismiss() {
  if (link_ >= 0) send(link_, ".", 1, MSG_NOSIGNAL);
  End();
}

void DirectoryRemover::End() {
  if (link_ >= 0) close(std::exchange(link_, -1));
  if (pid_ > 0) TEMP_FAILURE_RETRY(waitpid(pid_, nullptr, 0));
  pid_ = -1;
}

ErrorOr<std::string> MakeWorldDirectory() {
  std::string path = std::string(kDirectoryPrefix) + "XXXXXX";
  if (mkdtemp(path.data()) == nullptr) return SystemError("creating a directory in /dev/shm");
  // Root's programs may become other users, who must be able to enter. For any other caller the
  // directory stays private, because its layers hold copies of the caller's files.
  chmod(path.c_str(), geteuid() == 0 ? 0755 : 0700);
  return path;
}

std::optional<std::string> NameWorldDirectory() {
  constexpr std::string_view kLetters =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  // Bypass getrandom(3), which a test program may have replaced with a mock.
  std::array<uint8_t, 6> random;
  if (syscall(SYS_getrandom, random.data(), random.size(), GRND_NONBLOCK) < 0) return {};
  std::string path = kDirectoryPrefix;
  for (const uint8_t number : random) path += kLetters[number % kLetters.size()];
  struct stat status = {};
  if (access("/dev/shm", W_OK | X_OK) != 0 || lstat(path.c_str(), &status) == 0) return {};
  return path;
}

bool RemoveTree(const std::string& path) { return RemoveTreeAt(AT_FDCWD, path.c_str()); }

void EmptyDirectory(const std::string& path) {
  RemoveEntries(open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

int MoveAboveWorldDescriptors(int fd) {
  const int above = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, kMemoryFd + 1);
  if (above < 0) return fd;
  close(fd);
  return above;
}

}  // namespace world
}  // namespace cmapsim
