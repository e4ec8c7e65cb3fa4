#include "testing/fuzz/services/connections.h"

#include <alloca.h>
#include <dlfcn.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <utility>

#include "sim/core/fnv.h"
#include "sim/host/calls/host_call.h"
#include "sim/runtime/calls/wrapper.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/learning/learning.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/search/counters.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/services/library_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr size_t kDispatchBuffer = 1 << 20;
constexpr std::string_view kMulticast = "cpg_mcast_joined";
constexpr uint64_t kFirstHandle = uint64_t{0x6b8b4567} << 32;

std::deque<ServiceConnection> g_connections;
std::vector<model::ConnectionId> g_closed;
std::map<std::string_view, int64_t> g_calls_by_function;  // only of requests
constinit unsigned g_passing_requests = 0;
constinit unsigned g_refused_requests = 0;
constinit Nanos g_refusals_end_ns = kForever;
constinit UsedServices g_imported;

std::optional<model::Service> ServiceOf(std::string_view function) {
  if (function.starts_with("corosync_cfg_")) return model::Service::kCfg;
  return model::ServiceNamed(function.substr(0, function.find('_')));
}

// Runs `body` as one call of the virtual host, so that a program that spins on these services is
// detected. It counts as getsockname, because no input injects a fault into that call.
cs_error_t ServeAsHostCall(std::string_view function, const auto& body) {
  if (!InClient())
    RefuseWithStackTrace("the program called " + std::string(function) +
                         " outside `main` and `run`; call it only inside those functions");
  RecordWhetherCallerHasCounters(g_caller_of_service);
  const HostCall call(LibcCall::getsockname);
  RunningInput& input = *RunningInput::Current();
  input.RecordCall(function.ends_with("_finalize"));
  input.tested().calls.set(Fnv(function) % input.tested().calls.size());
  DisconnectClosedConnections();
  const cs_error_t result = body();
  call.host.lines().Line(function)->Word(CsErrorName(result)).End();
  call.Leave(0);
  return result;
}

cs_error_t WithConnection(std::string_view function, uint64_t handle, const auto& body) {
  return ServeAsHostCall(function, [&] {
    if (handle - kFirstHandle >= g_connections.size()) return CS_ERR_BAD_HANDLE;
    ServiceConnection& connection = g_connections[handle - kFirstHandle];
    return connection.is_finalized || connection.service != ServiceOf(function) ? CS_ERR_BAD_HANDLE
                                                                                : body(connection);
  });
}

// The list has the requests with CS_LIB_FLOW_CONTROL_REQUIRED whose library returns that error.
bool IsRefused(std::string_view function) {
  constexpr Nanos kLongestSynchronisation = 30 * kSecond;  // votequorum's wait for a device
  constexpr std::string_view kRefusable[] = {"cpg_join",
                                             "cpg_leave",
                                             "cpg_mcast_joined",
                                             "corosync_cfg_kill_node",
                                             "corosync_cfg_ring_status_get",
                                             "corosync_cfg_trackstart",
                                             "corosync_cfg_trackstop",
                                             "corosync_cfg_try_shutdown"};
  RunningInput& input = *RunningInput::Current();
  if (g_refused_requests == 0 || !input.MayInjectClusterFault() ||
      std::ranges::count(kRefusable, function) == 0)
    return false;
  if (g_passing_requests > 0) {
    --g_passing_requests;
    return false;
  }
  g_refusals_end_ns = std::min(g_refusals_end_ns, g_host->Now() + kLongestSynchronisation);
  if (g_host->Now() > g_refusals_end_ns) return false;
  --g_refused_requests;
  input.NoteInjection();
  return true;
}

bool IsHeldForDevice(const ServiceConnection& connection) {
  return connection.IsAlive() && TheDaemon().AwaitsDevice() &&
         connection.service != model::Service::kVotequorum;
}

