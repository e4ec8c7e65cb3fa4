#include "sim/service/server/service_process.h"

#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <new>
#include <utility>

#include "sim/core/process/files.h"
#include "sim/core/real_machine.h"

namespace cmapsim::server {
namespace {

constexpr char kReady = 'R';

// After a service was killed, only its client can remove their files, and some clients do not.
void RemoveFilesOf(pid_t service) {
  std::error_code error;
  const std::string prefix = "qb-" + std::to_string(service) + "-";
  std::vector<std::filesystem::path> left;
  for (const auto& entry : std::filesystem::directory_iterator("/dev/shm", error)) {
    if (entry.path().filename().string().starts_with(prefix)) left.push_back(entry.path());
  }
  for (const auto& path : left) std::filesystem::remove_all(path, error);
}

[[noreturn]] void Serve(ServerOptions options, pid_t leader) {
  setsid();  // signals of the terminal are for the leader
  // Whatever ends the leader, this process then finds the control socket closed, and removes its
  // clients' files. If it is stopped, it must go on for that.
  prctl(PR_SET_PDEATHSIG, SIGCONT);
  if (getppid() != leader) _exit(1);
  prctl(PR_SET_NAME, "cmapsim-cmap");
  const int control = options.control = KeepOnly(options.control);
  auto server = Server::Listen(std::move(options));
  const std::string word = server ? std::string(1, kReady) : server.error();
  const std::string message = Framed(word);
  if (send(control, message.data(), message.size(), MSG_NOSIGNAL) < 0 || !server) _exit(1);
  (*server)->Run();
  server->reset();
  _exit(0);
}

}  // namespace

ServiceProcess::ServiceProcess(ServerOptions options) : options_(std::move(options)) {
  void* const memory = mmap(nullptr, sizeof(PersistentCounters), PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) throw std::bad_alloc();
  // The mapping is all zeros. Leave it untouched, so that a snapshot need not restore its pages.
  state_ = static_cast<PersistentCounters*>(memory);
  options_.state = state_;
}

ServiceProcess::~ServiceProcess() {
  End();
  munmap(state_, sizeof *state_);
}

tl::expected<void, std::string> ServiceProcess::Start() {
  if (alive()) return {};
  std::array<int, 2> ends;
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return tl::unexpected(std::string("cannot start the service: socketpair: ") +
                          std::strerror(errno));
  }
  options_.downtime_ns = ended_ns_ ? std::optional(RealNow() - *ended_ns_) : std::nullopt;
  const pid_t leader = getpid();
  pid_ = fork();
  if (pid_ == 0) {
    close(ends[0]);
    options_.control = ends[1];
    Serve(options_, leader);
  }
  const int error = errno;
  close(ends[1]);
  link_ = ends[0];
  if (pid_ < 0) {
    ClearProcessState();
    return tl::unexpected(std::string("cannot start the service: fork: ") + std::strerror(error));
  }
  std::optional<std::string> word;
  while (!(word = TakeAnswer())) {
    std::array<char, 1> byte;
    if (recv(link_, byte.data(), 1, MSG_PEEK) <= 0) break;
  }
  if (word == std::string(1, kReady)) return {};
  waitpid(pid_, nullptr, 0);
  ClearProcessState();
  return tl::unexpected(word.value_or("the service exited during startup"));
}

void ServiceProcess::ClearProcessState() {
  close(link_);
  link_ = -1;
  pid_ = -1;
  stopped_ = false;
  ended_ns_ = RealNow();
  state_->clients = 0;
  received_.clear();
}

void ServiceProcess::Kill() {
  if (!alive()) return;
  kill(pid_, SIGKILL);
  waitpid(pid_, nullptr, 0);
  killed_.push_back(pid_);
  ClearProcessState();
}

void ServiceProcess::Stop() {
  if (alive()) kill(pid_, SIGSTOP);
  stopped_ = alive();
}

void ServiceProcess::Continue() {
  if (alive()) kill(pid_, SIGCONT);
  stopped_ = false;
}

void ServiceProcess::End() {
  if (alive()) {
    kill(pid_, SIGTERM);
    kill(pid_, SIGCONT);
    waitpid(pid_, nullptr, 0);
    ClearProcessState();
  }
  for (const pid_t pid : std::exchange(killed_, {})) RemoveFilesOf(pid);
}

void ServiceProcess::Arm(const Fault& fault) {
  options_.faults.push_back({fault, state_->counts.Of(RowOf(fault.kind).counts)});
}

void ServiceProcess::Ask(std::string_view command) {
  if (alive()) SendAll(link_, Framed(command));
}

std::optional<std::string> ServiceProcess::TakeAnswer() {
  std::array<char, 65536> bytes;
  ssize_t size = 0;
  while ((size = recv(link_, bytes.data(), bytes.size(), MSG_DONTWAIT)) > 0) {
    received_.append(bytes.data(), static_cast<size_t>(size));
  }
  return TakeFrame(received_);
}

ServiceProcess::Change ServiceProcess::PollChange() {
  int status = 0;
  if (!alive() || waitpid(pid_, &status, WNOHANG | WUNTRACED) != pid_) return Change::kNone;
  stopped_ = WIFSTOPPED(status);
  if (stopped_) return Change::kStopped;
  killed_.push_back(pid_);
  ClearProcessState();
  return WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL ? Change::kKilled : Change::kFailed;
}

}  // namespace cmapsim::server
