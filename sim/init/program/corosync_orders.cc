// The orders of a guest (sim/server/leader.h) beside the real corosync.
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <string>

#include "sim/init/program/corosync_leader.h"
#include "sim/plan/plan_codec.h"

namespace cmapsim {
inline namespace init {
namespace {

bool Receive(int fd, void* bytes, size_t size) {
  return recv(fd, bytes, size, MSG_WAITALL) == static_cast<ssize_t>(size);
}

bool IsStopped(pid_t process) {
  return std::ranges::any_of(UsedThreads(), [process](const Thread& thread) {
    return thread.state != State::kFree && thread.process == process && thread.stopped;
  });
}

}  // namespace

void CorosyncLeader::ListenToGuest() {
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = {}};
  std::memcpy(address.sun_path, kRequestSocket, sizeof kRequestSocket);
  orders_ = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  // If that fails, the guest says that it cannot reach the service.
  if (bind(orders_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      listen(orders_, SOMAXCONN) != 0) {
    close(orders_);
    orders_ = -1;
  }
}

void CorosyncLeader::TakeOrder() {
  const int guest = accept4(orders_, nullptr, nullptr, SOCK_CLOEXEC);
  char zero = 0;
  uint32_t size = 0;
  int64_t number = 0;
  if (Receive(guest, &zero, 1) && Receive(guest, &size, sizeof size) && size > sizeof number &&
      Receive(guest, &number, sizeof number)) {
    std::string bytes(size - sizeof number, '\0');
    auto plan = Receive(guest, bytes.data(), bytes.size()) ? DecodePlan(bytes) : std::nullopt;
    std::string answer = "error: the order has no step";
    if (plan && !plan->steps.empty()) {
      plan->steps.front().id = static_cast<int32_t>(number);
      answer = Obey(plan->steps.front());
    }
    answer += '\n';
    send(guest, answer.data(), answer.size(), MSG_NOSIGNAL);
  }
  close(guest);
}

std::string CorosyncLeader::Obey(const Step& step) {
  if (step.op == Op::kService) {
    trace_.OnStep(step, "CS_OK");
    const bool was_dead = daemons_.front() < 0;
    Act(step.action, 0);
    if (was_dead && daemons_.front() > 0) {  // the guest may connect when it has the answer
      of_guest_.Disconnect();
      of_guest_.AwaitDaemon();
      AwaitPeers(1000);
    }
    return "CS_OK";
  }
  if (daemons_.front() < 0) return "dead";
  if (IsStopped(daemons_.front())) return "stopped";
  if (step.op == Op::kGet) return of_guest_.Get(*step.key);
  std::string result = of_guest_.CarryOut(step);
  trace_.OnStep(step, result);
  return result;
}

}  // namespace init
}  // namespace cmapsim
