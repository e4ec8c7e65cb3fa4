// A shim between a real corosync and its libqb, which carries out a plan's faults of the service.
// It is preloaded into the daemon of a live worker's sandbox, and into no other:
//
//   LD_PRELOAD=service_shim.so CMAPSIM_ORDERS_FD=5 corosync -f      // Daemon does it (daemon.h)
//
// The order of faults, delays and death is that of the simulated service
// (sim/service/server/endpoint.h). Only the connections, requests, notifications and chunks of the
// client under test count. For other clients, and without orders, the shim only calls libqb. Its
// handling of messages fits libqb 2.0.6 and corosync 3.1.7.
#pragma once

#include <dlfcn.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>
#include <qb/qbrb.h>
#include <semaphore.h>
#include <sys/types.h>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/injection/injector.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/service/server/endpoint.h"
#include "sim/service/wire/message_faults.h"
#include "sim/world/corosync/local/service_orders.h"

namespace cmapsim {
inline namespace targets {

// A pointer to the original of a function that the shim overrides, found with RTLD_NEXT.
template <typename Function>
struct Real {
  explicit Real(const char* name) : call(reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name))) {}
  Function* call;
};

// The originals of the functions that the shim overrides or calls.
struct Libqb {
  Real<decltype(qb_loop_create)> loop_create{"qb_loop_create"};
  Real<decltype(qb_loop_timer_add)> timer_add{"qb_loop_timer_add"};
  Real<decltype(qb_loop_job_add)> job_add{"qb_loop_job_add"};
  Real<decltype(qb_ipcs_create)> create{"qb_ipcs_create"};
  Real<decltype(qb_ipcs_disconnect)> disconnect{"qb_ipcs_disconnect"};
  Real<decltype(qb_ipcs_connection_stats_get)> stats_get{"qb_ipcs_connection_stats_get"};
  Real<decltype(qb_ipcs_response_send)> response_send{"qb_ipcs_response_send"};
  Real<decltype(qb_ipcs_event_send)> event_send{"qb_ipcs_event_send"};
  Real<decltype(qb_ipcs_event_sendv)> event_sendv{"qb_ipcs_event_sendv"};
  Real<decltype(qb_rb_chunk_commit)> chunk_commit{"qb_rb_chunk_commit"};
  Real<decltype(qb_rb_name_get)> ring_name{"qb_rb_name_get"};
  Real<int(sem_t*)> post{"sem_post"};
};

// Returns the original functions, which are looked up at the first call.
inline const Libqb& Qb() {
  static const Libqb libqb;
  return libqb;
}

// Maps the shared memory in which the worker passes the plan's faults (the *orders*) to the shim.
// The environment names its descriptor. Null: it names none.
[[nodiscard]] ServiceOrders* MapServiceOrders();

// Intercepts the daemon's connections, requests, replies and events, and injects faults into them.
// It needs no locks, because the daemon calls libqb on one thread.
class ServiceShim : protected server::Endpoint::Below {
 public:
  // `counts`: for a shim without orders.
  explicit ServiceShim(server::Endpoint::Counts* counts = nullptr)
      : orders_(MapServiceOrders()),
        lines_(kLinesSize),
        writer_(&state_, lines_.data(), kLinesSize),
        counts_(counts != nullptr ? *counts : no_counts_) {}

  // Whether faults are injected at this service of the daemon.
  virtual bool Serves(const char* service, int32_t /*id*/) {
    return std::string_view(service) == "cmap";
  }
  // Returns handlers that call ours first and then the service's.
  qb_ipcs_service_handlers* Wrap(const qb_ipcs_service_handlers& handlers);
  void SetLoop(qb_loop_t* loop) { loop_ = loop; }
  [[nodiscard]] virtual bool IsClientUnderTest(qb_ipcs_connection_t* c);

  virtual int32_t Accept(qb_ipcs_connection_t* c, uid_t uid, gid_t gid);
  virtual int32_t Process(qb_ipcs_connection_t* c, void* data, size_t size);
  virtual int32_t Closed(qb_ipcs_connection_t* c);
  virtual ssize_t Reply(qb_ipcs_connection_t* c, std::string bytes);
  // `again`: the event comes from the daemon's own queue.
  virtual ssize_t Event(qb_ipcs_connection_t* c, std::string_view bytes, bool again);
  // Libqb commits a chunk to a ring, and then wakes the reader by sem_post.
  int32_t Commit(qb_ringbuffer_t* ring, size_t size);
  void BeforePost(const sem_t* semaphore);

 protected:
  static constexpr size_t kLinesSize = size_t{64} << 10;

  void BeginRound(uint32_t round);
  virtual const Fault* Inject(FaultKind kind, int64_t occurrence, const wire::Changes& changes);
  // Returns libqb's result.
  ssize_t PassEvent(qb_ipcs_connection_t* c, std::string_view bytes, bool again);
  void PublishLines();
  void PublishNextDueTime();
  void CloseLater(server::Endpoint::ClientId client);
  void SetTimer();
  void Wake(uintptr_t timer);

  // A client of the endpoint is a connection's address.
  Nanos Now() override;
  std::optional<uint64_t> SeedOfFaults() override { return plan_.seed; }
  void SendReply(server::Endpoint::ClientId client, std::string_view bytes) override;
  bool SendEvent(server::Endpoint::ClientId client, server::Parts parts, bool again) override;
  void WakeAt(server::Endpoint::ClientId client, Nanos due_ns) override;
  void Close(server::Endpoint::ClientId client) override;
  bool Raise(int signal, std::optional<Nanos> undone_after_ns) override;

  ServiceOrders* const orders_;
  qb_loop_t* loop_ = nullptr;
  qb_ipcs_service_handlers own_{};
  qb_ipcs_service_handlers wrapped_{};

  // The round whose orders the shim carries out.
  uint32_t round_ = 0;
  Plan plan_;  // its faults and its seed
  SharedState state_{};
  std::vector<char> lines_;
  TraceWriter writer_;
  Injector injector_{writer_};
  const wire::InjectFn inject_ = [this](FaultKind kind, int64_t occurrence,
                                        const wire::Changes& changes) {
    return Inject(kind, occurrence, changes);
  };
  server::Endpoint::Counts no_counts_;  // without orders
  server::Endpoint::Counts& counts_;
  server::Endpoint endpoint_{*this, inject_, orders_ != nullptr ? orders_->counts : counts_};
  std::set<qb_ipcs_connection_t*> closing_;
  std::multimap<Nanos, server::Endpoint::ClientId> wakes_;  // by the time they are due
  uintptr_t timers_ = 0;                                    // that were set so far

  bool writing_ = false;            // to the client under test
  char* corrupt_header_ = nullptr;  // of the ring whose next chunk gets a wrong mark
  size_t corrupt_begin_ = 0;        // of that chunk
};

// Creates the shim for a daemon that serves a user's program in a world (world_shim.cc). Returns
// null in any other daemon.
[[nodiscard]] ServiceShim* NewWorldShim();
// The one shim of the daemon's process.
ServiceShim& TheShim();

}  // namespace targets
}  // namespace cmapsim
