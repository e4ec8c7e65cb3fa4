// Tests partitions, peers, cluster events and faults in other libraries than libcmap.
// cluster_api_test.sh runs them with the simulated corosync and with real daemons.
#include <corosync/cfg.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cmapsim/gtest.hpp>
#include <cmapsim/rapidcheck.hpp>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace {

using namespace std::chrono_literals;  // NOLINT(google-build-using-namespace): units of time
using Nodes = std::vector<uint32_t>;
using Texts = std::vector<std::string>;

// Records what the quorum service and the group "g" report.
class Client {
 public:
  Client() {
    self_ = this;
    quorum_callbacks_t on_quorum = {&OnQuorum};
    cpg_callbacks_t on_group = {&OnMessage, &OnGroup};
    uint32_t type = 0;
    EXPECT_EQ(quorum_initialize(&quorum, &on_quorum, &type), CS_OK);
    EXPECT_EQ(quorum_trackstart(quorum, CS_TRACK_CHANGES), CS_OK);
    EXPECT_EQ(cpg_initialize(&cpg, &on_group), CS_OK);
    EXPECT_EQ(cpg_join(cpg, &kGroup), CS_OK);
    cmapsim::Advance(1s);
    Dispatch();
  }
  ~Client() {
    cpg_finalize(cpg);
    quorum_finalize(quorum);
  }

  // It does not wait, so it shows that the events of a completed change are pending.
  Client& Dispatch() {
    EXPECT_EQ(quorum_dispatch(quorum, CS_DISPATCH_ALL), CS_OK);
    EXPECT_EQ(cpg_dispatch(cpg, CS_DISPATCH_ALL), CS_OK);
    return *this;
  }

  static constexpr cpg_name kGroup = {1, "g"};
  quorum_handle_t quorum = 0;
  cpg_handle_t cpg = 0;
  bool is_quorate = false;
  Nodes view;
  std::set<size_t> sizes;  // of all views
  Nodes group;
  Texts messages;

 private:
  static void OnQuorum(quorum_handle_t, uint32_t is_quorate, uint64_t, uint32_t count,
                       uint32_t* ids) {
    self_->is_quorate = is_quorate != 0;
    std::ranges::sort(self_->view = {ids, ids + count});
    self_->sizes.insert(count);
  }
  static void OnMessage(cpg_handle_t, const cpg_name*, uint32_t node, uint32_t, void* data,
                        size_t size) {
    self_->messages.push_back(std::to_string(node) + ":" +
                              std::string(static_cast<char*>(data), size));
  }
  static void OnGroup(cpg_handle_t, const cpg_name*, const cpg_address* members, size_t count,
                      const cpg_address*, size_t, const cpg_address*, size_t) {
    self_->group.clear();
    for (size_t i = 0; i < count; ++i) self_->group.push_back(members[i].nodeid);
    std::ranges::sort(self_->group);
  }

  static inline Client* self_;
};

testing::AssertionResult Has(const std::string& text, const std::string& part) {
  if (text.find(part) != text.npos) return testing::AssertionSuccess();
  return testing::AssertionFailure() << "expected \"" << part << "\" in:\n" << text;
}

std::string FailureOf(const std::function<void()>& body) {
  const cmapsim::Result result = cmapsim::Run("failing", body);
  return result.passed ? "passed" : result.message;
}

CMAPSIM_TEST(Cluster, SplitsAndMerges) {
  cmapsim::UseCluster(3, /*local_node=*/3);
  Client client;
  const cmapsim::Peer peer(1, "g");
  EXPECT_EQ(client.Dispatch().group, (Nodes{1, 3}));
  cmapsim::Partition({{1}});
  EXPECT_EQ(client.Dispatch().view, (Nodes{2, 3}));
  EXPECT_EQ(client.group, Nodes{3});
  EXPECT_TRUE(client.is_quorate);
  cmapsim::Partition({{1, 2}, {3}});
  EXPECT_EQ(cmapsim::Members(), Nodes{3});
  EXPECT_FALSE(client.Dispatch().is_quorate);
  peer.Send("unheard");
  cmapsim::Heal();
  EXPECT_EQ(client.Dispatch().group, (Nodes{1, 3}));
  EXPECT_EQ(client.messages, Texts());
  EXPECT_TRUE(client.is_quorate);
}