// Returns false if the request is refused instead: libcpg does not wait to send a message.
bool AwaitEndOfRing(std::string_view function, const ServiceConnection& connection) {
  RunningInput& input = *RunningInput::Current();
  const model::Membership& membership = TheDaemon().membership();
  while (connection.IsAlive()) {
    if (const Nanos wait_ns = membership.TimeUntilSynchronised(); wait_ns > 0) {
      g_host->waits().Sleep(g_host->Now() + wait_ns, function.data());
      continue;
    }
    if (!IsHeldForDevice(connection)) break;
    input.RecordFactOutsidePlan(
        "corosync did not answer " + std::string(function) +
        " while a membership change was waiting for the quorum device to poll");
    input.ExtendPlan(membership.device().usual_end_of_wait_ns());
    if (function == kMulticast) return false;
    g_host->waits().Until(
        kForever, [&] { return !IsHeldForDevice(connection); }, function.data());
  }
  return true;
}

cs_error_t CarryOutRequest(std::string_view function, ServiceConnection& connection,
                           const Answer& answer) {
  const int64_t nth = ++g_calls_by_function[function];
  if (!AwaitEndOfRing(function, connection)) return CS_ERR_TRY_AGAIN;
  if (!connection.IsAlive()) return CS_ERR_LIBRARY;
  if (!IsRefused(function)) return answer(connection);
  RunningInput::Current()->AddLaterFault({.kind = FaultKind::kLibcmapError,
                                          .nth = nth,
                                          .number = CS_ERR_TRY_AGAIN,
                                          .function = *FindLibraryFunction(function)});
  return CS_ERR_TRY_AGAIN;
}

// The last sender may have left its call by a cancellation or a jump, so this also checks its wait.
void BecomeOnlySender(ServiceConnection& connection) {
  Tasks& tasks = g_host->tasks();
  const ClientThread* const last = connection.sender ? tasks.Find(*connection.sender) : nullptr;
  if (last != nullptr && last != &tasks.current() && !last->finished && last->waiting != nullptr &&
      last->waiting->what == kMulticast)
    RunningInput::Current()->Fail(kConcurrentMulticast, Stacks::kOfAllThreads);
  connection.sender = tasks.current().number;
}

void CloseIfUnused(ServiceConnection& connection) {
  if (connection.is_finalized && connection.dispatches == 0)
    g_host->descriptors().Close(std::exchange(connection.fd, -1));
}

// The libraries take an unknown mode for CS_DISPATCH_BLOCKING.
cs_error_t RunCallbacks(std::string_view function, ServiceConnection& connection,
                        cs_dispatch_flags_t mode) {
  // The libraries have a buffer for one event on the stack.
  *static_cast<volatile char*>(alloca(kDispatchBuffer)) = 0;
  const auto is_ready = [&] { return !connection.IsAlive() || connection.socket->HasEvent(); };
  do {
    if (mode != CS_DISPATCH_ALL && mode != CS_DISPATCH_ONE_NONBLOCKING)
      g_host->waits().Until(kForever, is_ready, function.data(), OnSignal::kCancelOnly);
    if (!connection.IsAlive()) return CS_ERR_LIBRARY;
    if (!is_ready()) return mode == CS_DISPATCH_ALL ? CS_OK : CS_ERR_TRY_AGAIN;
    const auto event =
        connection.running.insert(connection.running.end(), connection.socket->TakeEvent());
    RunningInput::Current()->RecordCallback();
    SetClient(Caller::kClient);
    (*event)();
    SetClient(Caller::kHarness);
    connection.running.erase(event);
    if (connection.is_finalized) return CS_ERR_BAD_HANDLE;
  } while (mode != CS_DISPATCH_ONE && mode != CS_DISPATCH_ONE_NONBLOCKING);
  return CS_OK;
}

// Functions that take the place of the unserved ones. Each refuses the call with the name that has
// its index in g_unserved.
constinit std::vector<std::string_view> g_unserved;
constexpr auto kRefusals = []<size_t... kIndex>(std::index_sequence<kIndex...>) {
  return std::array<void (*)(), sizeof...(kIndex)>{[] { RefuseCall(g_unserved[kIndex]); }...};
}
(std::make_index_sequence<40>());

