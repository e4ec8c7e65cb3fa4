#include "sim/cluster/init/probes/probe.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/cluster/init/probes/link_counters.h"
#include "sim/cluster/init/probes/node_ids.h"
#include "sim/cluster/init/recorder.h"
#include "sim/world/init/corosync_client.h"
#include "sim/world/init/corosync_library.h"
#include "sim/world/init/corosync_types.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr GroupName kGroup = {7, "cmapsim"};

// All probes talk at the same instants, and when the group has changed: each message lets
// corosync's token go around for a while, which costs more than the message.
struct Pace {
  Nanos pause;
  int64_t in_a_row;
};
constexpr std::array<Pace, 3> kPaces = {{{kHour, 0}, {2 * kSecond, 3}, {kSecond, 20}}};
constexpr int kBetweenDispatches = 50;
// Each pass of the token brings a probe a few messages. In a larger cluster, a probe pauses to read
// several passes at once, because waking it for each would cost nearly as much as the daemons do.
constexpr int kMostNodesWithoutPause = 16;
constexpr Nanos kBetweenReads = 10 * kMillisecond;
// The limit of a message's default size: large enough that some take several datagrams.
constexpr size_t kLongest = 4000;

struct Head {
  uint32_t number;  // among those of its sender, from 1
  uint32_t size;
  int32_t look;  // the look that this message answers, or 0
};

// Each byte depends on sender, number and offset, so a mix of two messages is seen as damaged.
std::string MessageOf(const Head& head, uint32_t pid) {
  // Each byte is the top byte of a state of a linear congruential generator. For speed, advance
  // `kRow` states at once; they do not depend on each other.
  constexpr uint32_t kFactor = 1664525;
  constexpr uint32_t kAddend = 1013904223;
  constexpr size_t kRow = 32;
  std::array<uint32_t, kRow> states;
  uint32_t state = head.number * 2654435761U + pid;
  uint32_t row_factor = 1;
  uint32_t row_addend = 0;
  for (uint32_t& one : states) {
    one = state = state * kFactor + kAddend;
    row_factor *= kFactor;
    row_addend = row_addend * kFactor + kAddend;
  }
  std::string message(head.size + kRow, '\0');
  for (size_t at = 0; at < head.size; at += kRow) {
    std::array<char, kRow> row;
    for (size_t i = 0; i < kRow; ++i) {
      row[i] = static_cast<char>(states[i] >> 24);
      states[i] = states[i] * row_factor + row_addend;
    }
    std::memcpy(message.data() + at, row.data(), kRow);
  }
  message.resize(head.size);
  std::memcpy(message.data(), &head, sizeof head);
  return message;
}

// Global, because corosync's callbacks get no context pointer.
struct {
  int node = 0;
  ProbeState* probe_state = nullptr;
  bool has_news = false;        // the group has changed
  bool lacks_provider = false;  // no quorum provider, so only CMAP and CPG name the members
  uint32_t pid = 0;
  uint32_t last_said = 0;  // the number of the last message sent
  // The longest message that libcpg sends in one piece. A small memory footprint lowers it.
  uint32_t longest_whole = 0;
} own;

NodeSet NodesOfIds(std::span<const uint32_t> ids) {
  NodeSet nodes = 0;
  for (const uint32_t id : ids) nodes |= Only(NodeOfId(id));
  return nodes;
}

void OnQuorum(uint64_t /*handle*/, uint32_t quorate, uint64_t /*ring*/, uint32_t count,
              const uint32_t* ids) {
  own.probe_state->members = NodesOfIds({ids, count});
  own.probe_state->quorate = quorate != 0;
  Note(own.node, ev::Quorum{own.probe_state->quorate, own.probe_state->members});
}

void OnChange(uint64_t /*handle*/, const GroupName* /*group*/, const Address* members, size_t count,
              const Address* left, size_t left_count, const Address* joined, size_t joined_count) {
  for (const Address& one : std::span(left, left_count)) {
    Note(own.node, ev::Left{ProcessOf(one)});
  }
  for (const Address& one : std::span(joined, joined_count)) {
    one.reason == kByOwnCall ? Note(own.node, ev::Joins{ProcessOf(one)})
                             : Note(own.node, ev::Meets{ProcessOf(one)});
  }
  std::vector<int64_t> view;
  own.probe_state->group = 0;
  for (const Address& one : std::span(members, count)) {
    view.push_back(ProcessOf(one));
    own.probe_state->group |= Only(NodeOfId(one.node));
  }
  Note(own.node, ev::View{std::move(view)});
  own.has_news = true;
}

void OnRing(uint64_t /*handle*/, RingId ring, uint32_t count, const uint32_t* ids) {
  if (own.lacks_provider) OnQuorum(0, 1, 0, count, ids);
  Note(own.node, ev::Ring{ring.node, ring.sequence, NodesOfIds({ids, count})});
}

