#include "sim/service/wire/other_events.h"

#include <variant>

#include "sim/service/wire/other_message.h"

namespace cmapsim::wire {
namespace {

using model::Fragment;

constexpr size_t kIdSize = sizeof(uint32_t);

std::string Encode(const model::GroupChange& change) {
  model::Processes all = change.members;
  all.insert(all.end(), change.left.begin(), change.left.end());
  all.insert(all.end(), change.joined.begin(), change.joined.end());
  return OtherMessage(4, 184 + kAddressSize * all.size())
      .PutGroup(24, change.group)
      .PutCount(160, change.members.size())
      .PutCount(168, change.joined.size())
      .PutCount(176, change.left.size())
      .PutProcesses(184, all)
      .Take();
}

std::string EncodeFragment(const model::GroupMessage& message, Fragment fragment,
                           std::string_view bytes) {
  return OtherMessage(17, 200 + bytes.size())
      .PutGroup(24, message.group)
      .Put(160, fragment.message_size)
      .PutCount(168, bytes.size())
      .Put(176, message.node)
      .Put(184, message.pid)
      .Put(192, fragment.position)
      .PutBytes(200, bytes)
      .Take();
}

std::string Encode(const model::GroupMessage& message) {
  const std::string_view bytes = *message.bytes;
  if (message.fragment.position != Fragment::kWhole)
    return EncodeFragment(message, message.fragment, bytes);
  return OtherMessage(5, 184 + bytes.size())
      .PutGroup(24, message.group)
      .PutCount(160, bytes.size())
      .Put(168, message.node)
      .Put(176, message.pid)
      .PutBytes(184, bytes)
      .Take();
}

std::vector<std::string> EncodeInFragments(const model::GroupMessage& message) {
  const std::string_view bytes = *message.bytes;
  std::vector<std::string> fragments;
  for (size_t at = 0; at < bytes.size(); at += model::kLongestAtomicMessage) {
    const bool is_last = bytes.size() - at <= model::kLongestAtomicMessage;
    const auto position = at == 0   ? Fragment::kFirst
                          : is_last ? Fragment::kLast
                                    : Fragment::kMiddle;
    fragments.push_back(EncodeFragment(message, {position, static_cast<uint32_t>(bytes.size())},
                                       bytes.substr(at, model::kLongestAtomicMessage)));
  }
  return fragments;
}

std::string Encode(const model::RingOfGroups& event) {
  const model::Ring& ring = event.ring;
  return OtherMessage(13, 48 + kIdSize * ring.members.size())
      .Put(24, ring.node)
      .Put(32, ring.number)
      .PutCount(40, ring.members.size())
      .PutIds(44, ring.members)
      .Take();
}

std::string Encode(const model::QuorumState& state) {
  const model::Ring& ring = state.ring;
  return OtherMessage(3, 48 + kIdSize * ring.members.size())
      .Put(24, uint32_t{state.is_quorate})
      .Put(32, ring.number)
      .PutCount(40, ring.members.size())
      .PutIds(44, ring.members)
      .Take();
}

std::string EncodeForModelV1(const model::QuorumState& state) {
  const model::Ring& ring = state.ring;
  return OtherMessage(6, 56 + kIdSize * ring.members.size())
      .Put(24, uint32_t{state.is_quorate})
      .Put(32, ring.node)
      .Put(40, ring.number)
      .PutCount(48, ring.members.size())
      .PutIds(52, ring.members)
      .Take();
}

std::string Encode(const model::QuorumNodes& nodes) {
  const auto& [left, joined] = nodes.change;
  model::NodeIds all = nodes.ring.members;
  all.insert(all.end(), joined.begin(), joined.end());
  all.insert(all.end(), left.begin(), left.end());
  return OtherMessage(7, 64 + kIdSize * all.size())
      .Put(24, nodes.ring.node)
      .Put(32, nodes.ring.number)
      .PutCount(40, nodes.ring.members.size())
      .PutCount(48, joined.size())
      .PutCount(56, left.size())
      .PutIds(60, all)
      .Take();
}

std::string Encode(const model::VoteState& state) {
  model::NodeIds pairs;
  for (const votequorum_node_t& node : state.nodes)
    pairs.insert(pairs.end(), {node.nodeid, node.state});
  return OtherMessage(3, 48 + kIdSize * pairs.size())
      .Put(24, uint32_t{state.is_quorate})
      .Put(32, state.context)
      .PutCount(40, state.nodes.size())
      .PutIds(48, pairs)
      .Take();
}

std::string Encode(const model::Voters& voters) {
  const model::Ring& ring = voters.ring;
  return OtherMessage(5, 56 + kIdSize * ring.members.size())
      .Put(24, voters.context)
      .Put(32, ring.node)
      .Put(40, ring.number)
      .PutCount(48, ring.members.size())
      .PutIds(56, ring.members)
      .Take();
}

std::string Encode(const model::ExpectedVotes& votes) {
  return OtherMessage(4, 40).Put(24, votes.context).Put(32, votes.expected).Take();
}

std::string Encode(const model::ShutdownQuestion& question) {
  return OtherMessage(10, 32).Put(24, question.flags).Take();
}

}  // namespace

std::vector<std::string> EncodeEvent(const model::Event& event, bool is_model_v1) {
  const auto* const message = std::get_if<model::GroupMessage>(&event);
  if (message != nullptr && message->fragment.position == Fragment::kWhole &&
      message->bytes->size() > model::kLongestAtomicMessage)
    return EncodeInFragments(*message);
  std::vector<std::string> one(1);
  const auto* const state = std::get_if<model::QuorumState>(&event);
  one[0] = state != nullptr && is_model_v1
               ? EncodeForModelV1(*state)
               : std::visit([](const auto& each) { return Encode(each); }, event);
  return one;
}

}  // namespace cmapsim::wire
