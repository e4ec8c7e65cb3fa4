// The service's process, as a client sees it: its set-up, requests and replies, and its end.
// The plans of fixtures/plans/faults show what faults do to it.
#include "sim/host/service/virtual_service.h"

#include <gtest/gtest.h>

#include <cerrno>
#include <string>

#include "sim/host/service/test_client.h"

namespace cmapsim {
inline namespace host {
namespace {

using cmap::CsError;
using Stage = VirtualConnection::Stage;

class VirtualServiceTest : public ServiceTest {};

INSTANTIATE_TEST_SUITE_P(Transports, VirtualServiceTest,
                         testing::Values(Transport::kShm, Transport::kSocket), TransportOf);

// --- Set-up

TEST_P(VirtualServiceTest, HalfASetUpIsNotAnswered) {
  Run([&] {
    TestClient client(*host_);
    std::string bytes(wire::kSetupRequestSize, '\0');
    wire::Store<int32_t>(bytes.data(), 0, wire::kAuthenticate);
    service().OnStreamBytes(client.connection(), bytes.substr(0, 10));
    host_->Sleep(kSecond);
    EXPECT_EQ(client.ReadStream(), "");
    service().OnStreamBytes(client.connection(), bytes.substr(10));
    host_->Sleep(0);
    EXPECT_EQ(client.Join(), 0);
  });
}

TEST_P(VirtualServiceTest, AClientThatSendsNonsenseIsDisconnected) {
  Run([&] {
    TestClient client(*host_);
    client.SendSetup(7);
    host_->Sleep(0);
    EXPECT_EQ(client.ReadStream(), "");
    EXPECT_TRUE(client.stream().ended());
    EXPECT_EQ(client.c().stage, Stage::kGone);
  });
}

TEST_P(VirtualServiceTest, ConnectionsAreCounted) {
  Run([&] {
    for (size_t i = 0; i < kServiceConnections; ++i) {
      EXPECT_EQ(service().Connect(nullptr), static_cast<int>(i));
    }
    EXPECT_EQ(service().Connect(nullptr), -ECONNREFUSED);
    EXPECT_EQ(service().connection_count(), static_cast<int>(kServiceConnections));
  });
  Run([&] { EXPECT_EQ(service().connection_count(), 0); });
}

// --- Requests

TEST_P(VirtualServiceTest, AnUnknownRequestIsAnError) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(Message(static_cast<wire::Operation>(77), 24, "")),
              static_cast<int>(CsError::kInvalidParam));
  });
}

// The sizes are those of corosync 3.1.7.
TEST_P(VirtualServiceTest, AReplyThatIsTooLargeNeverComes) {
  struct Case {
    uint32_t max_message;
    uint64_t shm, socket;  // the client's largest buffer that gets a reply
  };
  for (const Case& c : {Case{4096, 8140, 212920}, Case{1 << 20, 1052620, 2097080}}) {
    Run([&] {
      TestClient client(*host_);
      ASSERT_EQ(client.SetUp(c.max_message), 0);
      EXPECT_EQ(wire::Load<uint32_t>(client.answer().data(), 28), c.max_message);
      EXPECT_EQ(client.Call(SetMessage("test.a", "abc")), kOk);
      const uint64_t largest = GetParam() == Transport::kShm ? c.shm : c.socket;
      EXPECT_EQ(client.Call(GetMessage("test.a", largest)), kOk);
      EXPECT_EQ(client.Call(GetMessage("test.a", largest + 1)), 0);
      EXPECT_EQ(client.Call(GetMessage("test.a", 8)), kOk);
    });
  }
}

// Each line is what corosync 3.1.7 with libqb 2.0.6 answered.
TEST_P(VirtualServiceTest, ARequestWithAWrongSizeIsReadAsLibqbReadsIt) {
  constexpr int kRefused = static_cast<int>(CsError::kInvalidParam), kGone = 0;
  struct Case {
    int32_t size;
    int shm, socket;
  };
  constexpr Case kCases[] = {{288, kOk, kOk},
                             {24, kOk, kNotExist},  // the name is not read
                             {1, kOk, kNotExist},
                             {0, kOk, kGone},
                             {-1, kOk, kOk},
                             {-2, kRefused, kRefused},
                             {2 << 20, kOk, kOk},
                             {3990740, kOk, kOk},
                             {3990741, kRefused, kRefused}};
  for (const Case& c : kCases) {
    RunConnected([&](TestClient& client) {
      PeerSets("test.a");
      std::string get = GetMessage("test.a", 4);
      wire::Store<int32_t>(get.data(), 8, c.size);
      const int expected = GetParam() == Transport::kShm ? c.shm : c.socket;
      EXPECT_EQ(client.Call(get), expected) << c.size;
      EXPECT_EQ(client.stream().ended(), expected == kGone) << c.size;
    });
  }
}

