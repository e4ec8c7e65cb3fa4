#include "sim/world/making/new_world.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/core/process/process.h"
#include "sim/core/real_machine.h"

namespace cmapsim {
inline namespace world {
namespace {

// What a world needs before it can notice a shortage itself (sim/kernel/shortage.h).
ErrorOr<void> CheckLimitsForWorld() {
  constexpr rlim_t kLeastDescriptors = 256;
  rlimit limit = {};
  if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < kLeastDescriptors) {
    return Error("this machine is too small: the limit on open files is " +
                 std::to_string(limit.rlim_cur) + "; raise it with ulimit -n 1024");
  }
  if (getrlimit(RLIMIT_FSIZE, &limit) == 0 && limit.rlim_cur < kWorldSize) {
    return Error(
        "this machine is too small: the limit on the size of files is " +
        std::to_string(limit.rlim_cur / 1024) +
        " KiB, and the memory of a world is a sparse file; raise it with ulimit -f 1048576");
  }
  return {};
}

}  // namespace

ErrorOr<std::string> MakeWorldFolder() {
  std::string path = "/dev/shm/cmapsim-XXXXXX";
  if (mkdtemp(path.data()) == nullptr) return SystemError("making a folder in /dev/shm");
  chmod(path.c_str(), 01777);  // as /dev/shm
  return path;
}

std::vector<std::string> KernelWords(const std::string& program,
                                     std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), {"cmapsim-world", program, program});
  return arguments;
}

int AboveWorld(int fd) {
  const int above = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, kMemoryFd + 1);
  if (above < 0) return fd;
  close(fd);
  return above;
}

ErrorOr<std::unique_ptr<NewWorld>> NewWorld::Make(const std::string& folder,
                                                  const std::string& preload) {
  if (auto enough = CheckLimitsForWorld(); !enough) return Error(enough.error());
  std::unique_ptr<NewWorld> made(new NewWorld);
  made->preload_ = AboveWorld(open(preload.c_str(), O_RDONLY | O_CLOEXEC));
  if (made->preload_ < 0) return SystemError("opening " + preload);
  made->memory_ = AboveWorld(memfd_create("cmapsim-world", MFD_CLOEXEC));
  void* const memory =
      made->memory_ < 0 || ftruncate(made->memory_, kWorldSize) != 0
          ? MAP_FAILED
          : mmap(nullptr, kWorldSize, PROT_READ | PROT_WRITE, MAP_SHARED, made->memory_, 0);
  if (memory == MAP_FAILED) {
    return Error(SystemError("no memory for a world").value() + "; free some, or raise ulimit -v");
  }
  // The new file is all zeros, as a World begins.
  World& world = *(made->world_ = static_cast<World*>(memory));
  folder.copy(world.folder.data(), world.folder.size() - 1, folder.rfind('/'));
  world.real_start = RealNow(CLOCK_REALTIME_COARSE);  // as the kernel stamps files
  return made;
}

NewWorld::~NewWorld() {
  if (world_ != nullptr) munmap(world_, kWorldSize);
  CloseDescriptors();
}

std::vector<std::pair<int, int>> NewWorld::Descriptors(int log, int saved) const {
  // Another descriptor keeps the number of one that is missing.
  return {{memory_, kMemoryFd},
          {log < 0 ? preload_ : log, kLogFd},
          {preload_, kPreloadFd},
          {saved < 0 ? preload_ : saved, kSavedFd}};
}

void NewWorld::PlaceDescriptors() {
  for (const auto& [fd, number] : Descriptors()) dup2(fd, number);
  CloseDescriptors();
}

void NewWorld::CloseDescriptors() {
  if (memory_ >= 0) close(std::exchange(memory_, -1));
  if (preload_ >= 0) close(std::exchange(preload_, -1));
}

ErrorOr<pid_t> NewWorld::Spawn(const std::string& kernel, const std::vector<std::string>& words,
                               const std::vector<std::string>& variables, int link) const {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, link, STDIN_FILENO);
  for (const auto& [fd, number] : Descriptors()) {
    posix_spawn_file_actions_adddup2(&actions, fd, number);
  }
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  // The owner of a guest is a user's program. What it does with signals is not for the service.
  if (world_->guest.exists()) {
    sigset_t signals;
    sigemptyset(&signals);
    posix_spawnattr_setsigmask(&attributes, &signals);
    sigfillset(&signals);
    posix_spawnattr_setsigdefault(&attributes, &signals);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  }
  pid_t pid = -1;
  const int error = posix_spawn(&pid, kernel.c_str(), &actions, &attributes, Pointers(words).data(),
                                Pointers(variables).data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  if (error != 0) return Error("cannot start " + kernel + ": " + std::strerror(error));
  return pid;
}

}  // namespace world
}  // namespace cmapsim
