// Runs random calls and cluster events in a random cluster, and prints what a client then knows.
// services_test.sh compares the output with the simulated and with the real corosync.
//
//   services_differential FIRST_SEED COUNT SCRATCH_FILE
//
// The cluster settles after each event. The output has no ring ids, times, pids or intermediate
// rings, and no order of join lists.
#include <corosync/cfg.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <algorithm>
#include <chrono>
#include <cmapsim/test.hpp>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <memory>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace {

using namespace std::chrono_literals;  // NOLINT(google-build-using-namespace): units of time
using Nodes = std::vector<uint32_t>;

constexpr cpg_name kGroup = {1, "g"};
constexpr char kDevice[] = "device";

std::string TextOf(const auto& numbers) {
  std::string text;
  for (const auto number : numbers) text += (text.empty() ? "" : ",") + std::to_string(number);
  return "{" + text + "}";
}

void Print(const std::string& line) { std::puts(line.c_str()); }

struct Cluster {
  uint32_t size = 0;
  uint32_t local = 0;
  bool has_provider = true;
  bool has_device = false;
  std::string text;
};

Cluster RandomCluster(std::mt19937& random) {
  enum Kind : uint8_t { kPlain, kVotes, kTwoNode, kWaitForAll, kTieBreaker, kDeviceKind, kFree };
  const auto kind = static_cast<Kind>(random() % (kFree + 1));
  Cluster cluster = {.has_provider = kind != kFree, .has_device = kind == kDeviceKind, .text = {}};
  cluster.size = kind == kTwoNode      ? 2
                 : kind == kTieBreaker ? 2 + random() % 2 * 2
                                       : 2 + random() % 4;
  cluster.local = 1 + random() % cluster.size;
  cluster.text = "totem {\n version: 2\n cluster_name: c\n token: 1000\n}\nnodelist {\n";
  for (uint32_t id = 1; id <= cluster.size; ++id) {
    const std::string number = std::to_string(id);
    cluster.text += " node {\n  nodeid: " + number;
    cluster.text += "\n  ring0_addr: 10.0.0." + number + "\n";
    if (kind == kVotes)
      cluster.text += "  quorum_votes: " + std::to_string(1 + random() % 3) + "\n";
    cluster.text += " }\n";
  }
  cluster.text += "}\n";
  constexpr const char* kOptions[] = {"",
                                      "",
                                      " two_node: 1\n",
                                      " wait_for_all: 1\n",
                                      " auto_tie_breaker: 1\n",
                                      " device {\n  model: net\n  votes: 1\n }\n"};
  if (kind != kFree)
    cluster.text +=
        std::string("quorum {\n provider: corosync_votequorum\n") + kOptions[kind] + "}\n";
  return cluster;
}

// A client of all four services, which remembers its latest callbacks.
class Client {
 public:
  Client() {
    self_ = this;
    quorum_callbacks_t on_quorum = {&OnQuorum};
    cpg_callbacks_t on_group = {&OnMessage, &OnGroup};
    votequorum_callbacks_t on_votes = {};
    on_votes.votequorum_nodelist_notify_fn = &OnVoters;
    uint32_t type = 0;
    const int results[] = {
        quorum_initialize(&quorum_, &on_quorum, &type),
        quorum_trackstart(quorum_, CS_TRACK_CHANGES), cpg_initialize(&cpg_, &on_group),
        corosync_cfg_initialize(&cfg_, nullptr), votequorum_initialize(&votes_, &on_votes)};
    if (results[4] == CS_OK) votequorum_trackstart(votes_, 0, CS_TRACK_CHANGES);
    Print("connects " + TextOf(results) + " type " + std::to_string(type));
  }
  ~Client() {
    corosync_cfg_finalize(cfg_);
    cpg_finalize(cpg_);
    quorum_finalize(quorum_);
    if (votes_ != 0) votequorum_finalize(votes_);
  }
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  [[nodiscard]] cpg_handle_t cpg() const { return cpg_; }
  [[nodiscard]] votequorum_handle_t votes() const { return votes_; }
  [[nodiscard]] votequorum_ring_id_t ring() const { return ring_; }