void OnMessage(uint64_t /*handle*/, const GroupName* /*group*/, uint32_t node, uint32_t pid,
               void* bytes, size_t size) {
  const int64_t sender = ProcessOf({node, pid, 0});
  Head head = {};
  if (size >= sizeof head) std::memcpy(&head, bytes, sizeof head);
  if (size < sizeof head || head.size != size ||
      MessageOf(head, pid) != std::string_view(static_cast<char*>(bytes), size)) {
    return Note(own.node, ev::Broken{sender});
  }
  ++own.probe_state->got;
  if (pid == own.pid && head.number == own.last_said) own.probe_state->is_owed = false;
  Note(own.node, ev::Got{sender, head.number, size > own.longest_whole ? size : 0});
  if (head.look != 0 && head.look == own.probe_state->look)
    own.probe_state->heard |= Only(NodeOfId(node));
}

[[noreturn]] void EndAsBlind() {
  own.probe_state->members = 0;
  Note(own.node, ev::Blind());
  _exit(0);
}

template <typename... Arguments>
void Insist(const CorosyncLibrary& library, const char* name, Arguments... arguments) {
  if (library.Insist(name, arguments...) != CS_OK) EndAsBlind();
}

class Probe {
 public:
  Probe(ProbeTraffic talk, ProbeState& probe_state)
      : talks_(talk != ProbeTraffic::kNone),
        pace_(kPaces[static_cast<size_t>(talk)]),
        state_(probe_state) {}

  [[noreturn]] void Run() {
    Connect();
    for (bool is_first = true;; is_first = false) {
      if (is_first || polled_[0].revents != 0) {
        Insist(quorum_, "quorum_dispatch", quorum_handle_, CS_DISPATCH_ALL);
      }
      if (polled_[1].fd >= 0) Insist(cpg_, "cpg_dispatch", cpg_handle_, CS_DISPATCH_ALL);
      if (state_.leaves && Has(state_.group, own.node)) {
        Insist(cpg_, "cpg_leave", cpg_handle_, &kGroup);
        EndAsBlind();
      }
      if (state_.answered != state_.look) ReportViewOfCluster();
      AwaitEventOrTime(SendDueMessages());
    }
  }

 private:
  void Connect() {
    uint32_t type = 0;
    auto* notify = &OnQuorum;
    Insist(quorum_, "quorum_initialize", &quorum_handle_, &notify, &type);
    own.lacks_provider = type == kQuorumFree;
    if (!own.lacks_provider)
      Insist(quorum_, "quorum_trackstart", quorum_handle_, kTrackCurrentAndChanges);
    Insist(quorum_, "quorum_fd_get", quorum_handle_, &polled_[0].fd);
    if (!talks_ && !own.lacks_provider) return;
    struct {
      int model = 1;
      decltype(&OnMessage) deliver = &OnMessage;
      decltype(&OnChange) change = &OnChange;
      decltype(&OnRing) ring = &OnRing;
      unsigned flags = 0;
    } model;
    Insist(cpg_, "cpg_model_initialize", &cpg_handle_, model.model, &model, nullptr);
    Insist(cpg_, "cpg_max_atomic_msgsize_get", cpg_handle_, &own.longest_whole);
    if (talks_) Insist(cpg_, "cpg_join", cpg_handle_, &kGroup);
    Insist(cpg_, "cpg_fd_get", cpg_handle_, &polled_[1].fd);
    if (!own.lacks_provider) return;
    Note(own.node, ev::NoProvider());
    const std::vector<uint32_t> ids = MembersInCmap();
    OnQuorum(0, 1, 0, static_cast<uint32_t>(ids.size()), ids.data());
  }

  static std::vector<uint32_t> MembersInCmap() {
    CorosyncClient client;
    if (!client.Load()) EndAsBlind();
    std::vector<uint32_t> ids = client.Members();
    client.Disconnect();
    return ids;
  }

  void ReportViewOfCluster() {
    const int look = state_.look;
    const NodeSet members = NodesOfIds(MembersInCmap());
    const std::optional<ev::Answers> answers = AskForQuorum();
    const std::vector<ev::Link> links = MeasureLinkTraffic(own.node, [this] {
      if (Has(state_.group, own.node)) SendOneMessage(0, 0);
    });
    if (look == state_.look) {
      Note(own.node, ev::Cmap{members});
      for (const ev::Link& link : links) Note(own.node, link);
      if (answers) Note(own.node, *answers);
    }
    state_.answered = look;
  }