TEST_P(VirtualServiceTest, AShortRequestHasWhatLiesBehindIt) {
  RunConnected([&](TestClient& client) {
    PeerSets("test.a");
    std::string get = GetMessage("test.a", 4);
    get.resize(24);
    EXPECT_EQ(client.Call(get), kNotExist);
    EXPECT_EQ(client.Call(GetMessage("test.a", 4)), kOk);
    // Over sockets, the service's buffer still holds the key of the previous request.
    EXPECT_EQ(client.Call(get), GetParam() == Transport::kShm ? kNotExist : kOk);
  });
}

TEST_P(VirtualServiceTest, ARequestToDisconnectEndsTheConnection) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(Message(static_cast<wire::Operation>(-3), 24, "")), 0);
    EXPECT_TRUE(client.stream().ended());
  });
}

TEST_P(VirtualServiceTest, FlowControlTellsOfASynchronisation) {
  RunConnected([&](TestClient& client) {
    const auto flow = [&] {
      return GetParam() == Transport::kSocket
                 ? client.c().control[1]
                 : wire::Load<int32_t>(client.c().block->client.header(kRequestRing), 8240);
    };
    Step sync;
    sync.op = Op::kSync;
    sync.duration_ns = kSecond;
    PeerSets("test.a");
    EXPECT_EQ(flow(), 0);
    EXPECT_EQ(service().CarryOut(sync), CsError::kOk);
    EXPECT_EQ(flow(), 2);
    EXPECT_EQ(client.Call(GetMessage("test.a", 4)), 0);
    host_->Sleep(2 * kSecond);
    EXPECT_EQ(flow(), 0);
    EXPECT_EQ(client.ReplyError(), kOk);
  });
}

// --- Its end

TEST_P(VirtualServiceTest, AKillEndsAllConnections) {
  Run([&] {
    TestClient waits(*host_);
    TestClient idle(*host_);
    TestClient connects(*host_);
    ASSERT_EQ(waits.SetUp() + idle.SetUp(), 0);
    EXPECT_EQ(waits.Send(SetMessage("test.a", "x")), 0);
    connects.SendSetup();
    service().Kill();
    EXPECT_FALSE(service().alive());
    for (TestClient* client : {&waits, &idle, &connects}) {
      EXPECT_EQ(client->c().stage, Stage::kGone);
      EXPECT_TRUE(client->stream().ended());
    }
    EXPECT_EQ(idle.stream().TakeError(), 0);
    EXPECT_EQ(connects.stream().TakeError(), ECONNRESET) << "what it had sent was not read";
    host_->Sleep(kSecond);
    EXPECT_EQ(waits.Reply(), "");
    EXPECT_EQ(connects.ReadStream(), "");
    EXPECT_EQ(service().Connect(nullptr), -ECONNREFUSED);
    Step step;
    step.op = Op::kDelete;
    step.key = "test.a";
    EXPECT_EQ(service().CarryOut(step), CsError::kLibrary);
  });
}

TEST_P(VirtualServiceTest, ANewProcessKnowsNothingOfTheOld) {
  Run([&] {
    TestClient old(*host_);
    ASSERT_EQ(old.SetUp(), 0);
    EXPECT_EQ(old.Call(TrackMessage("test.", 1)), kOk);
    EXPECT_EQ(old.Call(SetMessage("test.a", "x")), kOk);
    EXPECT_EQ(old.EventText(), "4 test.a");
    EXPECT_EQ(service().pid(), 1000);
    service().Start();
    EXPECT_EQ(service().pid(), 1000) << "it runs";
    service().Kill();
    service().Start();
    EXPECT_TRUE(service().alive());
    EXPECT_EQ(service().pid(), 1001);
    TestClient fresh(*host_);
    ASSERT_EQ(fresh.SetUp(), 0);
    EXPECT_EQ(fresh.connection(), 1);
    EXPECT_EQ(fresh.Call(GetMessage("test.a", 8)), kNotExist);
    PeerSets("test.b");
    EXPECT_EQ(old.EventText(), "");
    EXPECT_EQ(old.c().stage, Stage::kGone);
  });
}