CMAPSIM_TEST(Cluster, ChangesAtOneMomentHappenTogether) {
  cmapsim::UseCluster(5);
  Client client;
  cmapsim::LeaveNodes({4, 5});
  for (const uint32_t node : {2, 3}) cmapsim::After(1s, [node] { cmapsim::LeaveNode(node); });
  cmapsim::Advance(30s);
  EXPECT_EQ(client.Dispatch().sizes, (std::set<size_t>{1, 3, 5}));
}

CMAPSIM_TEST(Cluster, ANodeThatAReloadHasAddedJoins) {
  Client client;
  cmapsim::Reload({{"nodelist.node.1.nodeid", uint32_t{7}},
                   {"nodelist.node.1.name", "string:\"late\""},
                   {"nodelist.node.1.ring0_addr", "string:\"late\""}});
  cmapsim::JoinNode(7);
  cmapsim::Peer(7, "g").Send("here");
  EXPECT_EQ(client.Dispatch().view, (Nodes{1, 7}));
  EXPECT_EQ(client.messages, Texts{"7:here"});
}

CMAPSIM_TEST(Cluster, ANodeRestartsRightAfterItsStart) {
  cmapsim::UseCluster(3, /*local_node=*/2);
  cmapsim::RestartNode(1);
  EXPECT_LT(cmapsim::Now(), 10s);
}

CMAPSIM_TEST(Cluster, StartAndReloadReturnWithTheNewMembership) {
  cmapsim::UseCluster(3);
  cmapsim::Kill();
  cmapsim::Start();
  EXPECT_EQ(cmapsim::Members(), (Nodes{1, 2, 3}));
  cmapsim::Reload({}, {"nodelist.node.2."});
  EXPECT_EQ(cmapsim::Members(), (Nodes{1, 2}));
}

CMAPSIM_TEST(Cluster, AReloadReachesEachPartition) {
  cmapsim::UseCluster(2);
  cmapsim::Partition({{2}});
  cmapsim::Reload({{"nodelist.node.2.nodeid", uint32_t{3}},
                   {"nodelist.node.2.name", "string:\"late\""},
                   {"nodelist.node.2.ring0_addr", "string:\"late\""}});
  cmapsim::Heal();
  cmapsim::JoinNode(3);
  EXPECT_EQ(cmapsim::Members(), (Nodes{1, 2, 3}));
}

TEST(Cluster, ARemovedNodeLeavesAndCannotJoin) {
  const std::string report = FailureOf([] {
    cmapsim::UseCluster(2);
    cmapsim::Reload({}, {"nodelist.node.1."});
    cmapsim::LeaveNode(2);
    if (cmapsim::Members() == Nodes{1}) cmapsim::JoinNode(2);
  });
  EXPECT_TRUE(Has(report, "invalid node id 2"));
}

CMAPSIM_TEST(Cluster, NodesThatWereKilledRestart) {
  cmapsim::UseCluster(2);
  cmapsim::Kill();
  cmapsim::RestartNode(1);
  corosync_cfg_handle_t cfg = 0;
  ASSERT_EQ(corosync_cfg_initialize(&cfg, nullptr), CS_OK);
  if (!cmapsim::IsRealCorosync()) {  // a real daemon's exit with 255 counts as its failure
    EXPECT_EQ(corosync_cfg_kill_node(cfg, 2, "test"), CS_OK);
    cmapsim::JoinNode(2);
    cmapsim::Advance(1min);
  }
  corosync_cfg_finalize(cfg);
  EXPECT_EQ(cmapsim::Members(), (Nodes{1, 2}));
}

CMAPSIM_TEST(Cluster, ListsAJoiningNodeIfTheTestHasNoNodelist) {
  if (cmapsim::IsRealCorosync()) GTEST_SKIP();
  cmapsim::JoinNode(2);
  cmapsim::Reload({{"totem.token", uint32_t{5000}}});
  EXPECT_EQ(Client().view, (Nodes{1, 2}));
}