  // Returns nothing if the daemon has no votequorum.
  [[nodiscard]] std::optional<ev::Answers> AskForQuorum() const {
    const CorosyncLibrary votes("libvotequorum.so.8");
    uint64_t handle = 0;
    std::array<void*, 3> callbacks = {};  // newer libraries crash without a callback table
    if (votes.Insist("votequorum_initialize", &handle, callbacks.data()) != CS_OK) return {};
    int quorate = 0;
    Insist(quorum_, "quorum_getquorate", quorum_handle_, &quorate);
    NodeSet members = 0;
    VoteInfo mine = {};
    for (int node = 0; node < TheNodes().count; ++node) {
      VoteInfo info = {};
      const uint32_t id = MachineAt(node).id;
      if (id == 0 || votes.Insist("votequorum_getinfo", handle, id, &info) != CS_OK) continue;
      if (info.state == kMemberState) members |= Only(node);
      if (node == own.node) mine = info;
    }
    votes.Call("votequorum_finalize", handle);
    return ev::Answers{quorate, (mine.flags & kQuorateFlag) != 0, members, mine.total,
                       mine.highest_expected};
  }

  // Returns false if the daemon takes no message at present.
  bool SendOneMessage(int64_t size, int look) {
    const size_t wanted = size != 0 ? static_cast<size_t>(size) : size_t{number_} * 977 % kLongest;
    const Head head = {number_, static_cast<uint32_t>(std::max(wanted, sizeof(Head))), look};
    std::string message = MessageOf(head, own.pid);
    own.last_said = number_;
    state_.is_owed = true;
    const iovec part = {message.data(), message.size()};
    const auto result = cpg_.Call("cpg_mcast_joined", cpg_handle_, kAgreed, &part, 1U);
    if (result == CS_ERR_TRY_AGAIN && state_.look != 0 && head.size > own.longest_whole)
      Note(own.node, ev::Unsent{head.size});
    if (result != CS_OK) return false;
    if (look != 0) Note(own.node, ev::Last{number_});
    ++number_;
    return true;
  }

  // Sends the messages that are due, and returns the time at which to call it again.
  Nanos SendDueMessages() {
    const Nanos now = WorldTime();
    if (!Has(state_.group, own.node)) return now + kHour;
    if (std::exchange(own.has_news, false) || now >= next_) {
      if (state_.look == 0) owed_ = pace_.in_a_row;
      next_ = (now / pace_.pause + 1) * pace_.pause;
    }
    for (int i = 0; i < kBetweenDispatches; ++i) {
      if (state_.says > 0) {
        if (!SendOneMessage(state_.size, 0)) return now + kReconnect;
        --std::atomic_ref(state_.says);
      } else if (owed_ > 0) {
        if (!SendOneMessage(0, 0)) return now + kReconnect;
        --owed_;
      } else if (const int look = state_.look; said_look_ != look) {
        if (!SendOneMessage(0, look)) return now + kReconnect;
        said_look_ = look;
      } else {
        return next_;
      }
    }
    return now;
  }

  void AwaitEventOrTime(Nanos instant) {
    const bool has_read = std::exchange(got_, state_.got) != state_.got;
    if (has_read && TheNodes().count > kMostNodesWithoutPause && instant > WorldTime()) {
      Sleep(std::min(kBetweenReads, instant - WorldTime()));
    }
    const timespec timeout = ToTimespec(std::max<Nanos>(instant - WorldTime(), 0));
    sigset_t none;
    sigemptyset(&none);
    ppoll(polled_.data(), polled_.size(), &timeout, &none);
    if (((polled_[0].revents | polled_[1].revents) & POLLHUP) != 0) EndAsBlind();
  }

  const CorosyncLibrary quorum_{"libquorum.so.5"};
  const CorosyncLibrary cpg_{"libcpg.so.4"};
  const bool talks_;
  const Pace pace_;
  ProbeState& state_;
  uint64_t quorum_handle_ = 0;
  uint64_t cpg_handle_ = 0;
  std::array<pollfd, 2> polled_ = {{{-1, POLLIN, 0}, {-1, POLLIN, 0}}};
  uint32_t number_ = 1;
  int64_t owed_ = 0;
  int64_t got_ = 0;  // `state_.got` at the last wait
  Nanos next_ = 0;
  int said_look_ = 0;
};

}  // namespace

void RunProbe(int node, ProbeTraffic talk, ProbeState& probe_state) {
  own.node = node;
  own.pid = static_cast<uint32_t>(getpid());
  own.probe_state = &probe_state;
  signal(kWake, [](int) {});
  signal(SIGPIPE, SIG_IGN);
  Probe watcher(talk, probe_state);
  // Discard stderr: libcpg prints a line whenever it waits between the parts of a long message.
  dup2(open("/dev/null", O_WRONLY), STDERR_FILENO);
  Note(node, ev::Watch{ProcessId(node, getpid())});
  watcher.Run();
}

}  // namespace init
}  // namespace cmapsim
