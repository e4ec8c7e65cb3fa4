#include "sim/world/sandboxed/world_directory.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "sim/world/world_host.h"

namespace cmapsim {
inline namespace world {
namespace {

// Processes of the world may still run and make files.
[[noreturn]] void RemoveAtEnd(const std::string& path, int link) {
  setsid();
  prctl(PR_SET_NAME, "world-remover");
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) ::signal(signal, SIG_IGN);
  dup2(link, 0);
  close_range(1, ~0U, 0);
  char byte = 0;
  while (read(0, &byte, 1) < 0 && errno == EINTR) {
  }
  constexpr int kTries = 1000;
  constexpr useconds_t kPauseUs = 10'000;
  for (int i = 0; i < kTries && !RemoveTree(path); ++i) usleep(kPauseUs);
  _exit(0);
}

}  // namespace

ErrorOr<std::unique_ptr<WorldDirectory>> WorldDirectory::Make() {
  std::unique_ptr<WorldDirectory> folder(new WorldDirectory);
  const auto made = MakeWorldDirectory();
  if (!made) return Error(made.error());
  const std::string& path = *made;
  folder->path_ = path;
  std::array<int, 2> pipe = {-1, -1};
  if (pipe2(pipe.data(), O_CLOEXEC) == 0) folder->remover_ = fork();
  if (folder->remover_ == 0) {
    close(pipe[1]);
    RemoveAtEnd(path, pipe[0]);
  }
  const int error = errno;
  close(pipe[0]);
  folder->link_ = pipe[1];
  if (folder->remover_ > 0) return folder;
  rmdir(path.c_str());
  errno = error;
  return SystemError("starting the process that removes " + path);
}

WorldDirectory::~WorldDirectory() {
  if (link_ >= 0) close(link_);
  if (remover_ > 0) waitpid(remover_, nullptr, 0);
}

}  // namespace world
}  // namespace cmapsim