TEST_P(VirtualServiceTest, AStoppedServiceAnswersWhenItGoesOn) {
  Run([&] {
    TestClient client(*host_);
    TestClient connects(*host_);
    ASSERT_EQ(client.SetUp(), 0);
    service().Stop();
    EXPECT_TRUE(service().stopped());
    EXPECT_TRUE(service().alive());
    connects.SendSetup();
    EXPECT_EQ(client.Send(GetMessage("test.a", 8)), 0);
    EXPECT_EQ(client.Send(SetMessage("test.a", "x")), 0);
    host_->Sleep(kSecond);
    EXPECT_EQ(client.Reply(), "");
    EXPECT_EQ(connects.Join(), 1);
    service().Continue();
    host_->Sleep(0);
    EXPECT_EQ(client.ReplyError(), kNotExist);
    EXPECT_EQ(client.ReplyError(), kOk);
    EXPECT_EQ(connects.Join(), 0);
  });
}

TEST_P(VirtualServiceTest, AStoppedServiceThatIsKilledDoesNotGoOn) {
  RunConnected([&](TestClient& client) {
    service().Stop();
    EXPECT_EQ(client.Send(SetMessage("test.a", "x")), 0);
    host_->Sleep(0);
    service().Kill();
    service().Continue();
    EXPECT_FALSE(service().stopped());
    host_->Sleep(0);
    EXPECT_EQ(client.Reply(), "");
    service().Stop();
    EXPECT_FALSE(service().stopped()) << "a dead one cannot stop";
  });
}

TEST_P(VirtualServiceTest, AStreamThatIsShutForWritingTakesNoMore) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.stream().Shutdown(SHUT_WR), 0);
    EXPECT_EQ(client.stream().Write("x"), -EPIPE);
  });
}

TEST_P(VirtualServiceTest, AStreamThatIsShutForReadingHasItsEnd) {
  RunConnected([&](TestClient& client) {
    char byte = 0;
    EXPECT_EQ(client.stream().Shutdown(SHUT_RD), 0);
    EXPECT_EQ(client.stream().Readiness(), POLLIN | POLLOUT | POLLRDHUP);
    EXPECT_EQ(client.stream().Read(&byte, 1, false), 0);
  });
}

TEST_P(VirtualServiceTest, APathNamesItsConnection) {
  Run([&] {
    TestClient clients[] = {TestClient(*host_), TestClient(*host_), TestClient(*host_)};
    for (TestClient& client : clients) EXPECT_EQ(client.SetUp(), 0);
    for (TestClient& client : clients) {
      const std::string directory(client.c().Directory());
      EXPECT_TRUE(directory.starts_with("/dev/shm/qb-1000-4242-")) << directory;
      EXPECT_EQ(&Entry(directory).connection(), &client.c());
      EXPECT_EQ(service().FindConnection(directory + "/file"), client.connection());
      EXPECT_EQ(service().FindConnection(directory + "0"), -1);
    }
    for (const char* const path : {"/dev/shm", "/dev/shm/qb-", "/dev/shm/qb-1-1-1-000001/qb"}) {
      EXPECT_EQ(service().FindConnection(path), -1) << path;
    }
  });
}

TEST_P(VirtualServiceTest, TheEndOfAPauseContinuesOnlyThatProcess) {
  Run([&] {
    const int old = service().pid();
    service().Kill();
    service().Start();
    service().Stop();
    service().RunEvent(
        {.kind = static_cast<uint32_t>(TimelineEventKind::kServiceContinue), .a = old});
    EXPECT_TRUE(service().stopped());
    service().RunEvent(
        {.kind = static_cast<uint32_t>(TimelineEventKind::kServiceContinue), .a = service().pid()});
    EXPECT_FALSE(service().stopped());
  });
}

// --- Files

