#include "sim/world/init/program/peer_process.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <span>
#include <vector>

#include "sim/core/text.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/init/group_connection.h"
#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {
namespace {

class PeerProcess {
 public:
  // There is one instance, because libcpg's callbacks have no argument for a context.
  static PeerProcess& The() {
    static PeerProcess instance;
    return instance;
  }

  [[noreturn]] void Run(const MessageChannel& channel) {
    for (std::string request;;) {
      std::array<pollfd, 2> polled = {
          {{channel.fd(), POLLIN, 0}, {group_.descriptor(), POLLIN, 0}}};
      poll(polled.data(), polled.size(), -1);
      if (polled[1].revents != 0) Dispatch(0);
      if (polled[0].revents == 0) continue;
      if (!channel.Receive(request)) _exit(0);
      const std::string answer = Answer(DecodePlan(request)->steps.front());
      const OnNode of_parent(0);  // data wakes only the threads on the sender's node
      if (!channel.Send(answer)) _exit(0);
    }
  }

 private:
  std::string Answer(const Step& step) {
    if (step.op == Op::kGet) {
      std::string answer = "CS_OK";
      for (size_t i = step.context; i < messages_.size(); ++i) answer += " " + messages_[i];
      return answer;
    }
    has_echo_ = false;
    cs_error_t result = Begin(step);
    constexpr int kPatienceMs = 1000;
    while (result == CS_OK && !has_echo_) result = Dispatch(kPatienceMs);
    if (result == CS_OK && step.op == Op::kLeaveGroup) group_.Close();
    // The other nodes have the same message by now, but may not have passed it to their clients.
    if (result == CS_OK) Sleep(10 * kMillisecond);
    return CsErrorName(result);
  }

  cs_error_t Begin(const Step& step) {
    if (step.op == Op::kJoinGroup) {
      name_ = GroupName::Of(step.bytes);
      const cs_error_t opened = group_.Open(&OnMessage, &OnChange);
      return opened == CS_OK ? group_.Join(name_) : opened;
    }
    if (Dispatch(0) != CS_OK) return CS_ERR_LIBRARY;
    if (step.op == Op::kLeaveGroup) return group_.Leave(name_);
    cs_error_t result = CS_OK;
    while ((result = group_.TryToSend(step.bytes)) == CS_ERR_TRY_AGAIN && Dispatch(0) == CS_OK)
      Sleep(kReconnect);
    return result;
  }

  // Closes the connection if the daemon is gone, which cpg_dispatch does not report. With the
  // socket transport, only a request shows it.
  cs_error_t Dispatch(int timeout_ms) {
    if (group_.descriptor() < 0) return CS_ERR_LIBRARY;
    pollfd polled = {group_.descriptor(), POLLIN, 0};
    const bool has_timed_out = poll(&polled, 1, timeout_ms) == 0 && timeout_ms > 0;
    const cs_error_t result = has_timed_out ? group_.Probe() : group_.Dispatch();
    if (result == CS_OK && (polled.revents & POLLHUP) == 0) return CS_OK;
    group_.Close();
    return CS_ERR_LIBRARY;
  }

  // A pid is enough, because it is unique in the whole world.
  static void OnMessage(uint64_t /*handle*/, const GroupName* /*group*/, uint32_t node,
                        uint32_t pid, void* bytes, size_t size) {
    std::string& text = The().messages_.emplace_back();
    text = std::to_string(node) + ":" + std::to_string(pid) + ":";
    AppendEscaped({static_cast<char*>(bytes), size}, text);
    if (pid == The().pid_) The().has_echo_ = true;
  }

  static void OnChange(uint64_t /*handle*/, const GroupName* /*group*/, const Address* /*members*/,
                       size_t /*count*/, const Address* left, size_t left_count,
                       const Address* joined, size_t joined_count) {
    for (const auto list : {std::span(left, left_count), std::span(joined, joined_count)}) {
      if (std::ranges::count(list, The().pid_, &Address::pid) > 0) The().has_echo_ = true;
    }
  }

  const CorosyncLibrary cpg_{kLibcpg};
  const uint32_t pid_ = static_cast<uint32_t>(getpid());
  GroupConnection group_{cpg_};
  GroupName name_ = {};
  bool has_echo_ = false;              // the effect of the current step has been delivered
  std::vector<std::string> messages_;  // as in an answer
};

}  // namespace

std::string RequestForPeer(const Step& step) {
  Plan plan;
  plan.steps.push_back(step);
  std::string bytes;
  EncodePlan(plan, bytes);
  return bytes;
}

void ServeAsPeer(int channel) {
  signal(SIGPIPE, SIG_IGN);
  // Do not keep the connections of the parent open.
  const int own = 3;
  dup2(channel, own);
  close_range(own + 1, ~0U, 0);
  PeerProcess& process = PeerProcess::The();
  // libcpg prints a line whenever a large message has to wait.
  dup2(open("/dev/null", O_WRONLY), STDERR_FILENO);
  process.Run(MessageChannel(own));
}

}  // namespace init
}  // namespace cmapsim
