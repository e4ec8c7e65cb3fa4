#include "testing/fuzz/services/event_callbacks.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <utility>
#include <variant>

#include "testing/fuzz/learning/compared_sizes.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// Calls a callback of the program, unless it is null.
template <typename Callback, typename... Arguments>
void CallBack(Callback* callback, Arguments... arguments) {
  if (callback == nullptr) return;
  RecordCallbackReached(Address(callback));
  callback(arguments...);
}

// The libraries pass arrays also for empty lists.
template <typename T>
T* ArrayOf(std::vector<T>& list) {
  static T none = {};
  return list.empty() ? &none : list.data();
}

void Call(const ServiceConnection& to, model::GroupChange& change) {
  {
    const HarnessScope harness;
    TheDaemon().groups().CompleteJoin(to.id);
  }
  CallBack(std::get<cpg_model_v1_data_t>(to.callbacks).cpg_confchg_fn, to.handle, &change.group,
           ArrayOf(change.members), change.members.size(), ArrayOf(change.left), change.left.size(),
           ArrayOf(change.joined), change.joined.size());
}

void Call(const ServiceConnection& to, model::RingOfGroups& event) {
  model::Ring& ring = event.ring;
  CallBack(std::get<cpg_model_v1_data_t>(to.callbacks).cpg_totem_confchg_fn, to.handle,
           cpg_ring_id{ring.node, ring.number}, ring.members.size(), ring.members.data());
}

void Call(const ServiceConnection& to, model::QuorumState& state) {
  model::Ring& ring = state.ring;
  if (const auto* const old = std::get_if<quorum_model_v0_data_t>(&to.callbacks)) {
    return CallBack(old->quorum_notify_fn, to.handle, state.is_quorate, ring.number,
                    ring.members.size(), ArrayOf(ring.members));
  }
  CallBack(std::get<quorum_model_v1_data_t>(to.callbacks).quorum_notify_fn, to.handle,
           state.is_quorate, quorum_ring_id{ring.node, ring.number}, ring.members.size(),
           ArrayOf(ring.members));
}

void Call(const ServiceConnection& to, model::QuorumNodes& nodes) {
  auto& [ring, change] = nodes;
  CallBack(std::get<quorum_model_v1_data_t>(to.callbacks).nodelist_notify_fn, to.handle,
           quorum_ring_id{ring.node, ring.number}, ring.members.size(), ring.members.data(),
           change.joined.size(), ArrayOf(change.joined), change.left.size(), ArrayOf(change.left));
}

void Call(const ServiceConnection& to, model::VoteState& state) {
  CallBack(std::get<votequorum_callbacks_t>(to.callbacks).votequorum_quorum_notify_fn, to.handle,
           state.context, state.is_quorate, state.nodes.size(), state.nodes.data());
}

void Call(const ServiceConnection& to, model::Voters& voters) {
  model::Ring& ring = voters.ring;
  CallBack(std::get<votequorum_callbacks_t>(to.callbacks).votequorum_nodelist_notify_fn, to.handle,
           voters.context, votequorum_ring_id_t{ring.node, ring.number}, ring.members.size(),
           ring.members.data());
}

void Call(const ServiceConnection& to, model::ExpectedVotes& votes) {
  CallBack(std::get<votequorum_callbacks_t>(to.callbacks).votequorum_expectedvotes_notify_fn,
           to.handle, votes.context, votes.expected);
}

void Call(const ServiceConnection& to, model::ShutdownQuestion& question) {
  CallBack(std::get<corosync_cfg_callbacks_t>(to.callbacks).corosync_cfg_shutdown_callback,
           to.handle, question.flags);
}

EventSocket::Event Bind(const ServiceConnection& to, auto event) {
  return [&to, event = std::move(event)]() mutable { Call(to, event); };
}

// The block is of the sanitizer's own malloc, so that an access beyond its end is seen. A NUL
// follows the program's own message, as it mostly does in libcpg's buffer.
EventSocket::Event Bind(const ServiceConnection& to, model::GroupMessage message) {
  const size_t size = message.bytes->size();
  const size_t with_nul = size + (g_on_message_of_peer == nullptr ? 1 : 0);
  const std::shared_ptr<char> block(static_cast<char*>(std::malloc(with_nul)), &std::free);
  std::copy_n(message.bytes->c_str(), with_nul, block.get());
  message.bytes.reset();
  return [&to, message = std::move(message), block, size, before = g_on_message_of_peer] {
    if (before != nullptr) before();
    SetDeliveredLength(size);
    CallBack(std::get<cpg_model_v1_data_t>(to.callbacks).cpg_deliver_fn, to.handle, &message.group,
             message.node, message.pid, block.get(), size);
    SetDeliveredLength(std::nullopt);
  };
}

}  // namespace

EventSocket::Event CallbackFor(const ServiceConnection& to, model::Event event) {
  return std::visit([&to](auto& each) { return Bind(to, std::move(each)); }, event);
}

}  // namespace fuzz
}  // namespace cmapsim
