#include "sim/service/server/endpoint.h"

#include <signal.h>

#include <algorithm>

#include "sim/service/cmap/types.h"
#include "sim/service/wire/messages.h"

namespace cmapsim::server {
namespace {

struct End {
  FaultKind kind;
  int signal;
  bool is_undone;
};
// One request ends the process at most once.
constexpr End kEnds[] = {{FaultKind::kServiceProcessKill, SIGKILL, false},
                         {FaultKind::kServiceProcessRestart, SIGKILL, true},
                         {FaultKind::kServiceProcessStop, SIGSTOP, false},
                         {FaultKind::kServiceProcessPause, SIGSTOP, true}};

// A delay changes something only if it is longer than 0, and the message is not dropped. `copies`
// says how often the message is sent.
wire::Changes ChangesIfItDelays(int copies = 1) {
  return [copies](const Fault& fault) { return copies > 0 && fault.delay_ns > 0; };
}

std::string Join(Parts parts) {
  size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  std::string bytes;
  bytes.reserve(size);
  for (const std::string_view part : parts) bytes += part;
  return bytes;
}

}  // namespace

int64_t Endpoint::Counts::Of(FaultCounts counted) const {
  switch (counted) {
    case FaultCounts::kConnections:
      return connections;
    case FaultCounts::kRequests:
      return requests;
    case FaultCounts::kEvents:
      return events;
    case FaultCounts::kChunks:
      return chunks;
    case FaultCounts::kCalls:
    case FaultCounts::kReadings:
    case FaultCounts::kMulticasts:
    case FaultCounts::kLibcmapCalls:
      break;
  }
  return 0;  // the client counts these
}

std::optional<Nanos> Endpoint::Accept(ClientId client) {
  const int64_t connection = ++counts_.connections;
  const Fault* const delay =
      inject_(FaultKind::kServiceAcceptDelay, connection, ChangesIfItDelays());
  if (delay == nullptr) return std::nullopt;
  begun_[client] = connection;
  return delay->delay_ns;
}

int Endpoint::Refusal(ClientId client) {
  const auto begun = begun_.extract(client);
  const int64_t connection = begun.empty() ? counts_.connections : begun.mapped();
  const bool lasts = lasting_.left > 0 && below_.Now() < lasting_.until_ns;
  const Fault* const fault =
      inject_(FaultKind::kServiceAcceptRefuse, lasts ? lasting_.connection : connection, {});
  if (fault == nullptr) return 0;
  if (!lasts && fault->delay_ns > 0)
    lasting_ = {connection, below_.Now() + fault->delay_ns, kMostRefusals};
  --lasting_.left;
  return fault->number;
}

bool Endpoint::Admit(ClientId client) {
  if (!below_.SeedOfFaults()) {
    request_ = ++counts_.requests;
    return true;
  }
  const auto begun = begun_.extract(client);
  request_ = begun ? begun.mapped() : ++counts_.requests;
  if (!begun && !SurvivesRequest(client)) return false;
  if (inject_(FaultKind::kServiceConnectionClose, request_, {}) == nullptr) return true;
  below_.Close(client);
  return false;
}

bool Endpoint::SurvivesRequest(ClientId client) {
  for (const End& end : kEnds) {
    const bool pauses = end.kind == FaultKind::kServiceProcessPause;
    const Fault* const fault =
        inject_(end.kind, request_, pauses ? ChangesIfItDelays() : wire::Changes());
    if (fault == nullptr) continue;
    begun_[client] = request_;
    const bool goes_on =
        below_.Raise(end.signal, end.is_undone ? std::optional(fault->delay_ns) : std::nullopt);
    if (goes_on) begun_.erase(client);
    return goes_on;
  }
  return true;
}

bool Endpoint::AnswerWithError(ClientId client, int32_t operation) {
  const Fault* const fault = inject_(FaultKind::kServiceReplyError, request_, {});
  if (fault == nullptr) return false;
  std::string reply;
  wire::EncodeErrorReply(operation, static_cast<cmap::CsError>(fault->number), reply);
  Reply(client, reply);
  return true;
}

bool Endpoint::RefuseOtherRequest(ClientId client, bool needs_ring) {
  const auto is_possible = [needs_ring](const Fault& fault) {
    return needs_ring && fault.number == static_cast<int>(cmap::CsError::kTryAgain);
  };
  if (!below_.SeedOfFaults() ||
      inject_(FaultKind::kServiceReplyError, request_, is_possible) == nullptr)
    return false;
  std::string reply;
  wire::EncodeReply(/*id=*/0, cmap::CsError::kTryAgain, reply);
  Reply(client, reply);
  return true;
}

// The reply can overtake only an event that comes before it.
void Endpoint::DecideWhetherReplyOvertakes(bool event_is_first) {
  if (!std::exchange(may_hold_, false)) return;
  const auto changes = [event_is_first](const Fault&) { return event_is_first; };
  holding_ = inject_(FaultKind::kServiceReplyReorder, request_, changes) != nullptr;
}

void Endpoint::SendHeldEvents() {
  DecideWhetherReplyOvertakes(/*event_is_first=*/false);
  holding_ = false;
  for (auto& [client, bytes] : std::exchange(held_, {})) InjectAndSendEvent(client, bytes);
}

void Endpoint::Reply(ClientId client, std::string& bytes) {
  const auto seed = below_.SeedOfFaults();
  if (!seed) return below_.SendReply(client, bytes);
  DecideWhetherReplyOvertakes(/*event_is_first=*/false);
  const int copies =
      of_other_services_.contains(client) ? 1 : wire::BreakReply(inject_, *seed, request_, bytes);
  const Fault* const delay =
      inject_(FaultKind::kServiceReplyDelay, request_, ChangesIfItDelays(copies));
  const auto found = waiting_.find(client);
  const bool waits =
      delay != nullptr || (found != waiting_.end() && !found->second.replies.empty());
  for (int i = 0; i < copies; ++i) {
    if (waits) {
      Queue(client, waiting_[client].replies, bytes, delay, false);
    } else {
      below_.SendReply(client, bytes);
    }
  }
}

void Endpoint::Event(ClientId client, Parts parts) {
  if (!below_.SeedOfFaults()) {
    ++counts_.events;
    return SendOrQueue(client, parts, nullptr);
  }
  std::string bytes = Join(parts);
  DecideWhetherReplyOvertakes(/*event_is_first=*/true);
  if (holding_) {
    held_.emplace_back(client, std::move(bytes));
  } else {
    InjectAndSendEvent(client, bytes);
  }
}

void Endpoint::InjectAndSendEvent(ClientId client, std::string& bytes) {
  const int64_t event = ++counts_.events;
  if (of_other_services_.contains(client)) {
    return SendOrQueue(client, {bytes},
                       inject_(FaultKind::kServiceEventDelay, event, ChangesIfItDelays()));
  }
  const int copies = wire::BreakEvent(inject_, *below_.SeedOfFaults(), event, bytes);
  const Fault* const delay =
      inject_(FaultKind::kServiceEventDelay, event, ChangesIfItDelays(copies));
  const auto is_sent = [copies](const Fault&) { return copies > 0; };
  if (inject_(FaultKind::kServiceEventReorder, event, is_sent) != nullptr) {
    for (int i = 0; i < copies; ++i) overtaken_[client].push_back(bytes);
    return;
  }
  for (int i = 0; i < copies; ++i) SendOrQueue(client, {bytes}, delay);
  if (copies == 0 || overtaken_.empty()) return;
  // The newest overtaken event is sent first: it came directly before this one.
  std::vector<std::string> earlier = std::move(overtaken_[client]);
  overtaken_.erase(client);
  for (; !earlier.empty(); earlier.pop_back()) SendOrQueue(client, {earlier.back()}, nullptr);
}

void Endpoint::SendOrQueue(ClientId client, Parts parts, const Fault* delay) {
  const auto found = waiting_.find(client);
  const bool is_first = found == waiting_.end() || found->second.events.empty();
  if (delay == nullptr && is_first && below_.SendEvent(client, parts, false)) return;
  Waiting& waiting = waiting_[client];
  std::string bytes = Join(parts);
  waiting.bytes += bytes.size();
  queued_bytes_ += bytes.size();
  const bool again = delay == nullptr && (is_first || waiting.events.front().again);
  Queue(client, waiting.events, std::move(bytes), delay, again);
}

// Keeps the order, whatever the delays are.
void Endpoint::Queue(ClientId client, std::deque<Message>& queue, std::string bytes,
                     const Fault* delay, bool again) {
  Nanos due_ns = below_.Now() + (delay != nullptr ? delay->delay_ns : 0);
  if (!queue.empty()) due_ns = std::max(due_ns, queue.back().due_ns);
  queue.push_back({due_ns, std::move(bytes), again});
  if (!again) below_.WakeAt(client, due_ns);
}

bool Endpoint::Wake(ClientId client) {
  const auto found = waiting_.find(client);
  if (found == waiting_.end()) return false;
  Waiting& waiting = found->second;
  const Nanos now_ns = below_.Now();
  const size_t before = waiting.replies.size() + waiting.events.size();
  while (!waiting.replies.empty() && waiting.replies.front().due_ns <= now_ns) {
    below_.SendReply(client, waiting.replies.front().bytes);
    waiting.replies.pop_front();
  }
  while (!waiting.events.empty() && waiting.events.front().due_ns <= now_ns) {
    Message& event = waiting.events.front();
    event.again = !below_.SendEvent(client, {event.bytes}, event.again);
    if (event.again) break;
    waiting.bytes -= event.bytes.size();
    queued_bytes_ -= event.bytes.size();
    waiting.events.pop_front();
  }
  const size_t after = waiting.replies.size() + waiting.events.size();
  if (after == 0) waiting_.erase(found);
  return after < before;
}

void Endpoint::Forget(ClientId client) {
  begun_.erase(client);
  overtaken_.erase(client);
  of_other_services_.erase(client);
  if (const auto waiting = waiting_.extract(client)) queued_bytes_ -= waiting.mapped().bytes;
}

void Endpoint::ForgetAll() {
  lasting_ = {};
  begun_.clear();
  overtaken_.clear();
  of_other_services_.clear();
  waiting_.clear();
  held_.clear();
  queued_bytes_ = 0;
}

bool Endpoint::CorruptsChunk() {
  ++counts_.chunks;
  return below_.SeedOfFaults() &&
         inject_(FaultKind::kServiceRingGarbage, counts_.chunks, {}) != nullptr;
}

std::optional<Nanos> Endpoint::NextDue() const {
  std::optional<Nanos> next_ns;
  for (const auto& [client, waiting] : waiting_) {
    for (const auto* queue : {&waiting.replies, &waiting.events}) {
      if (queue->empty() || queue->front().again) continue;
      next_ns = std::min(next_ns.value_or(INT64_MAX), queue->front().due_ns);
    }
  }
  return next_ns;
}

Endpoint::ClientId Endpoint::ClientWithLargestQueue() const {
  return std::max_element(
             waiting_.begin(), waiting_.end(),
             [](const auto& a, const auto& b) { return a.second.bytes < b.second.bytes; })
      ->first;
}

}  // namespace cmapsim::server
