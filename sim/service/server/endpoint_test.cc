#include "sim/service/server/endpoint.h"

#include <gtest/gtest.h>
#include <signal.h>

#include <cerrno>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim::server {
namespace {

// Writes down what the endpoint does, with the second in which it does it. Messages are letters.
class EndpointTest : public testing::Test, public Endpoint::Below {
 protected:
  void Arm(const std::string& faults) {
    const auto plan = ParsePlan("cmapsim: 1\nfaults: [" + faults + "]\n", "test");
    ASSERT_TRUE(plan.has_value()) << plan.error();
    faults_ = plan->faults;
  }
  // Carries out a request that changes a key: it sends these events, and then a reply.
  void Request(Endpoint::ClientId client, const std::string& events = "") {
    if (!endpoint_.Admit(client)) return;
    endpoint_.CarryOut(client, 0, [&] {
      Events(client, events);
      std::string reply = "R" + std::to_string(endpoint_.request());
      endpoint_.Reply(client, reply);
    });
  }
  void Events(Endpoint::ClientId client, const std::string& events) {
    for (const char event : events) endpoint_.Event(client, {std::string(1, event)});
  }
  std::string DrainLog() { return std::exchange(done_, ""); }
  void AdvanceSeconds(int64_t seconds) {
    for (int64_t i = 0; i < seconds; ++i) {
      now_s_ += 1;
      for (const auto& [client, due_ns] : std::vector(wakes_)) {
        if (due_ns == Now()) endpoint_.Wake(client);
      }
    }
  }

  const Fault* Inject(FaultKind kind, int64_t occurrence, const wire::Changes& changes) {
    for (const Fault& fault : faults_) {
      if (fault.kind != kind || !InjectsAt(fault, occurrence)) continue;
      if (!changes || changes(fault)) return &fault;
    }
    return nullptr;
  }
  void Note(const std::string& what) { done_ += std::to_string(now_s_) + what + " "; }

  Nanos Now() override { return now_s_ * kSecond; }
  std::optional<uint64_t> SeedOfFaults() override {
    return faults_.empty() ? std::nullopt : std::optional<uint64_t>(1);
  }
  void SendReply(Endpoint::ClientId, std::string_view bytes) override {
    Note(std::string(bytes.substr(0, 2)));
  }
  bool SendEvent(Endpoint::ClientId, Parts parts, bool again) override {
    if (capacity_ == 0) return false;
    --capacity_;
    for (const std::string_view part : parts) Note(std::string(part) + (again ? "!" : ""));
    return true;
  }
  void WakeAt(Endpoint::ClientId client, Nanos due_ns) override {
    wakes_.emplace_back(client, due_ns);
  }
  void Close(Endpoint::ClientId) override { Note("close"); }
  bool Raise(int signal, std::optional<Nanos> undone_after_ns) override {
    Note((signal == SIGKILL ? "kill" : "stop") +
         (undone_after_ns ? std::to_string(*undone_after_ns / kSecond) : ""));
    return goes_on_;
  }

  std::vector<Fault> faults_;
  int64_t now_s_ = 0;
  int capacity_ = 100;
  bool goes_on_ = true;
  std::vector<std::pair<Endpoint::ClientId, Nanos>> wakes_;
  std::string done_;
  const wire::InjectFn inject_ = std::bind_front(&EndpointTest::Inject, this);
  Endpoint::Counts counts_;
  Endpoint endpoint_{*this, inject_, counts_};
};

TEST_F(EndpointTest, EventsWithoutSpaceWaitInOrder) {
  capacity_ = 1;
  Events(1, "abc");
  EXPECT_EQ(DrainLog(), "0a ");
  EXPECT_EQ(endpoint_.queued_bytes(), 2U);
  EXPECT_EQ(endpoint_.ClientWithLargestQueue(), 1);
  EXPECT_FALSE(endpoint_.Wake(1));
  capacity_ = 1;
  EXPECT_TRUE(endpoint_.Wake(1));
  Events(1, "d");
  capacity_ = 100;
  endpoint_.Wake(1);
  Events(1, "e");
  EXPECT_EQ(DrainLog(), "0b! 0c! 0d! 0e ");
  EXPECT_EQ(endpoint_.queued_bytes(), 0U);
  EXPECT_EQ(endpoint_.NextDue(), std::nullopt);
}

TEST_F(EndpointTest, DelaysKeepTheOrderOfMessages) {
  Arm("{fault: service.event.delay, nth: 1, delay: 9s}, "
      "{fault: service.event.delay, nth: 2, delay: 1s}, "
      "{fault: service.reply.delay, nth: 1, delay: 3s}");
  Request(1, "abc");
  Request(1);
  Request(2, "d");
  EXPECT_EQ(DrainLog(), "0d 0R3 ");
  EXPECT_EQ(endpoint_.NextDue(), 3 * kSecond);
  AdvanceSeconds(10);
  EXPECT_EQ(DrainLog(), "3R1 3R2 9a 9b 9c ");
}

TEST_F(EndpointTest, TheNewestOvertakenEventComesFirst) {
  Arm("{fault: service.event.reorder, nth: 1}, {fault: service.event.reorder, nth: 2}, "
      "{fault: service.event.duplicate, nth: 3}, {fault: service.event.drop, nth: 4}");
  Events(1, "abcde");
  EXPECT_EQ(DrainLog(), "0c 0c 0b 0a 0e ");
}

// Servers give the number of a client that is gone to another one.
TEST_F(EndpointTest, AnOvertakenEventGoesWithItsClient) {
  Arm("{fault: service.event.reorder, nth: 1}");
  Events(1, "a");
  endpoint_.Forget(1);
  Events(1, "b");
  EXPECT_EQ(DrainLog(), "0b ");
}

TEST_F(EndpointTest, AReplyOvertakesTheEventsOfItsRequest) {
  Arm("{fault: service.reply.reorder, nth: 1}");
  Request(1, "ab");
  Request(1, "c");
  EXPECT_EQ(DrainLog(), "0R1 0a 0b 0c 0R2 ");
}

TEST_F(EndpointTest, OneRequestEndsTheProcessOnce) {
  Arm("{fault: service.process.stop, nth: 1}, {fault: service.process.pause, nth: 1, delay: 2s}, "
      "{fault: service.process.restart, nth: 2, delay: 5s}, "
      "{fault: service.connection.close, nth: 3}, {fault: service.process.kill, nth: 4}");
  for (int i = 0; i < 4; ++i) Request(1);
  EXPECT_EQ(DrainLog(), "0stop 0R1 0kill5 0R2 0close 0kill 0R4 ");
}

// On the virtual host a stopped process reads the request again.
TEST_F(EndpointTest, ARequestThatIsReadAgainIsTheSame) {
  Arm("{fault: service.process.pause, nth: 1, delay: 2s}");
  goes_on_ = false;
  Request(1);
  Request(2);
  Request(1);
  EXPECT_EQ(DrainLog(), "0stop2 0R2 0R1 ");
  EXPECT_EQ(counts_.requests, 2);
}

TEST_F(EndpointTest, ADelayedConnectionKeepsItsNumber) {
  Arm("{fault: service.accept.delay, nth: 1, delay: 2s}, "
      "{fault: service.accept.refuse, nth: 1, errno: EAGAIN}");
  EXPECT_EQ(endpoint_.Accept(1), 2 * kSecond);
  EXPECT_EQ(endpoint_.Accept(2), std::nullopt);
  EXPECT_EQ(endpoint_.Refusal(2), 0);
  EXPECT_EQ(endpoint_.Refusal(1), EAGAIN);
}

}  // namespace
}  // namespace cmapsim::server