// A module may have loaded the library for itself alone, so the library is asked by its own handle.
bool IsOfServedLibrary(std::string_view function) {
  const std::optional<model::Service> service = ServiceOf(function);
  if (!service) return false;
  return std::ranges::any_of(LoadedFile::All(), [&](const LoadedFile& file) {
    return file.IsNamed("lib" + std::string(NameOf(*service)) + ".so") &&
           dlsym(dlopen(file.path(), RTLD_LAZY | RTLD_NOLOAD), function.data()) != nullptr;
  });
}

// This uses std::search, because the sanitizer would report a memcmp that reads past the end of one
// constant.
bool NamesKeyOfVotequorum(const LoadedFile& file) {
  return IsOwnCode(file) && std::ranges::any_of(file.Constants(), [](Memory part) {
           constexpr std::string_view kPrefix = "runtime.votequorum.";
           return std::search(part.begin(), part.end(), kPrefix.begin(), kPrefix.end()) !=
                  part.end();
         });
}

}  // namespace

std::deque<ServiceConnection>& ServiceConnections() { return g_connections; }

ServiceConnection& ConnectionWithId(model::ConnectionId id) {
  return g_connections[static_cast<size_t>(id)];
}

void DisconnectClosedConnections() {
  for (const model::ConnectionId id : std::exchange(g_closed, {})) TheDaemon().Disconnect(id);
}

void ResetConnections() {
  g_connections.clear();
  g_closed.clear();
  g_calls_by_function.clear();
  g_passing_requests = g_refused_requests = 0;
}

void EndConnections() {
  for (ServiceConnection& connection : g_connections) {
    if (connection.IsAlive()) connection.socket->End();
  }
}

void RefuseRequests(unsigned passing, unsigned count) {
  g_passing_requests = passing;
  g_refused_requests = count;
  g_refusals_end_ns = kForever;
}

cs_error_t OpenConnection(std::string_view function, uint64_t* handle, const Callbacks& callbacks,
                          NamedCallbacks named, const void* context) {
  return ServeAsHostCall(function, [&] {
    if (!g_host->service().alive()) return CS_ERR_LIBRARY;
    FollowMembership();
    const model::Service service = *ServiceOf(function);
    const model::ConnectionId id = std::ssize(g_connections);
    if (!TheDaemon().Connect(id, service)) {
      RunningInput::Current()->RecordFactOutsidePlan(std::string(kWhyNoVotequorum));
      return CS_ERR_LIBRARY;
    }
    ServiceConnection& connection = g_connections.emplace_back();
    auto socket =
        std::make_unique<EventSocket>(connection.socket, [id] { g_closed.push_back(id); });
    connection.fd = g_host->descriptors().Open(std::move(socket), O_NONBLOCK | O_CLOEXEC);
    if (connection.fd < 0) {
      TheDaemon().Disconnect(id);
      std::erase(g_closed, id);
      g_connections.pop_back();
      return CS_ERR_LIBRARY;
    }
    connection.service = service;
    connection.id = id;
    *handle = connection.handle = kFirstHandle + g_connections.size() - 1;
    HandlesOfInput().Open({*LibraryOf(function), connection.handle},
                          {function, g_caller_of_service});
    for (const auto& [field, callback] : named) RecordCallbackRegistered(field, callback);
    connection.callbacks = callbacks;
    if (std::holds_alternative<quorum_model_v1_data_t>(callbacks))
      TheDaemon().quorum().UseModelV1(id);
    connection.context = context;
    AddLeakCheckRoot(context);
    RunningInput::Current()->RecordConnection();
    LearnConnection(*LibraryOf(function));
    return CS_OK;
  });
}

cs_error_t SendRequest(std::string_view function, uint64_t handle, const Answer& answer) {
  return WithConnection(function, handle, [&](ServiceConnection& connection) {
    if (function != kMulticast) return CarryOutRequest(function, connection, answer);
    BecomeOnlySender(connection);
    const cs_error_t result = CarryOutRequest(function, connection, answer);
    connection.sender.reset();
    return result;
  });
}

