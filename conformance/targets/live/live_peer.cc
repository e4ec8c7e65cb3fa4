#include "conformance/targets/live/live_peer.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstring>

#include "sim/plan/plan_codec.h"
#include "sim/world/corosync/build.h"

namespace cmapsim {
inline namespace targets {
namespace {

[[noreturn]] void BecomePeer(int fd, const std::string& library_dir) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  UseLibraries(library_dir);
  fcntl(fd, F_SETFD, 0);
  const std::string argument = std::string(kLivePeerArgument) + "=" + std::to_string(fd);
  execl("/proc/self/exe", "cmapsim_live_peer", argument.c_str(), nullptr);
  _exit(127);
}

}  // namespace

ErrorOr<void> LivePeer::Start() {
  End();
  ErrorOr<void> launched = Launch({});
  if (!launched && !daemon_library_dir_.empty() && Launch(daemon_library_dir_)) return {};
  return launched;
}

ErrorOr<void> LivePeer::Launch(const std::string& library_dir) {
  std::array<int, 2> ends;
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return SystemError("cannot start the peer: socketpair");
  }
  pid_ = fork();
  if (pid_ == 0) BecomePeer(ends[1], library_dir);
  close(ends[1]);
  channel_ = std::make_unique<MessageChannel>(ends[0]);
  std::string greeting;
  if (pid_ < 0 || !channel_->Receive(greeting)) greeting = "Ecannot start the process";
  if (greeting.starts_with('R')) return {};
  End();
  return Error("the peer (a second client that cmapsim runs) failed: " + greeting.substr(1));
}

void LivePeer::End() {
  channel_.reset();
  if (pid_ <= 0) return;
  kill(pid_, SIGKILL);
  waitpid(pid_, nullptr, 0);
  pid_ = -1;
}

// Sends a message whose answer is empty, or says why it failed.
ErrorOr<void> LivePeer::Ask(const std::string& message) {
  std::string answer;
  if (channel_ && channel_->Send(message)) {
    while (clock_.AwaitAnswer(*channel_) && channel_->Receive(answer)) {
      // Skip the result of a step of the last case, which a stopped service held up until now.
      if (answer.starts_with('S')) continue;
      if (answer.size() <= 1) return {};
      return Error(answer.substr(1));
    }
  }
  End();
  return Error("the peer process exited, or got no reply from the daemon");
}

ErrorOr<void> LivePeer::Prepare(const Plan& plan) {
  std::string message = "P";
  EncodePlan(plan, message);
  return Ask(message);
}

ErrorOr<void> LivePeer::SendPlanOnly(const Plan& plan) {
  std::string message = "L";
  EncodePlan(plan, message);
  return Ask(message);
}

ErrorOr<void> LivePeer::CleanUp() { return Ask("C"); }

void LivePeer::BeginStep(int32_t step) {
  std::string message = "S";
  message.append(reinterpret_cast<const char*>(&step), sizeof step);
  // If the peer has ended, Finish reports it.
  if (channel_) static_cast<void>(channel_->Send(message));
}

std::optional<LiveOtherStep> LivePeer::Finish() {
  std::string answer;
  LiveOtherStep done;
  if (!channel_ || !channel_->Receive(answer) || answer.size() != 1 + sizeof done) {
    return std::nullopt;
  }
  memcpy(&done, answer.data() + 1, sizeof done);
  return done;
}

}  // namespace targets
}  // namespace cmapsim