TEST(Cluster, ComesFromAFileWithAnyLineEnds) {
  const std::string path = testing::TempDir() + "/pair.conf";
  std::ofstream(path) << "\xef\xbb\xbftotem {\r\n version: 2\r\n cluster_name: pair\r\n}\r\n"
                         "quorum {\r\n provider: corosync_votequorum\r\n two_node: 1\r\n}\r\n"
                         "nodelist {\r\n node {\r\n nodeid: 10\r\n ring0_addr: 10.0.0.1\r\n }\r\n"
                         " node {\r\n nodeid: 20\r\n ring0_addr: 10.0.0.2\r\n }\r\n}\r\n";
  cmapsim::RunTest([&] {
    cmapsim::UsePlan("cmapsim: 1\ntransport: socket\n");
    cmapsim::LoadConfig(path, 20);
    Client client;
    cmapsim::LeaveNode(10);
    EXPECT_EQ(client.Dispatch().view, Nodes{20});
    EXPECT_TRUE(client.is_quorate);
  });
}

CMAPSIM_TEST(Cluster, TakesThePlansSteps) {
  cmapsim::UsePlan(R"(cmapsim: 1
cluster: {nodes: 3, local_node: 2}
steps:
  - {op: join_group, node: 3, cpg_group: g}
  - {op: say, after: 5s, message: 'a\x00b'}
  - {op: cut, after: 10s, nodes: [3]}
  - {op: heal, after: 30s}
  - {op: leave_group, after: 50s}
  - {op: reset, after: 60s, node: 1}
)");
  Client client;
  EXPECT_EQ(client.group, (Nodes{2, 3}));
  cmapsim::Advance(25s);
  EXPECT_EQ(client.Dispatch().messages, Texts{std::string("3:a\0b", 5)});
  EXPECT_EQ(client.view, (Nodes{1, 2}));
  cmapsim::Advance(20s);
  EXPECT_EQ(client.Dispatch().group, (Nodes{2, 3}));
  cmapsim::Advance(30s);
  EXPECT_EQ(client.Dispatch().group, Nodes{2});
  EXPECT_EQ(cmapsim::Get<uint32_t>("runtime.members.1.join_count"), 2);
}

CMAPSIM_TEST(Peer, TalksUntilItsNodeRestarts) {
  cmapsim::UseCluster(2);
  Client client;
  const cmapsim::Peer peer(2, "g");
  const cmapsim::Peer with_null_byte(2, std::string("g", 2));
  const std::string large(3 << 20, 'x');
  for (const std::string& text : {std::string(), std::string("a \n\0:", 5), large}) peer.Send(text);
  with_null_byte.Send("for another group");
  // The large message does not fit into the client's ring at once.
  while (client.Dispatch().messages.size() < 3 && cmapsim::Now() < 10s) cmapsim::Advance(100ms);
  ASSERT_EQ(client.messages.size(), 3);
  EXPECT_EQ(client.messages[1], std::string("2:a \n\0:", 7));
  EXPECT_TRUE(client.messages[2] == "2:" + large);

  char byte = 'b';
  const iovec part = {&byte, 1};
  ASSERT_EQ(cpg_mcast_joined(client.cpg, CPG_TYPE_AGREED, &part, 1), CS_OK);
  cmapsim::Advance(1s);
  cmapsim::RestartNode(2);
  EXPECT_EQ(client.Dispatch().group, Nodes{1});
  EXPECT_EQ(client.view, (Nodes{1, 2}));
  const std::vector<cmapsim::Peer::Message> received = peer.Received();
  ASSERT_EQ(received.size(), 4);
  EXPECT_EQ(received[1].data, std::string("a \n\0:", 5));
  EXPECT_EQ(received[3].node, 1);
  EXPECT_EQ(received[3].pid, getpid());

  const cmapsim::Peer next(2, "g");
  EXPECT_EQ(client.Dispatch().group, (Nodes{1, 2}));
  next.Leave();
  EXPECT_EQ(client.Dispatch().group, Nodes{1});
}

