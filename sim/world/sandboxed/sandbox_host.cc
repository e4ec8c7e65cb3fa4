#include "sim/world/sandboxed/sandbox_host.h"

#include <fcntl.h>
#include <seccomp.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "sim/core/machine/runfiles.h"
#include "sim/core/real_machine.h"

namespace cmapsim {
inline namespace world {
namespace {

// A number if the name of the system call is not known.
std::string NameOfCall(int number) {
  const std::unique_ptr<char, decltype(&std::free)> name(
      seccomp_syscall_resolve_num_arch(SCMP_ARCH_X86_64, number), &std::free);
  return name == nullptr ? std::to_string(number) : name.get();
}

// Processes of the world may still run and make files.
[[noreturn]] void RemoveAtEnd(const std::string& path, int link) {
  setsid();
  prctl(PR_SET_NAME, "world-remover");
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGQUIT}) ::signal(signal, SIG_IGN);
  dup2(link, 0);
  close_range(1, ~0U, 0);
  char byte = 0;
  TEMP_FAILURE_RETRY(read(0, &byte, 1));
  constexpr int kTries = 1000;
  constexpr useconds_t kPauseUs = 10'000;
  for (int i = 0; i < kTries && !RemoveTree(path); ++i) usleep(kPauseUs);
  _exit(0);
}

}  // namespace

ErrorOr<void> SandboxHost::MakeDirectory() {
  const auto made = MakeWorldDirectory();
  if (!made) return Error(made.error());
  const std::string& path = facts_.directory = *made;
  std::array<int, 2> pipe = {-1, -1};
  if (pipe2(pipe.data(), O_CLOEXEC) == 0) remover_ = fork();
  if (remover_ == 0) {
    close(pipe[1]);
    RemoveAtEnd(path, pipe[0]);
  }
  const int error = errno;
  close(pipe[0]);
  link_ = pipe[1];
  if (remover_ > 0) return {};
  rmdir(path.c_str());
  errno = error;
  return SystemError("starting the process that removes " + path);
}

SandboxHost::~SandboxHost() {
  isolation_.reset();  // it ends before the directory is removed
  if (link_ >= 0) close(link_);
  if (remover_ > 0) waitpid(remover_, nullptr, 0);
}

ErrorOr<std::shared_ptr<SandboxHost>> SandboxHost::Make(int job) {
  auto host = std::make_shared<SandboxHost>();
  HostFacts& facts = host->facts_;
  for (std::string* const file : {&facts.files.kernel, &facts.files.init, &facts.files.preload}) {
    auto found = FindPreload(*file);
    if (!found) return Error(found.error());
    *file = std::move(*found);
  }
  if (auto made = host->MakeDirectory(); !made) return Error(made.error());
  auto isolation = Isolation::Enter({.filters_calls = false});
  if (!isolation) return Error(isolation.error());
  host->isolation_ = std::move(*isolation);
  facts.has_namespaces = host->isolation_->namespaces() != NamespaceKind::kNone;
  facts.processor = ProcessorOf(job);
  facts.name_of_call = &NameOfCall;
  return host;
}

ErrorOr<void> SandboxHost::Prepare() {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(facts_.directory, error)) {
    RemoveTree(entry.path());
  }
  return {};
}

ErrorOr<RunResult> RunWorld(const WorldSpec& spec, const WorldScenario& scenario,
                            const World::Follower& follows) {
  const auto host = SandboxHost::Make();
  if (!host) return Error(host.error());
  const auto world = World::Start(*host, spec, scenario);
  if (!world) return Error(world.error());
  return (*world)->Run(follows);
}

}  // namespace world
}  // namespace cmapsim