  void PrintState(const Cluster& cluster) {
    cmapsim::Advance(200ms);
    quorum_dispatch(quorum_, CS_DISPATCH_ALL);
    cpg_dispatch(cpg_, CS_DISPATCH_ALL);
    if (votes_ != 0) votequorum_dispatch(votes_, CS_DISPATCH_ALL);
    int is_quorate = 0;
    quorum_getquorate(quorum_, &is_quorate);
    Print("  members " + TextOf(cmapsim::Members()) + " view " + TextOf(view_) + " voters " +
          TextOf(voters_) + " quorate " + TextOf(std::vector{is_quorate, is_quorate_}) + " group " +
          TextOf(group_) + " listed " + TextOf(ListedInGroup()));
    for (uint32_t id = 1; id <= cluster.size; ++id) PrintNode(id, cluster.local);
    messages_.clear();
  }

 private:
  [[nodiscard]] Nodes ListedInGroup() const {
    cpg_name group = kGroup;
    cpg_address members[CPG_MEMBERS_MAX];
    int count = 0;
    cpg_membership_get(cpg_, &group, members, &count);
    Nodes ids;
    for (int i = 0; i < count; ++i) ids.push_back(members[i].nodeid);
    return ids;
  }

  void PrintNode(uint32_t id, uint32_t local) {
    corosync_cfg_node_address_t addresses[2] = {};
    int count = 0;
    corosync_cfg_get_node_addrs(cfg_, id, 2, &count, addresses);
    std::string line = "  node " + std::to_string(id) + " addresses " + std::to_string(count) +
                       " said [" + messages_[id] + "]";
    votequorum_info info = {};
    if (votes_ != 0 && votequorum_getinfo(votes_, id, &info) == CS_OK) {
      // What corosync notes for the other nodes depends on the order of their messages.
      const bool is_local = id == local;
      line += " state,votes,expected,highest,total,quorum,flags " +
              TextOf(std::vector{info.node_state, info.node_votes,
                                 is_local ? info.node_expected_votes : 0, info.highest_expected,
                                 info.total_votes, info.quorum, info.flags});
    }
    Print(line);
  }

  static void OnQuorum(quorum_handle_t, uint32_t is_quorate, uint64_t, uint32_t count,
                       uint32_t* ids) {
    self_->is_quorate_ = static_cast<int>(is_quorate);
    self_->view_ = {ids, ids + count};
  }
  static void OnVoters(votequorum_handle_t, uint64_t, votequorum_ring_id_t ring, uint32_t count,
                       uint32_t* ids) {
    self_->ring_ = ring;
    self_->voters_ = {ids, ids + count};
  }
  static void OnMessage(cpg_handle_t, const cpg_name*, uint32_t node, uint32_t, void* data,
                        size_t size) {
    self_->messages_[node].append(static_cast<char*>(data), size).append(" ");
  }
  static void OnGroup(cpg_handle_t, const cpg_name*, const cpg_address* members, size_t count,
                      const cpg_address*, size_t, const cpg_address*, size_t) {
    self_->group_.clear();
    for (size_t i = 0; i < count; ++i) self_->group_.push_back(members[i].nodeid);
  }

  static inline Client* self_;
  quorum_handle_t quorum_ = 0;
  cpg_handle_t cpg_ = 0;
  corosync_cfg_handle_t cfg_ = 0;
  votequorum_handle_t votes_ = 0;
  votequorum_ring_id_t ring_ = {};
  int is_quorate_ = -1;
  Nodes view_;
  Nodes voters_;
  Nodes group_;
  std::map<uint32_t, std::string> messages_;
};

class Scenario {
 public:
  Scenario(const Cluster& cluster, std::mt19937& random) : cluster_(cluster), random_(random) {}

  void Run() {
    constexpr int kEvents = 8;
    Print("join " + std::to_string(cpg_join(client_->cpg(), &kGroup)));
    client_->PrintState(cluster_);
    for (int i = 0; i < kEvents; ++i) {
      const uint32_t kind = random_() % 16;
      kind < 7 ? ChangeMembership(kind) : kind < 11 ? Talk(kind) : ChangeVotes(kind);
      client_->PrintState(cluster_);
      if (!std::exchange(has_polled_, false)) continue;
      cmapsim::Advance(11s);  // the device times out
      client_->PrintState(cluster_);
    }
    for (const auto& [node, peer] : peers_) {
      std::string line = "peer " + std::to_string(node) + " got";
      for (const auto& message : peer.Received()) line += " " + message.data;
      Print(line);
    }
  }

 private:
  uint32_t OtherNode() {
    return (cluster_.local + random_() % (cluster_.size - 1)) % cluster_.size + 1;
  }