TEST(Peer, FailsTheTestIfItCannotSend) {
  const auto send_after_failure = [] {
    cmapsim::UseCluster(2);
    const cmapsim::Peer peer(2, "g");
    cmapsim::LeaveNode(2);
    peer.Send("lost");
  };
  const std::string report = FailureOf(send_after_failure);
  EXPECT_TRUE(Has(report, "node 2 has left or restarted"));
  EXPECT_TRUE(Has(report, "cluster: {nodes: 2}"));
  EXPECT_TRUE(Has(report, "join_group CS_OK process=1 node=2 cpg_group=g"));
  EXPECT_EQ(FailureOf([&] {
              cmapsim::AllowUnreachedFaults();
              send_after_failure();
            }),
            "passed");
}

TEST(Cluster, NamesAWrongArgument) {
  EXPECT_TRUE(Has(FailureOf([] { cmapsim::UseCluster(3, 4); }), "there is no node 4"));
  EXPECT_TRUE(Has(FailureOf([] { cmapsim::Partition({{9}}); }), "invalid node id 9"));
  EXPECT_TRUE(Has(FailureOf([] { cmapsim::Partition({{1}, {1}}); }), "node 1 is listed twice"));
  EXPECT_TRUE(Has(FailureOf([] { cmapsim::LoadConfig("none.conf"); }), "none.conf: No such file"));
  EXPECT_TRUE(Has(FailureOf([] {
                    cmapsim::Advance(1s);
                    cmapsim::UseCluster(2);
                  }),
                  "at the start of the test"));
}

CMAPSIM_TEST(OtherLibraries, HaveFaultsAndTraces) {
  Client client;
  votequorum_handle_t votes = 0;
  corosync_cfg_handle_t cfg = 0;
  cmapsim::OnCall(votequorum_initialize).Fail(CS_ERR_TRY_AGAIN);
  cmapsim::OnCall(corosync_cfg_local_get).Nth(2).Fail(CS_ERR_BUSY);
  cmapsim::OnCall(cpg_dispatch).Delay(1min);
  EXPECT_EQ(votequorum_initialize(&votes, nullptr), CS_ERR_TRY_AGAIN);
  ASSERT_EQ(corosync_cfg_initialize(&cfg, nullptr), CS_OK);
  unsigned node = 0;
  EXPECT_EQ(corosync_cfg_local_get(cfg, &node), CS_OK);
  EXPECT_EQ(corosync_cfg_local_get(cfg, &node), CS_ERR_BUSY);
  corosync_cfg_finalize(cfg);
  client.Dispatch();
  EXPECT_GT(cmapsim::Now(), 1min);
  for (const char* const line : {" cpg_join handle=h2 group=g\n",
                                 " callback=quorum_notify_fn handle=h1 quorate=1 members=1\n",
                                 " callback=cpg_confchg_fn handle=h2 group=g members=1/",
                                 " CS_OK node=1\n", " function=corosync_cfg_local_get"})
    EXPECT_TRUE(Has(cmapsim::Trace(), line));
}

CMAPSIM_TEST(OtherLibraries, GetFaultsOfTheService) {
  Client client;
  char byte = 'b';
  const iovec part = {&byte, 1};
  cmapsim::Inject("service.multicast.refuse");
  EXPECT_EQ(cpg_mcast_joined(client.cpg, CPG_TYPE_AGREED, &part, 1), CS_ERR_TRY_AGAIN);
  cmapsim::Inject("service.event.delay, delay: 5s");
  EXPECT_EQ(cpg_mcast_joined(client.cpg, CPG_TYPE_AGREED, &part, 1), CS_OK);
  cmapsim::Advance(4s);
  EXPECT_EQ(client.Dispatch().messages, Texts());
  cmapsim::Advance(2s);
  EXPECT_EQ(client.Dispatch().messages, Texts{"1:b"});
  cmapsim::Inject("service.reply.error, error: CS_ERR_TRY_AGAIN");
  EXPECT_EQ(cpg_leave(client.cpg, &Client::kGroup), CS_ERR_TRY_AGAIN);
  cmapsim::Kill();
  int is_quorate = 0;
  EXPECT_EQ(quorum_getquorate(client.quorum, &is_quorate), CS_ERR_LIBRARY);
}

