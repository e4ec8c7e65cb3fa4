#include "sim/cluster/init/probes/group_members.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <deque>
#include <span>
#include <string>
#include <vector>

#include "sim/cluster/init/probes/node_ids.h"
#include "sim/cluster/init/recorder.h"
#include "sim/core/text.h"
#include "sim/world/init/group_connection.h"

namespace cmapsim {
inline namespace init {
namespace {

struct Request {
  GroupName group;
  bool joins;
  bool finalizes;
};

struct Membership {
  GroupConnection connection;
  bool is_in = false;
  // The last join or leave has not come back as a membership change yet. The next one waits for
  // that, because libcpg would otherwise retry it without any pause.
  bool is_changing = false;
  bool owes_message = false;
};

class MemberProcess {
 public:
  [[noreturn]] void Run(int node, int requests) {
    node_ = node;
    self_ = ProcessId(node, getpid());
    signal(SIGPIPE, SIG_IGN);
    while (true) {
      for (Request request; read(requests, &request, sizeof request) == sizeof request;)
        waiting_.push_back(request);
      for (; !waiting_.empty() && !Of(waiting_.front().group.text()).is_changing;
           waiting_.pop_front())
        JoinOrLeave(waiting_.front());
      std::vector<pollfd> polled = {{requests, POLLIN, 0}};
      bool owes = false;
      for (auto& [name, group] : groups_) {
        if (group.owes_message) Send(name, group);
        owes = owes || group.owes_message;
        polled.push_back({group.connection.descriptor(), POLLIN, 0});
      }
      poll(polled.data(), polled.size(), owes ? kReconnect / kMillisecond : -1);
      auto next = polled.begin();
      for (auto& entry : groups_) {
        if ((++next)->revents == 0) continue;
        dispatched_ = entry.first;
        if (entry.second.connection.Dispatch() != CS_OK || (next->revents & POLLHUP) != 0) _exit(0);
      }
    }
  }

  // There is one instance, because libcpg's callbacks have no argument for a context.
  static MemberProcess& The() {
    static MemberProcess instance;
    return instance;
  }

 private:
  Membership& Of(const std::string& name) {
    return groups_.try_emplace(name, GroupConnection(cpg_)).first->second;
  }

  void JoinOrLeave(const Request& request) {
    const std::string name = request.group.text();
    Membership& group = Of(name);
    if (request.joins == group.is_in) return;
    Note(node_, ev::Asks{self_, name, request.joins});
    GroupConnection& connection = group.connection;
    cs_error_t result = request.joins ? connection.Open(&OnMessage, &OnChange) : CS_OK;
    if (request.finalizes) {
      result = connection.Close();
      group = {connection};
    } else if (result == CS_OK) {
      result = request.joins ? connection.Join(request.group) : connection.Leave(request.group);
      group.is_in = request.joins;
      group.is_changing = true;
      group.owes_message = false;
    }
    Note(node_, ev::Asks{self_, name, request.joins, result});
    if (result != CS_OK) _exit(0);
  }

  // The text has a number and the group, so that a receiver can tell which message it has got.
  void Send(const std::string& name, Membership& group) {
    if (group.connection.TryToSend(std::to_string(sent_ + 1) + " " + name) != CS_OK) return;
    group.owes_message = false;
    Note(node_, ev::Sends{self_, name, ++sent_});
  }

  static void OnMessage(uint64_t /*handle*/, const GroupName* told, uint32_t node, uint32_t pid,
                        void* bytes, size_t size) {
    const std::string& name = The().dispatched_;
    std::string_view text(static_cast<char*>(bytes), size);
    const int64_t number = ParseNumber<int64_t>(TakeTo(text, " ")).value_or(0);
    Note(The().node_, ev::Hears{The().self_, name, ProcessOf({node, pid, 0}),
                                text == name && told->text() == name ? number : 0});
  }

  static void OnChange(uint64_t /*handle*/, const GroupName* /*group*/, const Address* members,
                       size_t count, const Address* left, size_t left_count, const Address* joined,
                       size_t joined_count) {
    const std::string& name = The().dispatched_;
    Membership& group = The().groups_.at(name);
    ev::Sees sees = {The().self_, name, left_count > 0 && left->reason == kNodeDown, left_count,
                     joined_count};
    for (const auto list : {std::span(left, left_count), std::span(joined, joined_count),
                            std::span(members, count)}) {
      for (const Address& one : list) sees.processes.push_back(ProcessOf(one));
    }
    const auto is_self = [](const Address& one) { return ProcessOf(one) == The().self_; };
    if (std::ranges::any_of(
            group.is_in ? std::span(joined, joined_count) : std::span(left, left_count), is_self))
      group.is_changing = false;
    group.owes_message = group.is_in;
    Note(The().node_, std::move(sees));
  }

  const CorosyncLibrary cpg_{kLibcpg};
  int node_ = 0;
  int64_t self_ = 0;
  int64_t sent_ = 0;
  std::deque<Request> waiting_;
  std::map<std::string, Membership> groups_;
  std::string dispatched_;  // the group whose callbacks run
};

}  // namespace

void GroupMembers::Take(const ClusterStep& step) {
  Member& member = members_[step.process];
  if (member.pid < 0) {
    if (pipe2(member.pipe.data(), O_CLOEXEC | O_NONBLOCK) != 0) _exit(1);
    member.pid = node_.Fork();
    if (member.pid == 0) MemberProcess::The().Run(node_.index(), member.pipe[0]);
  }
  member.groups.erase(step.group);
  if (step.verb == Verb::kJoin) member.groups.insert(step.group);
  const Request request = {GroupName::Of(step.group), step.verb == Verb::kJoin,
                           step.by_cpg_finalize};
  if (write(member.pipe[1], &request, sizeof request) != sizeof request)
    Note(node_.index(),
         ev::Remark{"the test process skips this step, because it has too many pending steps"});
}

bool GroupMembers::HasJoined(const ClusterStep& step) const {
  const auto member = members_.find(step.process);
  bool has_joined = member != members_.end() && member->second.groups.contains(step.group);
  for (const ClusterStep& earlier : postponed_) {
    if (earlier.process == step.process && earlier.group == step.group)
      has_joined = earlier.verb == Verb::kJoin;
  }
  return has_joined;
}

void GroupMembers::NoteChild(pid_t pid) {
  std::erase_if(members_, [pid](const auto& entry) {
    if (entry.second.pid != pid) return false;
    for (const int end : entry.second.pipe) close(end);
    return true;
  });
}

void GroupMembers::EndAll() {
  postponed_.clear();
  while (!members_.empty()) {
    const pid_t pid = members_.begin()->second.pid;
    Backend().Kill(pid);
    NoteChild(pid);
  }
}

}  // namespace init
}  // namespace cmapsim
