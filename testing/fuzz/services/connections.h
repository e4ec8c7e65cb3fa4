// What cfg, CPG, quorum and votequorum share in a fuzzer of cmapsim-cc. They take the place of
// their libraries' functions, and answer from the model (local_daemon.h).
//
//   CMAPSIM_ASKED(cpg_local_get, (auto handle, auto id), StoreAnswer(id, TheCluster().local_id))
#pragma once

#include <corosync/cfg.h>
#include <corosync/corotypes.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include <deque>
#include <functional>
#include <initializer_list>
#include <list>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/inputs/fuzz_target.h"
#include "testing/fuzz/search/callbacks.h"
#include "testing/fuzz/services/event_socket.h"
#include "testing/fuzz/services/local_daemon.h"

namespace cmapsim {
inline namespace fuzz {

using Callbacks =
    std::variant<corosync_cfg_callbacks_t, cpg_model_v1_data_t, quorum_model_v0_data_t,
                 quorum_model_v1_data_t, votequorum_callbacks_t>;

struct ServiceConnection {
  // False once the service has died, or the descriptor is closed.
  [[nodiscard]] bool IsAlive() const { return socket != nullptr && !socket->ended(); }

  model::Service service = {};
  model::ConnectionId id = 0;  // its index in ServiceConnections
  uint64_t handle = 0;
  Callbacks callbacks;
  const void* context = nullptr;
  std::optional<cpg_name> group;  // that it has joined last
  std::set<cpg_iteration_handle_t> iterations;
  std::optional<cs_error_t> deferred_reply;  // to corosync_cfg_try_shutdown
  int fd = -1;                               // -1 once cmapsim has closed it
  EventSocket* socket = nullptr;
  std::optional<int> sender;  // the task that is in cpg_mcast_joined
  bool is_finalized = false;
  // How many dispatches are running. They keep the descriptor open after a finalize.
  int dispatches = 0;
  // The events whose callbacks run. They are not on the stack, because a callback may end the
  // input.
  std::list<EventSocket::Event> running;
};

using Answer = std::function<cs_error_t(ServiceConnection&)>;

// Completes a function that only fills in an output parameter.
template <typename T>
cs_error_t StoreAnswer(T* out, std::type_identity_t<T> value) {
  *out = value;
  return CS_OK;
}

// A callback, with the name of its field in corosync's header.
using NamedCallbacks = std::initializer_list<std::pair<std::string_view, const void*>>;
#define CMAPSIM_NAMED(callbacks, field) \
  { #field, Address((callbacks).field) }

// Each `function` is the name of a library's function, and begins with that of its service.
cs_error_t OpenConnection(std::string_view function, uint64_t* handle, const Callbacks& callbacks,
                          NamedCallbacks named, const void* context = nullptr);
// A request. It fails if the service has died since the connection was made.
cs_error_t SendRequest(std::string_view function, uint64_t handle, const Answer& answer);
// A call that the library answers itself, and so also after the death of the service.
cs_error_t AnswerWithoutService(std::string_view function, uint64_t handle, const Answer& answer);
// These are the same for all services.
cs_error_t DispatchEvents(std::string_view function, uint64_t handle, cs_dispatch_flags_t mode);
cs_error_t CloseConnection(std::string_view function, uint64_t handle);
cs_error_t GetDescriptor(std::string_view function, uint64_t handle, int* fd);
cs_error_t GetContext(std::string_view function, uint64_t handle, const void** context);
cs_error_t SetContext(std::string_view function, uint64_t handle, const void* context);

// The connections of this input, including the closed ones.
[[nodiscard]] std::deque<ServiceConnection>& ServiceConnections();
[[nodiscard]] ServiceConnection& ConnectionWithId(model::ConnectionId id);
// Tells the model of the connections whose descriptors the program has closed by itself.
void DisconnectClosedConnections();
void ResetConnections();
// The service has died.
void EndConnections();
// Of the next requests that corosync refuses while it synchronises or is overloaded, `passing` are
// served, and then `count` get CS_ERR_TRY_AGAIN, for at most 30 s.
void RefuseRequests(unsigned passing, unsigned count);

// The return address of the latest call of these services.
inline constinit const void* g_caller_of_service = nullptr;

// A row of Functions. The compiler compares its parameters with those of corosync's header, and
// `function` is its name.
#define CMAPSIM_SERVED(name, parameters, ...)                              \
  {                                                                        \
#name, Address < decltype(::name)>([] parameters -> cs_error_t {       \
             [[maybe_unused]] constexpr std::string_view function = #name; \
             g_caller_of_service = __builtin_return_address(0);            \
             return __VA_ARGS__;                                           \
           })                                                              \
  }
// The same for a request, whose first parameter is `handle`. The expression also has `connection`.
#define CMAPSIM_ASKED(name, parameters, ...) \
  CMAPSIM_SERVED(                            \
      name, parameters,                      \
      SendRequest(function, handle,          \
                  [&]([[maybe_unused]] ServiceConnection& connection) { return __VA_ARGS__; }))
#define CMAPSIM_COMMON_CALLS(service)                                                   \
  CMAPSIM_SERVED(service##_finalize, (auto handle), CloseConnection(function, handle)), \
      CMAPSIM_SERVED(service##_fd_get, (auto handle, auto fd),                          \
                     GetDescriptor(function, handle, fd)),                              \
      CMAPSIM_SERVED(service##_dispatch, (auto handle, auto mode),                      \
                     DispatchEvents(function, handle, mode))
#define CMAPSIM_CONTEXT_CALLS(service)                                         \
  CMAPSIM_SERVED(service##_context_get, (auto handle, auto out),               \
                 GetContext(function, handle, const_cast<const void**>(out))), \
      CMAPSIM_SERVED(service##_context_set, (auto handle, auto context),       \
                     SetContext(function, handle, context))

[[nodiscard]] Functions CfgFunctions();
[[nodiscard]] Functions CpgFunctions();
[[nodiscard]] Functions QuorumFunctions();  // of votequorum too
[[nodiscard]] Functions NameFunctions();
// Gives the file all of these, and refusals for the other functions of those libraries.
void ServeOtherServices(const LoadedFile& file);
// Whether one of those files uses these services, or names a key of votequorum. The program then
// gets the first keys of inputs/cluster_keys.h.
[[nodiscard]] bool NeedsClusterKeys();
[[nodiscard]] UsedServices ImportedServices();

}  // namespace fuzz
}  // namespace cmapsim