CMAPSIM_TEST(OtherLibraries, CallTheCallbacksOfEachModel) {
  static int calls = 0;
  cpg_model_v1_data_t of_cpg = {};
  of_cpg.cpg_totem_confchg_fn = [](cpg_handle_t, cpg_ring_id ring, uint32_t count,
                                   const uint32_t*) { calls += ring.nodeid == 1 && count == 1; };
  of_cpg.flags = CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF;
  quorum_model_v1_data_t of_quorum = {};
  of_quorum.nodelist_notify_fn = [](quorum_handle_t, quorum_ring_id, uint32_t count,
                                    const uint32_t* ids, uint32_t, const uint32_t*, uint32_t,
                                    const uint32_t*) { calls += count == 1 && ids[0] == 1; };
  votequorum_callbacks_t of_votes = {};
  of_votes.votequorum_quorum_notify_fn = [](votequorum_handle_t, uint64_t context, uint32_t,
                                            uint32_t,
                                            votequorum_node_t*) { calls += context == 7; };
  uint64_t cpg = 0;
  uint64_t quorum = 0;
  uint64_t votes = 0;
  uint32_t type = 0;
  cpg_model_initialize(&cpg, CPG_MODEL_V1, reinterpret_cast<cpg_model_data_t*>(&of_cpg), nullptr);
  quorum_model_initialize(&quorum, QUORUM_MODEL_V1,
                          reinterpret_cast<quorum_model_data_t*>(&of_quorum), &type, nullptr);
  votequorum_initialize(&votes, &of_votes);
  cpg_join(cpg, &Client::kGroup);
  quorum_trackstart(quorum, CS_TRACK_CURRENT);
  votequorum_trackstart(votes, 7, CS_TRACK_CURRENT);
  cmapsim::Advance(1s);
  cpg_dispatch(cpg, CS_DISPATCH_ALL);
  quorum_dispatch(quorum, CS_DISPATCH_ALL);
  votequorum_dispatch(votes, CS_DISPATCH_ALL);
  EXPECT_EQ(calls, 3);
  for (const char* const name :
       {"=cpg_totem_confchg_fn", "=nodelist_notify_fn", "=votequorum_quorum_notify_fn"})
    EXPECT_TRUE(Has(cmapsim::Trace(), name));
  cpg_finalize(cpg);
  quorum_finalize(quorum);
  votequorum_finalize(votes);
}

TEST(OtherLibraries, HaveLeakedConnections) {
  EXPECT_TRUE(Has(FailureOf([] {
                    cpg_handle_t handle = 0;
                    cpg_initialize(&handle, nullptr);
                  }),
                  "leaked 1 connection: handle h1 (cpg_initialize)."));
}

// The script runs it as an ordinary user.
CMAPSIM_TEST(Daemon, IsRoot) {
  const Client client;
  int fd = -1;
  ucred peer = {};
  socklen_t size = sizeof peer;
  ASSERT_EQ(cpg_fd_get(client.cpg, &fd), CS_OK);
  ASSERT_EQ(getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size), 0);
  EXPECT_EQ(peer.uid, 0);
  int pair[2];
  ASSERT_EQ(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
  ASSERT_EQ(getsockopt(pair[0], SOL_SOCKET, SO_PEERCRED, &peer, &size), 0);
  EXPECT_EQ(peer.uid, getuid());
  for (const int end : pair) close(end);
}

TEST(Blocked, EndsWithinMinutes) {
  const auto end_of = [](const std::function<void()>& body) {
    const cmapsim::Result result = cmapsim::Run("blocked", body);
    EXPECT_TRUE(Has(result.ending, "stall")) << result.message;
    const std::string& trace = result.trace;
    return std::chrono::nanoseconds(std::stoll(trace.substr(trace.rfind('\n', trace.size() - 2))));
  };
  EXPECT_LT(end_of([] { cpg_dispatch(Client().cpg, CS_DISPATCH_BLOCKING); }), 3min);
  EXPECT_LT(end_of([] {
              cmapsim::UseCluster(2);
              const Client client;
              cmapsim::Stop();
              unsigned node = 0;
              cpg_local_get(client.cpg, &node);  // libqb polls with a timeout of its own
            }),
            3min);
}

