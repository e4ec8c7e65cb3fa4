#include "sim/runtime/calls/other_callbacks.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <new>
#include <string_view>
#include <type_traits>

#include "sim/runtime/calls/other_fields.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): null without AddressSanitizer
extern "C" [[gnu::weak]] int __asan_address_is_poisoned(const volatile void* address);

namespace cmapsim {
inline namespace runtime {
namespace {

// One kind of callback. `place` is its index in ConnectionCallbacks.
struct CallbackRole {
  ClientLibrary library;
  size_t place;
  std::string_view name;  // of its field in corosync's header
};
constexpr CallbackRole kDeliver = {ClientLibrary::kCpg, 0, "cpg_deliver_fn"};
constexpr CallbackRole kGroupChange = {ClientLibrary::kCpg, 1, "cpg_confchg_fn"};
constexpr CallbackRole kRingChange = {ClientLibrary::kCpg, 2, "cpg_totem_confchg_fn"};
constexpr CallbackRole kQuorum = {ClientLibrary::kQuorum, 0, "quorum_notify_fn"};
constexpr CallbackRole kNodelist = {ClientLibrary::kQuorum, 1, "nodelist_notify_fn"};
constexpr CallbackRole kVotedQuorum = {ClientLibrary::kVotequorum, 0,
                                       "votequorum_quorum_notify_fn"};
constexpr CallbackRole kExpectedVotes = {ClientLibrary::kVotequorum, 1,
                                         "votequorum_expectedvotes_notify_fn"};
constexpr CallbackRole kVotingNodes = {ClientLibrary::kVotequorum, 2,
                                       "votequorum_nodelist_notify_fn"};
constexpr CallbackRole kShutdown = {ClientLibrary::kCfg, 0, "corosync_cfg_shutdown_callback"};

// Traces the callback, and passes the handle and the arguments to the client's function.
template <typename... Arguments>
void CallClient(const CallbackRole& role, const auto& fields, uint64_t handle,
                Arguments... arguments) {
  CallWrapper& wrapper = TheCallWrapper();
  const ClientCallback* const callback = wrapper.CallbacksOf({role.library, handle})[role.place];
  if (callback == nullptr) return;  // the connection is left over from an earlier test
  const auto function = reinterpret_cast<void (*)(uint64_t, Arguments...)>(callback->function());
  wrapper.RunCallback(
      *callback, nullptr,
      [&](CallLine& line) {
        fields(line.Field("callback", role.name).Handle(HandleKind::kConnection, handle));
      },
      [&] { function(handle, arguments...); });
}

// Makes the argument `fields` of CallClient.
#define CMAPSIM_ADD(...) [&](CallLine& line) { line.__VA_ARGS__; }

struct FreeAsHarness {
  void operator()(char* block) const {
    const HarnessScope harness;
    std::free(block);
  }
};

// libcpg's buffer is much larger than most messages, so a read past a message's end goes unnoticed
// there. Under AddressSanitizer, this returns a copy. A NUL mostly follows a message in that
// buffer, and a program may rely on that for the messages of its own node.
std::unique_ptr<char, FreeAsHarness> CopyForSanitizer(const void* message, size_t size,
                                                      uint32_t node) {
  if (&__asan_address_is_poisoned == nullptr) return nullptr;
  const HarnessScope harness;
  const bool is_local = TheCallWrapper().IsLocalNode(node);
  // A block always has a byte, so OnMessage passes the end of that byte for an empty message.
  auto* const copy =
      static_cast<char*>(std::malloc(std::max<size_t>(size + (is_local ? 1 : 0), 1)));
  if (copy != nullptr) std::memcpy(copy, message, size);
  if (copy != nullptr && is_local) copy[size] = '\0';
  return std::unique_ptr<char, FreeAsHarness>(copy);
}

void OnMessage(cpg_handle_t handle, const cpg_name* group, uint32_t node, uint32_t pid,
               void* message, size_t size) {
  const auto copy = CopyForSanitizer(message, size, node);
  if (copy) message = copy.get() + (size == 0 && !TheCallWrapper().IsLocalNode(node) ? 1 : 0);
  CallClient(kDeliver,
             CMAPSIM_ADD(Field("group", GroupText(group))
                             .Field("from", EntryText(cpg_address{node, pid, 0}))
                             .Field("len", static_cast<int64_t>(size))),
             handle, group, node, pid, message, size);
}

void OnGroupChange(cpg_handle_t handle, const cpg_name* group, const cpg_address* members,
                   size_t count, const cpg_address* left, size_t left_count,
                   const cpg_address* joined, size_t joined_count) {
  CallClient(kGroupChange,
             CMAPSIM_ADD(Field("group", GroupText(group))
                             .Field("members", ListText(members, count))
                             .Field("left", ListText(left, left_count))
                             .Field("joined", ListText(joined, joined_count))),
             handle, group, members, count, left, left_count, joined, joined_count);
}

void OnRingChange(cpg_handle_t handle, cpg_ring_id ring, uint32_t count, const uint32_t* members) {
  CallClient(kRingChange,
             CMAPSIM_ADD(Field("ring", RingText(ring)).Field("members", ListText(members, count))),
             handle, ring, count, members);
}

// The two models of libquorum differ in the types of the ring and of the list.
template <typename Ring, typename Node>
void OnQuorum(quorum_handle_t handle, uint32_t is_quorate, Ring ring, uint32_t count,
              Node* members) {
  CallClient(kQuorum,
             CMAPSIM_ADD(Field("quorate", is_quorate).Field("members", ListText(members, count))),
             handle, is_quorate, ring, count, members);
}

void OnNodelist(quorum_handle_t handle, quorum_ring_id ring, uint32_t count,
                const uint32_t* members, uint32_t joined_count, const uint32_t* joined,
                uint32_t left_count, const uint32_t* left) {
  CallClient(kNodelist,
             CMAPSIM_ADD(Field("ring", RingText(ring))
                             .Field("members", ListText(members, count))
                             .Field("left", ListText(left, left_count))
                             .Field("joined", ListText(joined, joined_count))),
             handle, ring, count, members, joined_count, joined, left_count, left);
}

void OnVotedQuorum(votequorum_handle_t handle, uint64_t context, uint32_t is_quorate,
                   uint32_t count, votequorum_node_t* nodes) {
  CallClient(kVotedQuorum,
             CMAPSIM_ADD(Field("quorate", is_quorate).Field("nodes", ListText(nodes, count))),
             handle, context, is_quorate, count, nodes);
}

void OnExpectedVotes(votequorum_handle_t handle, uint64_t context, uint32_t votes) {
  CallClient(kExpectedVotes, CMAPSIM_ADD(Field("votes", votes)), handle, context, votes);
}

void OnVotingNodes(votequorum_handle_t handle, uint64_t context, votequorum_ring_id_t ring,
                   uint32_t count, uint32_t* members) {
  CallClient(kVotingNodes,
             CMAPSIM_ADD(Field("ring", RingText(ring)).Field("members", ListText(members, count))),
             handle, context, ring, count, members);
}

void OnShutdown(corosync_cfg_handle_t handle, corosync_cfg_shutdown_flags_t flags) {
  CallClient(kShutdown, CMAPSIM_ADD(Field("flags", flags)), handle, flags);
}

#undef CMAPSIM_ADD

// Replaces a pointer to the client's struct by one to a copy, and returns that copy. The library
// makes its own copy during the call.
template <typename Struct, typename Given>
Struct& ReplaceByCopy(LibraryCall& call, Given*& given) {
  static_assert(sizeof(Struct) <= sizeof call.wrapped_callbacks);
  auto* const copy = new (&call.wrapped_callbacks) Struct(*reinterpret_cast<const Struct*>(given));
  given = reinterpret_cast<Given*>(copy);
  return *copy;
}

template <typename Function>
void Wrap(LibraryCall& call, const CallbackRole& role, Function& field,
          std::type_identity_t<Function> wrapper) {
  if (field == nullptr) return;
  call.callbacks[role.place] =
      &TheCallWrapper().AddCallback(call, role.name, reinterpret_cast<void*>(field));
  field = wrapper;
}

}  // namespace

void WrapCallbacks(LibraryCall& call, cpg_callbacks_t*& callbacks) {
  if (callbacks == nullptr) return;
  auto& copy = ReplaceByCopy<cpg_callbacks_t>(call, callbacks);
  Wrap(call, kDeliver, copy.cpg_deliver_fn, &OnMessage);
  Wrap(call, kGroupChange, copy.cpg_confchg_fn, &OnGroupChange);
}

void WrapCallbacks(LibraryCall& call, cpg_model_t model, cpg_model_data_t*& callbacks) {
  if (callbacks == nullptr || model != CPG_MODEL_V1) return;
  auto& copy = ReplaceByCopy<cpg_model_v1_data_t>(call, callbacks);
  Wrap(call, kDeliver, copy.cpg_deliver_fn, &OnMessage);
  Wrap(call, kGroupChange, copy.cpg_confchg_fn, &OnGroupChange);
  Wrap(call, kRingChange, copy.cpg_totem_confchg_fn, &OnRingChange);
}

void WrapCallbacks(LibraryCall& call, quorum_callbacks_t*& callbacks) {
  if (callbacks == nullptr) return;
  Wrap(call, kQuorum, ReplaceByCopy<quorum_callbacks_t>(call, callbacks).quorum_notify_fn,
       &OnQuorum);
}

void WrapCallbacks(LibraryCall& call, quorum_model_t model, quorum_model_data_t*& callbacks) {
  if (callbacks == nullptr) return;
  if (model == QUORUM_MODEL_V0) {
    auto& copy = ReplaceByCopy<quorum_model_v0_data_t>(call, callbacks);
    Wrap(call, kQuorum, copy.quorum_notify_fn, &OnQuorum);
  } else if (model == QUORUM_MODEL_V1) {
    auto& copy = ReplaceByCopy<quorum_model_v1_data_t>(call, callbacks);
    Wrap(call, kQuorum, copy.quorum_notify_fn, &OnQuorum);
    Wrap(call, kNodelist, copy.nodelist_notify_fn, &OnNodelist);
  }
}

void WrapCallbacks(LibraryCall& call, votequorum_callbacks_t*& callbacks) {
  if (callbacks == nullptr) return;
  auto& copy = ReplaceByCopy<votequorum_callbacks_t>(call, callbacks);
  Wrap(call, kVotedQuorum, copy.votequorum_quorum_notify_fn, &OnVotedQuorum);
  Wrap(call, kExpectedVotes, copy.votequorum_expectedvotes_notify_fn, &OnExpectedVotes);
  Wrap(call, kVotingNodes, copy.votequorum_nodelist_notify_fn, &OnVotingNodes);
}

void WrapCallbacks(LibraryCall& call, const corosync_cfg_callbacks_t*& callbacks) {
  if (callbacks == nullptr) return;
  auto& copy = ReplaceByCopy<corosync_cfg_callbacks_t>(call, callbacks);
  Wrap(call, kShutdown, copy.corosync_cfg_shutdown_callback, &OnShutdown);
}

}  // namespace runtime
}  // namespace cmapsim
