// The layer of the CMAP service that injects faults, and delays and queues messages. All servers
// share it, so they behave alike. It has neither sockets nor a clock: each server provides them by
// implementing Endpoint::Below.
//
//   Endpoint endpoint(below, inject, counts);
//   const auto delay = endpoint.Accept(client);        // answer its set-up that much later
//   if (const int error = endpoint.Refusal(client)) ...
//   if (endpoint.Admit(client)) {                      // a request has come
//     endpoint.CarryOut(client, request.id, [&] { endpoint.Reply(client, Answer(request)); });
//   }
//   endpoint.Event(client, {head, new_value, old_value});    // also while a request is carried out
//
// Events that find no space, and messages that a fault delays, wait here. Without faults, messages
// for which there is space pass by without a copy.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/fault.h"
#include "sim/service/wire/message_faults.h"

namespace cmapsim::server {

using Parts = std::initializer_list<std::string_view>;

// Replaces the step's number in an order (planned_service.h) that arms a fault. The service then
// acts as if its oldest client had sent a request.
inline constexpr int64_t kAtOnce = -1;
// These replace the step's number in a question of a test. Real daemons answer the first two too.
// The answer has the ids of the local node's members: "CS_OK 1 2".
inline constexpr int64_t kAsksForMembers = -3;
// The answer has the messages that the step's `process` has received, without the first `context`
// ones. Each has its node, its pid and its escaped bytes: "CS_OK 1:104:vote 3:131:a\x20b".
inline constexpr int64_t kAsksForMessages = -4;
// The answer is kUnsettled until a change of the membership is complete, and then CS_OK.
inline constexpr int64_t kAsksIfSettled = -5;
inline constexpr std::string_view kUnsettled = "unsettled";

class Endpoint {
 public:
  using ClientId = int64_t;

  // What faults count. It outlives a process that is killed and started again.
  struct Counts {
    int64_t connections = 0;
    int64_t requests = 0;
    int64_t events = 0;
    int64_t chunks = 0;

    [[nodiscard]] int64_t Of(FaultCounts counted) const;
  };

  class Below {
   public:
    virtual ~Below() = default;
    [[nodiscard]] virtual Nanos Now() = 0;
    // The plan's seed if it has faults, else nothing.
    [[nodiscard]] virtual std::optional<uint64_t> SeedOfFaults() = 0;
    // A reply that cannot be sent is lost: corosync does not check either.
    virtual void SendReply(ClientId client, std::string_view bytes) = 0;
    // Returns false if there is no space now; the server calls Wake when there may be. `again`: the
    // event found no space before. Corosync then refuses it if it is larger than the connection
    // allows, and the events after it wait for ever (observed, 3.1.7).
    [[nodiscard]] virtual bool SendEvent(ClientId client, Parts parts, bool again) = 0;
    // Calls Wake at this instant.
    virtual void WakeAt(ClientId client, Nanos due_ns) = 0;
    virtual void Close(ClientId client) = 0;
    // Raises SIGKILL or SIGSTOP in the service's process. After `undone_after_ns` another process
    // starts or continues it; nothing: never. Returns true if the process goes on with the request,
    // and false if it will read the request again.
    [[nodiscard]] virtual bool Raise(int signal, std::optional<Nanos> undone_after_ns) = 0;
  };

  // All must outlive this object.
  Endpoint(Below& below, const wire::InjectFn& inject, Counts& counts)
      : below_(below), inject_(inject), counts_(counts) {}

  // A client asks for a connection. Nothing: it is answered now.
  [[nodiscard]] std::optional<Nanos> Accept(ClientId client);
  // The errno with which it is refused, or 0. To be asked once, when it is answered.
  [[nodiscard]] int Refusal(ClientId client);

  // The client is of cfg, CPG, quorum or votequorum. No fault corrupts or reorders its messages.
  void MarkAsOfOtherService(ClientId client) { of_other_services_.insert(client); }

  // Returns false if the request is not carried out, or not now.
  [[nodiscard]] bool Admit(ClientId client);
  // Carries out the request that was admitted last. `answer` calls Reply and Event.
  template <typename Answer>
  void CarryOut(ClientId client, int32_t operation, Answer answer) {
    if (!below_.SeedOfFaults()) return answer();
    if (AnswerWithError(client, operation)) return;
    may_hold_ = true;
    answer();
    SendHeldEvents();
  }
  // For another service, in place of CarryOut. Returns true if a fault has refused the request.
  // corosync has no error reply but CS_ERR_TRY_AGAIN, and only for requests that need the ring.
  [[nodiscard]] bool RefuseOtherRequest(ClientId client, bool needs_ring);
  // The number of that request.
  [[nodiscard]] int64_t request() const { return request_; }
  // May change `bytes`.
  void Reply(ClientId client, std::string& bytes);
  void Event(ClientId client, Parts parts);
  // For each chunk that was written to a ring: whether it gets a wrong mark.
  [[nodiscard]] bool CorruptsChunk();

  // Sends what is due. Returns whether anything was sent.
  bool Wake(ClientId client);
  // The client is gone.
  void Forget(ClientId client);
  // The process is gone.
  void ForgetAll();

  // When the next message is due, apart from events that wait for space.
  [[nodiscard]] std::optional<Nanos> NextDue() const;
  // The bytes of all events that wait, and the client for which most of them wait.
  [[nodiscard]] size_t queued_bytes() const { return queued_bytes_; }
  [[nodiscard]] ClientId ClientWithLargestQueue() const;

 private:
  struct Message {
    Nanos due_ns;
    std::string bytes;
    bool again;  // Below::SendEvent
  };
  struct Waiting {
    std::deque<Message> replies;
    std::deque<Message> events;
    size_t bytes = 0;  // of events
  };

  // Whether the process goes on with the request, and no fault ends or stops it.
  [[nodiscard]] bool SurvivesRequest(ClientId client);
  [[nodiscard]] bool AnswerWithError(ClientId client, int32_t operation);
  void DecideWhetherReplyOvertakes(bool event_is_first);
  void SendHeldEvents();
  void InjectAndSendEvent(ClientId client, std::string& bytes);
  void SendOrQueue(ClientId client, Parts parts, const Fault* delay);
  void Queue(ClientId client, std::deque<Message>& queue, std::string bytes, const Fault* delay,
             bool again);

  Below& below_;
  const wire::InjectFn& inject_;
  Counts& counts_;
  int64_t request_ = 0;
  // While a refusal lasts, its fault is injected again under the number of its first connection.
  struct {
    int64_t connection = 0;
    Nanos until_ns = 0;
    int64_t left = 0;
  } lasting_;
  // The number of a connection whose answer is delayed, or of a request at which the process has
  // stopped.
  std::map<ClientId, int64_t> begun_;
  std::map<ClientId, Waiting> waiting_;                     // none is empty
  std::map<ClientId, std::vector<std::string>> overtaken_;  // events, sent after the next one
  std::set<ClientId> of_other_services_;
  size_t queued_bytes_ = 0;
  // The fault reply.reorder: events wait here until the reply is sent.
  bool may_hold_ = false;  // the request that is carried out has sent nothing yet
  bool holding_ = false;
  std::vector<std::pair<ClientId, std::string>> held_;
};

}  // namespace cmapsim::server