CMAPSIM_TEST(Blocked, OnPurposeIsAllowed) {
  Client client;
  EXPECT_EQ(poll(nullptr, 0, 200'000), 0);
  cmapsim::CatchSignal(SIGALRM, 0);
  alarm(200);
  pause();
  cmapsim::After(200s, [] { cmapsim::Peer(1, "g"); });
  EXPECT_EQ(cpg_dispatch(client.cpg, CS_DISPATCH_ONE), CS_OK);
  cmapsim::Inject("service.reply.delay, delay: 200s");
  cmapsim::Advance(200s);
  unsigned node = 0;
  EXPECT_EQ(cpg_local_get(client.cpg, &node), CS_OK);
}

CMAPSIM_TEST(Blocked, ByAnInjectedDelayIsAllowed) {
  cmapsim::UsePlan("{cmapsim: 1, horizon: 10s}");
  if (!cmapsim::IsRealCorosync()) GTEST_SKIP();
  cmapsim::Inject("service.reply.delay, delay: 30s");
  Client client;
  EXPECT_TRUE(client.is_quorate);
}

TEST(GeneratedFaults, AreShortWithRealDaemons) {
  std::chrono::nanoseconds longest{};
  rc::check([&] {
    for (const cmapsim::Fault& fault : *cmapsim::SomeFaults())
      longest = std::max(longest, fault.delay);
  });
  EXPECT_EQ(longest <= 2min, cmapsim::IsRealCorosync());
}

TEST(ClusterEvents, ArePossibleInTheirOrder) {
  using cmapsim::ClusterEvent;
  std::set<ClusterEvent::Kind> kinds;
  for (uint64_t seed = 0; seed < 500; ++seed) {
    const uint32_t size = 2 + seed % 4;
    const auto events = cmapsim::SomeClusterEvents(size, 2)(rc::Random(seed));
    std::vector<std::vector<ClusterEvent>> lists = {events.value()};
    for (const auto& smaller : rc::seq::take(10, events.shrinks()))
      lists.push_back(smaller.value());
    for (const std::vector<ClusterEvent>& list : lists) {
      std::set<uint32_t> gone;
      std::vector<Nodes> partitions;
      for (const ClusterEvent& event : list) {
        kinds.insert(event.kind);
        for (const uint32_t node : event.nodes) {
          ASSERT_TRUE(node >= 1 && node <= size && node != 2) << event;
          ASSERT_EQ(gone.erase(node) > 0, event.kind == ClusterEvent::kJoin) << event;
          if (event.kind == ClusterEvent::kLeave) gone.insert(node);
        }
        if (!event.nodes.empty()) continue;
        ASSERT_NE(event.partitions.size(), 1) << event;
        ASSERT_NE(std::exchange(partitions, event.partitions), event.partitions) << event;
      }
    }
  }
  EXPECT_EQ(kinds.size(), 5);
}

TEST(ClusterEvents, ShrinkToStatements) {
  std::string last;
  EXPECT_FALSE(rc::check([&] {
    const auto events = *cmapsim::SomeClusterEvents(2);
    if (std::ranges::count(events, cmapsim::ClusterEvent::kHeal, &cmapsim::ClusterEvent::kind) == 0)
      return;
    last = rc::toString(events);
    RC_FAIL();
  }));
  EXPECT_EQ(last, "cmapsim::Partition({{1}, {2}});\ncmapsim::Heal();");
}

TEST(ClusterEvents, KeepTheViewEqualToTheMembers) {
  EXPECT_TRUE(rc::check([] {
    const auto events = *cmapsim::SomeClusterEvents(3, 2);
    cmapsim::Property([&] {
      cmapsim::UseCluster(3, 2);
      Client client;
      const cmapsim::Peer peer(3, "g");
      for (const cmapsim::ClusterEvent& event : events) {
        event.Apply();
        RC_ASSERT(client.Dispatch().view == cmapsim::Members());
        peer.Send("perhaps");
      }
      const Nodes view = client.view;
      cmapsim::AwaitQuiet(events, 0s);
      RC_ASSERT(client.Dispatch().view == view);
    });
  }));
}

}  // namespace