cs_error_t AnswerWithoutService(std::string_view function, uint64_t handle, const Answer& answer) {
  return WithConnection(function, handle, answer);
}

cs_error_t DispatchEvents(std::string_view function, uint64_t handle, cs_dispatch_flags_t mode) {
  const bool checks_mode = function.ends_with("quorum_dispatch");
  if (checks_mode && (mode < CS_DISPATCH_ONE || mode > CS_DISPATCH_ONE_NONBLOCKING))
    return CS_ERR_INVALID_PARAM;
  return WithConnection(function, handle, [&](ServiceConnection& connection) {
    ++connection.dispatches;
    const cs_error_t result = RunCallbacks(function, connection, mode);
    --connection.dispatches;
    CloseIfUnused(connection);
    return result;
  });
}

// This does not wake a thread that waits in a dispatch. Only libcpg tells the service, which then
// sends no more events.
cs_error_t CloseConnection(std::string_view function, uint64_t handle) {
  return WithConnection(function, handle, [function](ServiceConnection& connection) {
    const bool is_request = connection.service == model::Service::kCpg;
    const cs_error_t result = is_request && !connection.IsAlive() ? CS_ERR_LIBRARY : CS_OK;
    connection.is_finalized = true;
    TheDaemon().Disconnect(connection.id);
    HandlesOfInput().Close({*LibraryOf(function), connection.handle}, {function},
                           /*has_succeeded=*/true);
    CloseIfUnused(connection);
    return result;
  });
}

cs_error_t GetDescriptor(std::string_view function, uint64_t handle, int* fd) {
  return WithConnection(function, handle,
                        [fd](auto& connection) { return StoreAnswer(fd, connection.fd); });
}

cs_error_t GetContext(std::string_view function, uint64_t handle, const void** context) {
  return WithConnection(function, handle,
                        [=](auto& connection) { return StoreAnswer(context, connection.context); });
}

cs_error_t SetContext(std::string_view function, uint64_t handle, const void* context) {
  return WithConnection(function, handle, [=](auto& connection) {
    connection.context = context;
    AddLeakCheckRoot(context);
    return CS_OK;
  });
}

// pacemaker checks that root serves a connection.
// NOLINTNEXTLINE(bugprone-reserved-identifier): see process/allocations.h
extern "C" int __wrap_getsockopt(int fd, int level, int option, void* value, socklen_t* size) {
  if (!InClient() || level != SOL_SOCKET || option != SO_PEERCRED || fd < 0 ||
      std::ranges::count(g_connections, fd, &ServiceConnection::fd) == 0)
    return getsockopt(fd, level, option, value, size);
  const ucred peer = {g_host->service().pid(), 0, 0};
  *size = std::min<socklen_t>(*size, sizeof peer);
  std::memcpy(value, &peer, *size);
  return 0;
}

void ServeOtherServices(const LoadedFile& file) {
  Functions served = NameFunctions();
  served["getsockopt"] = Address(&__wrap_getsockopt);
  for (Functions more : {CfgFunctions(), CpgFunctions(), QuorumFunctions()}) served.merge(more);
  for (const std::string_view name : file.Imports()) {
    if (!IsOfServedLibrary(name)) continue;
    (name.starts_with("cpg_")            ? g_imported.cpg
     : name.starts_with("corosync_cfg_") ? g_imported.cfg
                                         : g_imported.quorum) = true;
    if (served.contains(name)) continue;
    if (std::ranges::count(g_unserved, name) == 0) g_unserved.push_back(name);
    served[name] = Address(kRefusals.at(std::ranges::find(g_unserved, name) - g_unserved.begin()));
  }
  file.Rebind(served);
  if (!g_imported.any()) g_imported.quorum = NamesKeyOfVotequorum(file);
}

bool NeedsClusterKeys() { return g_imported.any(); }

UsedServices ImportedServices() { return g_imported; }

}  // namespace fuzz
}  // namespace cmapsim