TEST_P(VirtualServiceTest, AConnectionHasFilesInADirectory) {
  RunConnected([&](TestClient& client) {
    const std::string base = client.c().base;
    const std::string directory(client.c().Directory());
    EXPECT_TRUE(Entry(directory).is_directory());
    EXPECT_EQ(Entry(base + "-nothing-cmap-header").error(), -ENOENT);
    EXPECT_EQ(Entry(directory).RemoveDirectory(), -ENOTEMPTY);
    int files = 0;
    for (const std::string& path : client.c().paths) {
      if (Entry(path).error() != 0) continue;
      ++files;
      struct stat status;
      Entry(path).Stat(&status);
      EXPECT_GT(status.st_size, 0);
      EXPECT_EQ(Entry(path + "/below").error(), -ENOTDIR);
      EXPECT_EQ(Entry(path).Unlink(), 0);
    }
    EXPECT_EQ(files, GetParam() == Transport::kShm ? 6 : 1);
    EXPECT_EQ(Entry(directory).RemoveDirectory(), 0);
    EXPECT_EQ(Entry(directory).error(), -ENOENT);
  });
}

// --- One transport alone

class ServiceOverSockets : public ServiceTest {};
class ServiceOverSharedMemory : public ServiceTest {};
INSTANTIATE_TEST_SUITE_P(All, ServiceOverSockets, testing::Values(Transport::kSocket));
INSTANTIATE_TEST_SUITE_P(All, ServiceOverSharedMemory, testing::Values(Transport::kShm));

// The service connects back when it sends its first reply. Then only the sender's buffer counts.
TEST_P(ServiceOverSockets, ElevenRequestsFitBeforeTheFirstReplyAndManyAfterIt) {
  RunConnected([&](TestClient& client) {
    const auto fill = [&client] {
      int sent = 0;
      while (client.Send(GetMessage("test.a", 8)) == 0) ++sent;
      return sent;
    };
    EXPECT_EQ(fill(), 11);
    host_->Sleep(0);
    EXPECT_EQ(fill(), 167);  // 212992 bytes, and 1280 for each request
  });
}

TEST_P(ServiceOverSockets, AClosedConnectionRefusesDatagrams) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(service().FindConnectionOfServiceSocket(client.c().base + "-cmap-request"), 0);
    EXPECT_EQ(service().FindConnectionOfServiceSocket(client.c().base + "-cmap-event-tx"), 0);
    EXPECT_EQ(service().FindConnectionOfServiceSocket(client.c().base + "-cmap-response"), -1);
    service().Kill();
    EXPECT_EQ(service().FindConnectionOfServiceSocket(client.c().base + "-cmap-request"), -1);
    EXPECT_EQ(client.Send(GetMessage("test.a", 8)), ECONNREFUSED);
  });
}

TEST_P(ServiceOverSockets, ADatagramTooShortForAHeadEndsTheConnection) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(GetMessage("test.a", 4).substr(0, 15)), 0);
    EXPECT_TRUE(client.stream().ended());
  });
}

TEST_P(ServiceOverSharedMemory, AnEmptyChunkHoldsUpAllBehindIt) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(GetMessage("test.a", 4).substr(0, 4)), kNotExist);
    EXPECT_EQ(client.Call(""), 0);
    EXPECT_EQ(client.Call(GetMessage("test.a", 4)), 0);
    EXPECT_FALSE(client.stream().ended());
  });
}

TEST_P(ServiceOverSharedMemory, AByteWithoutARequestIsIgnored) {
  RunConnected([&](TestClient& client) {
    service().OnStreamBytes(client.connection(), "xyz");
    host_->Sleep(0);
    EXPECT_EQ(client.c().wakeups, 0U);
    EXPECT_EQ(client.c().stage, Stage::kEstablished);
    EXPECT_EQ(client.Call(SetMessage("test.a", "x")), kOk);
  });
}

TEST_P(ServiceOverSharedMemory, AClosedConnectionReleasesItsRings) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Ring(kRequestRing).References(), 1);
    client.Close();
    host_->Sleep(0);
    for (const RingIndex ring : {kRequestRing, kResponseRing, kEventRing}) {
      EXPECT_EQ(client.Ring(ring).References(), 0);
    }
    EXPECT_EQ(Entry(client.c().Directory()).error(), -ENOENT);
  });
}

TEST_P(ServiceOverSharedMemory, CuttingAFileShortKillsTheServiceAtTheNextRequest) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Send(SetMessage("test.a", "x")), 0);
    EXPECT_EQ(Entry(client.c().base + "-request-cmap-data").Truncate(0), 0);
    EXPECT_TRUE(service().alive());
    host_->Sleep(0);
    EXPECT_FALSE(service().alive());
  });
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
