// The shim in the corosync of a program's world (sim/world/init/program/corosync_service.h).
//
// Its clients are all processes of the program, at all services. It takes the faults from the
// world when the first of them connects, and writes into the world's trace.
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/targets/shim/service_shim.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/service/server/server_faults.h"
#include "sim/service/wire/messages.h"
#include "sim/service/wire/other_requests.h"
#include "sim/service/wire/setup.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/init/service/service_trace.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace targets {
namespace {

bool ConcernsEvents(const Fault& fault) {
  return RowOf(fault.kind).counts == FaultCounts::kEvents ||
         fault.kind == FaultKind::kServiceReplyReorder;
}

class WorldShim : public ServiceShim {
 public:
  WorldShim() : ServiceShim(&Shared().lasting.counts) {}

  bool Serves(const char* service, int32_t id) override {
    Shared().attached = true;
    services_[id] = service;
    return true;
  }

  bool IsClientUnderTest(qb_ipcs_connection_t* c) override {
    return Shared().wants_keys ? c == asked_ : clients_.contains(c);
  }

  int32_t Accept(qb_ipcs_connection_t* c, uid_t uid, gid_t gid) override {
    static const Real<decltype(qb_ipcs_service_id_get)> service_of{"qb_ipcs_service_id_get"};
    clients_.erase(c);
    const Thread* const thread = ThreadOf(c);
    if (thread == nullptr || !thread->of_program) return own_.connection_accept(c, uid, gid);
    if (Shared().prepares) return -EAGAIN;  // corosync also refuses so while it starts
    if (!faults_) LoadFaults();
    clients_[c] = {Shared().lasting.counts.connections + 1, services_[service_of.call(c)],
                   TheClock().now};
    const bool is_first = thread->process == TheInit().program;
    std::string program = thread->program.data();
    std::replace_if(program.begin(), program.end(), std::not_fn(&FitsProgramName), '_');
    const int32_t result = ServiceShim::Accept(c, uid, gid);
    if (TraceWriter* const line = trace_.OfCorosync(result == 0 ? "accepts" : "refuses")) {
      line->Field("connection", clients_[c].number).Field("of", clients_[c].service);
      line->Field("from", program);
      if (is_first) line->Field("first", 1);
      line->End();
    }
    if (result != 0) clients_.erase(c);
    return result;
  }

  int32_t Process(qb_ipcs_connection_t* c, void* data, size_t size) override {
    if (Shared().wants_keys && !clients_.contains(c)) StoreAllKeys(c);
    if (!IsClientUnderTest(c)) return own_.msg_process(c, data, size);
    const Client& client = clients_.at(c);
    const std::string_view bytes(static_cast<const char*>(data), size);
    auto id = wire::Load<int32_t>(bytes.data(), 0);
    std::optional<wire::OtherRequest> other;
    if (const auto service = model::ServiceNamed(client.service))
      other = wire::ClassifyRequest(*service, bytes);
    if (other && other->is_multicast()) return own_.msg_process(c, data, size);
    const auto endpoints = reinterpret_cast<server::Endpoint::ClientId>(c);
    if (closing_.contains(c) || !endpoint_.Admit(endpoints)) return -ESHUTDOWN;
    const bool needs_ring = other && other->needs_ring;
    if (other) {
      trace_.OnRequest(client.number, *other, endpoint_.request());
      id = 0;  // corosync's own refusals are a bare header with id 0
    } else {
      trace_.OnRequest(client.number, wire::ParseRequest(bytes), endpoint_.request());
    }
    int32_t result = 0;
    endpoint_.CarryOut(endpoints, id, [&] {
      if (needs_ring && client.begin >= Shared().sync_begin && TheClock().now < Shared().sync_end) {
        std::string refusal;
        wire::EncodeErrorReply(0, cmap::CsError::kTryAgain, refusal);
        endpoint_.Reply(endpoints, refusal);
      } else {
        result = own_.msg_process(c, data, size);
      }
    });
    return result;
  }

  int32_t Closed(qb_ipcs_connection_t* c) override {
    const auto client = clients_.extract(c);
    TraceWriter* const line = client ? trace_.OfCorosync("closes") : nullptr;
    if (line != nullptr) line->Field("connection", client.mapped().number).End();
    return ServiceShim::Closed(c);
  }

  ssize_t Reply(qb_ipcs_connection_t* c, std::string bytes) override {
    if (c != asked_) return ServiceShim::Reply(c, std::move(bytes));
    answer_ = std::move(bytes);
    return std::ssize(answer_);
  }

  // Unless a fault may have to hold events back, the daemon learns that a connection is full, and
  // uses its own queue. The endpoint then only counts each event that was sent.
  ssize_t Event(qb_ipcs_connection_t* c, std::string_view bytes, bool again) override {
    if (clients_.at(c).service == "cmap") trace_.OnEvent();
    if (TheAdopted().expected) LoadAddedFaults();
    if (std::ranges::any_of(plan_.faults, &ConcernsEvents))
      return ServiceShim::Event(c, bytes, again);
    const ssize_t sent = PassEvent(c, bytes, again);
    is_sent_ = sent >= 0;
    if (is_sent_) ServiceShim::Event(c, bytes, again);
    is_sent_ = false;
    return sent;
  }

 private:
  struct Client {
    int64_t number;
    std::string_view service;
    Nanos begin;
  };

  static CorosyncState& Shared() { return CorosyncStateOf(TheMemory()); }

  static const Thread* ThreadOf(qb_ipcs_connection_t* c) {
    qb_ipcs_connection_stats stats{};
    if (Qb().stats_get.call(c, &stats, 0) != 0) return nullptr;
    for (const Thread& thread : UsedThreads()) {
      if (thread.state != State::kFree && thread.process == stats.client_pid) return &thread;
    }
    return nullptr;
  }

