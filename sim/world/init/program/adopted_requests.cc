// The requests of an adopted process (sim/service/server/planned_service.h) beside the real
// corosync.
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "sim/core/process/files.h"
#include "sim/plan/plan_codec.h"
#include "sim/world/init/program/program_steps.h"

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

void ProgramSteps::ListenForRequests() {
  const sockaddr_un address = AbstractAddress(kRequestSocket + 1);
  requests_ = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  // If that fails, the program says that it cannot reach the service.
  if (bind(requests_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      listen(requests_, SOMAXCONN) != 0) {
    close(requests_);
    requests_ = -1;
  }
}

void ProgramSteps::ReadRequest() {
  const int asker = accept4(requests_, nullptr, nullptr, SOCK_CLOEXEC);
  char zero = 0;
  uint32_t size = 0;
  int64_t number = 0;
  if (Receive(asker, &zero, 1) && Receive(asker, &size, sizeof size) && size > sizeof number &&
      Receive(asker, &number, sizeof number)) {
    std::string bytes(size - sizeof number, '\0');
    auto plan = Receive(asker, bytes.data(), bytes.size()) ? DecodePlan(bytes) : std::nullopt;
    std::string answer = "error: the request has no step";
    if (plan && !plan->steps.empty()) {
      plan->steps.front().id = static_cast<int32_t>(number);
      answer = Handle(plan->steps.front());
    }
    answer += '\n';
    send(asker, answer.data(), answer.size(), MSG_NOSIGNAL);
  }
  close(asker);
}

std::string ProgramSteps::Handle(const Step& step) {
  if (step.op == Op::kService) {
    trace_.OnStep(step, "CS_OK");
    const bool was_dead = !first_.corosync().running();
    Act(step.action, first_);
    if (was_dead &&
        first_.corosync().running()) {  // the program may connect when it has the answer
      of_adopted_.Disconnect();
      of_adopted_.AwaitDaemon();
      AwaitPeers(1000);
    }
    return "CS_OK";
  }
  if (!first_.corosync().running()) return "dead";
  if (IsStopped(first_.corosync().pid())) return "stopped";
  if (step.op == Op::kGet) return of_adopted_.Get(*step.key);
  std::string result = of_adopted_.CarryOut(step);
  trace_.OnStep(step, result);
  return result;
}

}  // namespace init
}  // namespace cmapsim
