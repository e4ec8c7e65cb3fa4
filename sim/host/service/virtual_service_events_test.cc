// Notifications: how they are carried, and what happens to those that find no space.

#include <gtest/gtest.h>

#include <string>

#include "sim/host/service/test_client.h"

namespace cmapsim {
inline namespace host {
namespace {

using cmap::CsError;
using Stage = VirtualConnection::Stage;

class ServiceEventsTest : public ServiceTest {};

INSTANTIATE_TEST_SUITE_P(Transports, ServiceEventsTest,
                         testing::Values(Transport::kShm, Transport::kSocket), TransportOf);

// Events that do not fit wait and keep their order. 64 values of 16 kB fit into a ring of 1 MiB,
// and 102 into the buffer of a socket.
TEST_P(ServiceEventsTest, EventsThatFindNoSpaceFollowLater) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(TrackMessage("test.", 1)), kOk);
    EXPECT_FALSE(service().has_queued());
    Fill();
    EXPECT_TRUE(service().has_queued());
    EXPECT_EQ(Queued(), GetParam() == Transport::kShm ? 86U : 48U);
    for (int i = 0; i < kManyEvents; ++i) {
      EXPECT_EQ(client.EventText(), "4 test." + std::to_string(100 + i));
      service().FlushQueues();
    }
    EXPECT_EQ(client.EventText(), "");
    EXPECT_FALSE(service().has_queued());
  });
}

TEST_P(ServiceEventsTest, AClientThatClosesLosesItsQueuedEvents) {
  Run([&] {
    TestClient one(*host_);
    TestClient two(*host_);
    ASSERT_EQ(one.SetUp() + two.SetUp(), 0);
    EXPECT_EQ(one.Call(TrackMessage("test.", 1)), kOk);
    Fill();
    EXPECT_TRUE(service().has_queued());
    one.Close();
    host_->Sleep(0);
    service().FlushQueues();
    EXPECT_FALSE(service().has_queued());
    EXPECT_EQ(one.c().stage, Stage::kGone);
    EXPECT_EQ(two.Call(GetMessage("test.100", 8)), static_cast<int>(CsError::kInvalidParam));
    EXPECT_EQ(two.c().stage, Stage::kEstablished);
  });
}

TEST_P(ServiceEventsTest, AStoppedServiceSendsNoQueuedEvents) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(TrackMessage("test.", 1)), kOk);
    Fill();
    const size_t queued = Queued();
    EXPECT_GT(queued, 0U);
    service().Stop();
    while (!client.Event().empty()) {
    }
    service().FlushQueues();
    EXPECT_EQ(Queued(), queued);
    service().Continue();
    service().FlushQueues();
    EXPECT_LT(Queued(), queued);
  });
}

// --- One transport alone

class EventsOverSockets : public ServiceTest {};
class EventsOverSharedMemory : public ServiceTest {};
INSTANTIATE_TEST_SUITE_P(All, EventsOverSockets, testing::Values(Transport::kSocket));
INSTANTIATE_TEST_SUITE_P(All, EventsOverSharedMemory, testing::Values(Transport::kShm));

TEST_P(EventsOverSockets, TheControlPageCountsWhatWasSent) {
  RunConnected([&](TestClient& client) {
    client.c().control[0] = 1;  // as libqb does when it sends
    EXPECT_EQ(client.Call(TrackMessage("test.", 1)), kOk);
    EXPECT_EQ(client.c().control[0], 0);
    EXPECT_EQ(client.c().control[2], 1);
    PeerSets("test.a");
    PeerSets("test.b");
    EXPECT_EQ(client.c().control[4], 2);
  });
}

// The count was observed with corosync 3.1.7, which was stopped before the client read anything.
TEST_P(EventsOverSockets, SmallEventsFillTheSendersBufferByTheMemoryThatTheyTake) {
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(TrackMessage("test.", 1)), kOk);
    for (int i = 0; i < 1639; ++i) PeerSets("test.a", std::string(1, static_cast<char>(i)));
    EXPECT_FALSE(service().has_queued());
    PeerSets("test.b");
    EXPECT_TRUE(service().has_queued());
    EXPECT_NE(client.Event(), "");
    service().FlushQueues();
    EXPECT_FALSE(service().has_queued());
  });
}

TEST_P(EventsOverSharedMemory, EachEventSendsAByteThatWaitsForSpace) {
  // A stream socket holds this many messages of one byte (stream_buffer.h).
  constexpr int kFit = 278;
  RunConnected([&](TestClient& client) {
    EXPECT_EQ(client.Call(TrackMessage("test.", 1)), kOk);
    for (int i = 0; i < kFit; ++i) PeerSets("test.a", std::to_string(i));
    EXPECT_FALSE(service().has_queued());
    for (int i = 0; i < 5; ++i) PeerSets("test.b", std::to_string(i));
    EXPECT_EQ(client.c().unsent_wakeups, 5U);
    EXPECT_TRUE(service().has_queued());
    EXPECT_EQ(client.ReadStream().size(), static_cast<size_t>(kFit));
    service().FlushQueues();
    EXPECT_EQ(client.ReadStream().size(), 5U);
    EXPECT_FALSE(service().has_queued());
  });
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