  void LoadFaults() {
    plan_ = FaultsOf(TheMemory());
    for (const Fault& fault : plan_.faults) armed_.push_back({fault, 0});
    faults_.emplace(armed_, plan_.seed, Shared().lasting);
    faults_->OnInjection([this](size_t fault, int64_t nth) { trace_.OnInjection(fault, nth); });
  }

  void LoadAddedFaults() {
    if (std::exchange(faults_size_, TheScenario().faults_size) == TheScenario().faults_size) return;
    plan_ = FaultsOf(TheMemory());
    while (armed_.size() < plan_.faults.size()) {
      armed_.push_back({plan_.faults[armed_.size()], 0});
      faults_->OnFaultAdded();
    }
  }

  const Fault* Inject(FaultKind kind, int64_t occurrence, const wire::Changes& changes) override {
    trace_.OnPoint(kind, occurrence);
    if (TheAdopted().expected) LoadAddedFaults();
    return faults_->Inject(kind, occurrence, changes);
  }

  // Traces a reply that has an error, unless the error only says that nothing was found.
  void SendReply(server::Endpoint::ClientId client, std::string_view bytes) override {
    using enum cmap::CsError;
    const auto to = clients_.find(reinterpret_cast<qb_ipcs_connection_t*>(client));
    const bool has_head = bytes.size() >= kErrorAt + sizeof(int32_t) && to != clients_.end();
    const auto error = has_head ? wire::Load<cmap::CsError>(bytes.data(), kErrorAt) : kOk;
    const bool is_answer = error == kOk || error == kNotExist || error == kNoSections;
    if (TraceWriter* const line = is_answer ? nullptr : trace_.OfCorosync("answers")) {
      line->Field("connection", to->second.number);
      line->Field("error", CsErrorName(static_cast<int32_t>(error))).End();
    }
    ServiceShim::SendReply(client, bytes);
  }

  bool SendEvent(server::Endpoint::ClientId client, server::Parts parts, bool again) override {
    return is_sent_ || ServiceShim::SendEvent(client, parts, again);
  }

  void Close(server::Endpoint::ClientId client) override { CloseLater(client); }

  bool Raise(int signal, std::optional<Nanos> undone_after_ns) override {
    server::PersistentCounters& lasting = Shared().lasting;
    (signal == SIGKILL ? lasting.restart_after_ns : lasting.continue_after_ns) =
        undone_after_ns ? std::max<Nanos>(*undone_after_ns, 1) : 0;
    Shared().raised = true;
    kill(getpid(), signal);
    return true;
  }

  // Lets the daemon answer a request that no client has sent (docs/corosync/wire.md). `body` is
  // what follows the request's head.
  bool RunInternalRequest(wire::Operation operation, std::string_view body) {
    std::string request(wire::kRequestHead, '\0');
    request += body;
    wire::Store(request.data(), 0, static_cast<int32_t>(operation));
    wire::Store(request.data(), kSizeAt, static_cast<int32_t>(request.size()));
    answer_.clear();
    own_.msg_process(asked_, request.data(), request.size());
    return !answer_.empty() &&
           wire::Load<int32_t>(answer_.data(), kErrorAt) == static_cast<int>(cmap::CsError::kOk);
  }

  // Reads all keys inside the daemon. A client would need two process switches for each of hundreds
  // of requests, which is more than a short program's whole run.
  void StoreAllKeys(qb_ipcs_connection_t* c) {
    // A key name on the wire: 8 bytes of length, then the characters.
    constexpr size_t kName = 264;
    constexpr size_t kBody = 24;
    asked_ = c;
    std::vector<FirstKey> keys;
    const bool begun = RunInternalRequest(wire::Operation::kIterInit, std::string(kName, '\0'));
    const std::string iterator = begun ? answer_.substr(kBody, sizeof(uint64_t)) : "";
    while (begun && RunInternalRequest(wire::Operation::kIterNext, iterator)) {
      const std::string name_and_size = answer_.substr(kBody, kName + sizeof(uint64_t));
      FirstKey first;
      first.key = name_and_size.c_str() + sizeof(uint64_t);
      if (!RunInternalRequest(wire::Operation::kGet, name_and_size)) continue;
      first.value.type = static_cast<ValueType>(answer_[kBody + 8]);
      first.value.bytes = answer_.substr(kBody + 16, wire::Load<uint64_t>(answer_.data(), kBody));
      std::string& bytes = first.value.bytes;
      if (first.value.type == ValueType::kString && bytes.ends_with('\0')) bytes.pop_back();
      keys.push_back(std::move(first));
    }
    asked_ = nullptr;
    if (begun) PutKeys(EncodeKeys(std::move(keys)), TheMemory());
  }

  static constexpr size_t kSizeAt = 8;
  static constexpr size_t kErrorAt = 16;

  ServiceTrace trace_{plan_, -1};
  std::map<int32_t, std::string> services_;  // by number
  std::map<qb_ipcs_connection_t*, Client> clients_;
  std::vector<server::ArmedFault> armed_;
  std::optional<server::ServerFaults> faults_;
  size_t faults_size_ = 0;                 // as in World, when a guest's faults were read
  qb_ipcs_connection_t* asked_ = nullptr;  // whose replies go to `answer_`
  std::string answer_;
  bool is_sent_ = false;  // the event that the endpoint is given
};

}  // namespace

ServiceShim* NewWorldShim() {
  return std::getenv(kServesWorld) != nullptr ? new WorldShim : nullptr;
}

}  // namespace targets
}  // namespace cmapsim
