#include "sim/world/world_host.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <utility>

#include "sim/world/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace world {
namespace {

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
  std::string path = "/dev/shm/cmapsim-XXXXXX";
  if (mkdtemp(path.data()) == nullptr) return SystemError("creating a directory in /dev/shm");
  // Root's programs may become other users, who must be able to enter. For any other caller the
  // directory stays private, because its layers hold copies of the caller's files.
  chmod(path.c_str(), geteuid() == 0 ? 0755 : 0700);
  return path;
}

bool RemoveTree(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::remove_all(path, error);
  if (!error) return true;
  if (!fs::is_directory(fs::symlink_status(path, error))) return false;
  chmod(path.c_str(), S_IRWXU);
  EmptyDirectory(path);
  return rmdir(path.c_str()) == 0;
}

void EmptyDirectory(const std::string& path) {
  std::error_code error;
  for (std::filesystem::directory_iterator at(path, error), end; at != end; at.increment(error))
    RemoveTree(at->path());
}

int MoveAboveWorldDescriptors(int fd) {
  const int above = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, kMemoryFd + 1);
  if (above < 0) return fd;
  close(fd);
  return above;
}

}  // namespace world
}  // namespace cmapsim