  void ChangeMembership(uint32_t kind) {
    const uint32_t node = OtherNode();
    const std::string id = std::to_string(node);
    if (kind < 3) {
      const bool joins = stopped_.erase(node) > 0;
      Print((joins ? "start " : kind == 0 ? "restart " : "stop ") + id);
      if (!joins && kind != 0) stopped_.insert(node);
      joins       ? cmapsim::JoinNode(node)
      : kind == 0 ? cmapsim::RestartNode(node)
                  : cmapsim::LeaveNode(node);
      peers_.erase(node);
    } else if (kind < 6 && !is_split_) {
      Nodes side = {node};
      if (const uint32_t second = OtherNode(); second != node) side.push_back(second);
      Print("cut " + TextOf(side));
      cmapsim::Partition({side});
      is_split_ = true;
    } else if (kind < 6) {
      Print("heal");
      cmapsim::Heal();
      is_split_ = false;
    } else {
      Print(node % 2 == 0 ? "restart the local node" : "stop and start the local node");
      client_.reset();
      if (node % 2 == 0) {
        cmapsim::RestartNode(cluster_.local);
      } else {
        cmapsim::Kill();
        cmapsim::Advance(5s);
        cmapsim::Start();
        cmapsim::Advance(3s);
      }
      client_ = std::make_unique<Client>();
      Print("join " + std::to_string(cpg_join(client_->cpg(), &kGroup)));
    }
  }

  void Talk(uint32_t kind) {
    std::string text = "m" + std::to_string(++messages_);
    const uint32_t node = OtherNode();
    const auto peer = peers_.find(node);
    if (kind == 7 || stopped_.contains(node)) {
      const iovec part = {text.data(), text.size()};
      Print("send " + std::to_string(cpg_mcast_joined(client_->cpg(), CPG_TYPE_AGREED, &part, 1)));
    } else if (peer != peers_.end() && kind == 8) {
      Print("peer leaves on " + std::to_string(node));
      peer->second.Leave();
      peers_.erase(peer);
    } else {
      Print("peer sends on " + std::to_string(node));
      peers_.try_emplace(node, node, "g").first->second.Send(text);
    }
  }

  void ChangeVotes(uint32_t kind) {
    const votequorum_handle_t votes = client_->votes();
    const uint32_t number = 1 + random_() % 6;
    const uint32_t node = 1 + random_() % cluster_.size;
    if (!cluster_.has_provider) return Talk(7);
    if (cluster_.has_device && kind < 14) {
      const int results[] = {votequorum_qdevice_register(votes, kDevice),
                             votequorum_qdevice_poll(votes, kDevice, number > 1, client_->ring())};
      Print("device " + TextOf(results));
      has_polled_ = true;
    } else if (is_split_ && kind < 15) {
      // If partitions disagree on the votes, the result of a merge depends on the order of the
      // token.
      Talk(7);
    } else if (kind < 14) {
      Print("expect " + std::to_string(number) + ": " +
            std::to_string(votequorum_setexpected(votes, number)));
    } else if (kind == 14) {
      Print("votes of " + std::to_string(node) + " " + std::to_string(number % 3) + ": " +
            std::to_string(votequorum_setvotes(votes, node, number % 3)));
    } else {
      Print("cancel wait_for_all");
      cmapsim::Set("quorum.cancel_wait_for_all", uint8_t{1});
    }
  }

  const Cluster& cluster_;
  std::mt19937& random_;
  std::unique_ptr<Client> client_ = std::make_unique<Client>();
  std::map<uint32_t, cmapsim::Peer> peers_;  // by node
  std::set<uint32_t> stopped_;
  bool is_split_ = false;
  bool has_polled_ = false;
  int messages_ = 0;
};

bool RunCase(uint32_t seed, const std::string& path) {
  std::mt19937 random(seed);
  const Cluster cluster = RandomCluster(random);
  std::ofstream(path) << cluster.text;
  Print("case " + std::to_string(seed) + ", local node " + std::to_string(cluster.local));
  Print(cluster.text);
  std::fflush(stdout);
  const cmapsim::Result result = cmapsim::Run("case", [&] {
    cmapsim::LoadConfig(path, cluster.local);
    Scenario(cluster, random).Run();
  });
  if (!result.passed) Print(result.message);
  return result.passed;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 4) return 2;
  const auto first = static_cast<uint32_t>(std::strtoul(argv[1], nullptr, 10));
  const auto count = static_cast<uint32_t>(std::strtoul(argv[2], nullptr, 10));
  bool passed = true;
  for (uint32_t seed = first; seed < first + count; ++seed)
    passed = RunCase(seed, argv[3]) && passed;
  return passed ? 0 : 1;
}
