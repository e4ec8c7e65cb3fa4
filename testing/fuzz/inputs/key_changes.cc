#include "testing/fuzz/inputs/key_changes.h"

#include <algorithm>
#include <utility>

#include "sim/core/text.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/configuration/totem_settings.h"
#include "sim/service/cmap/rules.h"
#include "sim/service/model/cluster_keys.h"
#include "testing/fuzz/inputs/corosync_keys.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr uint32_t kMostNodes = 72;  // enough to overflow a client's table of 64 nodes
constexpr size_t kMostReloads = 16;
constexpr std::string_view kLocalPlace = "nodelist.local_node_pos";

std::string KeyOfListedNode(uint32_t place, std::string_view field = {}) {
  constexpr std::string_view kPrefix = "nodelist.node.";
  std::string key;
  key.reserve(kPrefix.size() + 4 + field.size());
  return std::move(key.append(kPrefix).append(std::to_string(place)).append(1, '.').append(field));
}

std::string PrefixOfMember(const Value& id) {
  return "runtime.members." + std::to_string(cmap::NumberOf(id.bytes)) + ".";
}

bool IsAddressField(std::string_view field) {
  return field.starts_with("ring") && field.ends_with("_addr");
}

Value ConvertToType(ValueType type, Value value) {
  if (type == ValueType::kString) return Value::String(cmap::BeforeNul(value.bytes));
  if (type != ValueType::kBinary) value.bytes.resize(FixedValueSize(type));
  return {type, std::move(value.bytes)};
}

// Returns an IPv4 address, an IPv6 address or a host name, whichever `like` is. The result differs
// for each node and link.
Value AddressOfSameFamily(std::string_view like, std::string_view field, uint32_t place) {
  constexpr size_t kLongestHost = 253;
  const std::string link(field.substr(4, 1));
  const std::string node = std::to_string(place + 1);
  if (like.find(':') != like.npos)
    return Value::String("2001:db8:aaaa:bbbb:cccc:dddd:eee" + link + ":" + node);
  if (like.empty() || like[0] <= '9') return Value::String("192.168.10" + link + "." + node);
  std::string host = "node" + node + "-" + link;
  while (host.size() + 8 <= std::min(like.size(), kLongestHost)) host += ".example";
  return Value::String(host);
}

}  // namespace

Step& AppendStep(Op op, Nanos after_ns, std::vector<Step>& steps) {
  Step& step = steps.emplace_back();
  step.op = op;
  step.after_ns = after_ns;
  return step;
}

std::string_view SubtreeOf(std::string_view key) {
  size_t size = 0;
  for (const std::string_view part : SplitAt(key, '.')) {
    if (ParseNumber<uint32_t>(part)) size = static_cast<size_t>(part.end() - key.begin()) + 1;
  }
  return key.substr(0, size);
}

void KeyChanges::Set(const std::string& key, Value value) {
  if (key.starts_with("runtime.members.") && key.ends_with(".status") && now_ns_ != kBeforeStart)
    return ToggleMember(key);
  const KeySource source = SourceOf(key);
  const ValueType type =
      source == KeySource::kFile ? TypeAssignedByParser(key, value.type) : value.type;
  value = ConvertToType(type, std::move(value));
  if (source == KeySource::kClients) return WriteAsClient(key, std::move(value));
  if (source == KeySource::kDerived) return SetDerivedKey(key, value);
  if (source == KeySource::kCounter) {
    if (type == ValueType::kUInt8) value.bytes[0] &= 1;  // statistics of this type are flags
    if (IsIntegerType(type) && !IsOfRemovedLink(key)) WriteAsClient(key, std::move(value));
    return;
  }
  value = ValueThatParserAccepts(key, std::move(value));
  key.starts_with("nodelist.") ? SetNodeKey(key, value) : EditConfiguration(key, value);
}

void KeyChanges::SetAsClient(const std::string& key, Value value, ValueType usual) {
  if (MapOfKey(key) != kIcmap || cmap::FreshCorosyncKeys().IsReadOnly(key))
    return Set(key, {usual, std::move(value.bytes)});
  const ValueType type = value.type;
  WriteAsClient(key, ConvertToType(type, std::move(value)));
}

void KeyChanges::SetDerivedKey(const std::string& key, const Value& value) {
  constexpr std::string_view kSettings = "runtime.config.";
  if (key == kLocalPlace && now_ns_ == kBeforeStart && CountNodes() > 0)
    return SetInitialKey(
        key, Value::Integer(ValueType::kUInt32, cmap::NumberOf(value.bytes) % CountNodes()));
  if (key.starts_with(kSettings) && cmap::ChangesTotemSettings(key.substr(kSettings.size())))
    return Set(key.substr(kSettings.size()), value);
  if (key.starts_with("config.")) Reload();
}

// Lets the key's node leave, or join again. The local node never leaves, so for its key the last
// other node does. If there is no other node, one is added.
void KeyChanges::ToggleMember(std::string_view key) {
  const Value* id = nullptr;
  for (uint32_t place = 0, count = CountNodes(); place < count; ++place) {
    const bool is_found = id != nullptr && key.starts_with(PrefixOfMember(*id));
    if (place != LocalNodePosition() && !is_found) id = Find(KeyOfListedNode(place, "nodeid"));
  }
  if (id == nullptr) return void(AddNode(0));
  if (plan_.steps.size() >= kMostSteps) return;
  Step& step = AppendStep(Op::kMember, now_ns_, plan_.steps);
  step.node = cmap::NumberOf(id->bytes);
  step.joined = !left_.insert(step.node).second;
  if (step.joined) left_.erase(step.node);
}

void KeyChanges::Delete(const std::string& key) {
  if (SourceOf(key) == KeySource::kClients) return WriteAsClient(key, std::nullopt);
  if (SourceOf(key) != KeySource::kFile || Find(key) == nullptr) return;
  const auto node = cmap::ParseNodeKey(key);
  if (!node || (node->field != "nodeid" && !IsAddressField(node->field)))
    return EditConfiguration(key, std::nullopt);
  if (node->field != "nodeid" && node->field != "ring0_addr")
    return SetLink(node->field, std::nullopt);
  // A node must have a nodeid and a ring0_addr, so deleting either removes a whole node. That is
  // always the last node, because the positions in the nodelist must have no gaps.
  if (CountNodes() <= LocalNodePosition() + 1) return;
  for (const auto& [name, value] : KeysBelow(KeyOfListedNode(CountNodes() - 1)))
    EditConfiguration(name, std::nullopt);
}

std::string KeyChanges::Copy(const std::string& key, uint32_t number) {
  const std::string_view from = SubtreeOf(key);
  if (key.starts_with("nodelist.") || key.starts_with("config.")) return AddNode(number);
  if (from.empty() || MapOfKey(key) != kIcmap || cmap::FreshCorosyncKeys().IsReadOnly(key))
    return {};
  std::string to(from.substr(0, from.rfind('.', from.size() - 2) + 1));
  to += std::to_string(number) + (from.ends_with('.') ? "." : "");
  for (const auto& [name, value] : KeysBelow(from))
    WriteAsClient(to + name.substr(from.size()), value);
  return to;
}

// Statistics -------------------------------------------------------------------------------------

Step& KeyChanges::AddPeerStep(Op op, int32_t peer) {
  Step& step = AppendStep(op, now_ns_, plan_.steps);
  step.by = Actor::kPeer;
  step.peer = peer;
  return step;
}

void KeyChanges::Connect(std::string_view name) {
  if (plan_.steps.size() >= kMostSteps) return;
  peers_.push_back(peers_.empty() ? 1 : peers_.back() + 1);
  AddPeerStep(Op::kInitialize, peers_.back()).name =
      cmap::BeforeNul(name).substr(0, kMaxProcessName);
}

void KeyChanges::Disconnect() {
  if (peers_.empty() || plan_.steps.size() >= kMostSteps) return;
  AddPeerStep(Op::kFinalize, peers_.back());
  peers_.pop_back();
}

// Whether the key is a statistic of a link that the input has removed. Setting it would create it
// again, and corosync never has one statistic of a link without the others.
bool KeyChanges::IsOfRemovedLink(std::string_view key) const {
  const ChangedKeys none;
  const auto is_listed = [&](const ChangedKeys& changed) {
    for (uint32_t place = 0;; ++place) {
      const Value* const id = FindValue(first_, changed, KeyOfListedNode(place, "nodeid"));
      if (id == nullptr) return false;
      const std::string links =
          "stats.knet.node" + std::to_string(cmap::NumberOf(id->bytes)) + ".link";
      if (!key.starts_with(links)) continue;
      const std::string link(key.substr(links.size(), 1));
      return FindValue(first_, changed, KeyOfListedNode(place, "ring" + link + "_addr")) != nullptr;
    }
  };
  return key.starts_with("stats.knet.node") && is_listed(none) && !is_listed(changed_);
}

// The nodelist -----------------------------------------------------------------------------------

// Nodes are added and removed only at the end of the list, so counting resumes at the last result.
uint32_t KeyChanges::CountNodes() const {
  const auto exists = [this](uint32_t place) {
    return Find(KeyOfListedNode(place, "ring0_addr")) != nullptr ||
           Find(KeyOfListedNode(place, "nodeid")) != nullptr;
  };
  if (std::exchange(is_count_current_, true)) return counted_nodes_;
  while (counted_nodes_ > 0 && !exists(counted_nodes_ - 1)) --counted_nodes_;
  while (exists(counted_nodes_)) ++counted_nodes_;
  return counted_nodes_;
}

bool KeyChanges::HasNodeNamed(const Value& name) const {
  for (uint32_t place = CountNodes(); place-- > 0;) {
    if (const Value* const its = Find(KeyOfListedNode(place, "name"));
        its != nullptr && *its == name)
      return true;
  }
  return false;
}

bool KeyChanges::HasNodeWithId(uint32_t id) const {
  const uint32_t count = CountNodes();
  for (auto place = static_cast<uint32_t>(node_ids_.size()); place < count; ++place) {
    const Value* const its = Find(KeyOfListedNode(place, "nodeid"));
    node_ids_.push_back(
        its != nullptr && its->type == ValueType::kUInt32 ? cmap::NumberOf(its->bytes) : 0);
  }
  return std::ranges::count(node_ids_.begin(), node_ids_.begin() + count, id) > 0;
}

void KeyChanges::RecordChange(const std::string& key, const std::optional<Value>& value) {
  changed_[key] = value;
  const auto node = cmap::ParseNodeKey(key);
  if (!node) return;
  is_count_current_ = false;
  if (node->field == "nodeid" && node->place < node_ids_.size()) node_ids_.resize(node->place);
}

uint32_t KeyChanges::LocalNodePosition() const {
  const Value* const place = Find(kLocalPlace);
  return place == nullptr ? 0 : cmap::NumberOf(place->bytes);
}

void KeyChanges::SetNodeKey(const std::string& key, const Value& value) {
  const auto node = cmap::ParseNodeKey(key);
  if (!node || node->field.empty() || key != KeyOfListedNode(node->place, node->field)) return;
  if (node->place >= CountNodes()) AddNode(0);
  if (node->place >= CountNodes()) return;
  // A running corosync does not change its node id, and refuses a new address for an existing link.
  const bool runs = now_ns_ != kBeforeStart;
  if (IsAddressField(node->field)) {
    if (!runs || Find(key) == nullptr) SetLink(node->field, value);
    return;
  }
  const bool is_id = node->field == "nodeid";
  if (is_id ? HasNodeWithId(cmap::NumberOf(value.bytes))
            : node->field == "name" && HasNodeNamed(value))
    return;
  if (is_id && (cmap::NumberOf(value.bytes) == 0 || (runs && node->place == LocalNodePosition())))
    return;
  if (const Value* const old = Find(key); is_id && !runs && old != nullptr) {
    const std::string member = PrefixOfMember(*old);
    for (const auto& [name, its] : KeysBelow(member)) {
      SetInitialKey(name, std::nullopt);
      SetInitialKey(PrefixOfMember(value) + name.substr(member.size()), its);
    }
  }
  EditConfiguration(key, value);
}

// All nodes must have the same links, which are 0 to 7.
void KeyChanges::SetLink(std::string_view field, const std::optional<Value>& like) {
  if (field.size() != std::string_view("ring0_addr").size() || field[4] < '0' || field[4] > '7')
    return;
  for (uint32_t place = 0, count = CountNodes(); place < count; ++place)
    EditConfiguration(KeyOfListedNode(place, field),
                      like ? AddressOfSameFamily(like->bytes, field, place) : like);
}

std::string KeyChanges::AddNode(uint32_t id) {
  const std::string like = KeyOfListedNode(LocalNodePosition());
  const uint32_t place = CountNodes();
  if (place >= kMostNodes) return {};
  for (uint32_t next = place + 1; id == 0 || HasNodeWithId(id);) id = next++;
  left_.erase(id);
  for (auto [name, value] : KeysBelow(like)) {
    const std::string field = name.substr(like.size());
    if (field == "nodeid") value = Value::Integer(ValueType::kUInt32, id);
    if (field == "name") value = Value::String("added" + std::to_string(place + 1));
    if (IsAddressField(field)) value = AddressOfSameFamily(value.bytes, field, place);
    EditConfiguration(KeyOfListedNode(place, field), value);
  }
  if (plan_.steps.size() < kMostSteps) AppendStep(Op::kMember, now_ns_, plan_.steps).node = id;
  return KeyOfListedNode(place);
}

void KeyChanges::StartIn(const ClusterShape& shape) {
  for (uint32_t place = 0; place < shape.nodes; ++place) {
    const Value name = Value::String("node" + std::to_string(place + 1));
    const Value id = Value::Integer(ValueType::kUInt32, shape.first_id + place);
    SetInitialKey(KeyOfListedNode(place, "name"), name);
    SetInitialKey(KeyOfListedNode(place, "nodeid"), id);
    SetInitialKey(KeyOfListedNode(place, "ring0_addr"),
                  AddressOfSameFamily("", "ring0_addr", place));
  }
  if (!shape.local_place) return;
  SetDerivedKey(std::string(kLocalPlace), Value::Integer(ValueType::kUInt32, *shape.local_place));
}

void KeyChanges::MakeInitialNodesMembers() {
  const auto is_of_member = [](const auto& each) {
    return each.first.starts_with("runtime.members.");
  };
  std::erase_if(changed_first_, is_of_member);
  for (const auto& each : first_) {
    if (is_of_member(each)) changed_first_[each.first].reset();
  }
  for (auto& [key, value] : model::MemberKeys(ReaderOf(first_, changed_first_)))
    changed_first_[key] = std::move(value);
}

void KeyChanges::GrowSingleNodeTo(uint32_t count) {
  if (CountNodes() != 1 || Find(KeyOfListedNode(0, "ring0_addr")) == nullptr) return;
  for (uint32_t place = 1; place < count && plan_.steps.size() < kMostSteps; ++place) {
    const Value* const host = Find(AddNode(0) + "ring0_addr");
    if (host != nullptr && model::IsNumericAddress(host->bytes))
      plan_.steps.back().name = host->bytes;
  }
}

// The map and the file ---------------------------------------------------------------------------

const Value* FindValue(const KeyValues& first, const ChangedKeys& changed, std::string_view key) {
  if (const auto at = changed.find(key); at != changed.end())
    return at->second ? &*at->second : nullptr;
  const auto at = first.find(key);
  return at == first.end() ? nullptr : &at->second;
}

model::KeyReader ReaderOf(const KeyValues& first, const ChangedKeys& changed) {
  return model::KeyReader([&](std::string_view key) -> std::optional<cmap::ValueView> {
    const Value* const value = FindValue(first, changed, key);
    if (value == nullptr) return std::nullopt;
    return cmap::ValueView{value->type, value->bytes};
  });
}

KeyValues KeyChanges::KeysBelow(std::string_view prefix) const {
  KeyValues found;
  const auto add = [&](const auto& keys) {
    for (auto at = keys.lower_bound(prefix); at != keys.end() && at->first.starts_with(prefix);
         ++at) {
      if (const Value* const value = Find(at->first)) found.emplace(at->first, *value);
    }
  };
  add(first_);
  add(changed_);
  return found;
}

// A client's write is a step even if it comes before the start. It cannot be an initial key,
// because a restart of the service keeps those and loses what clients have written.
void KeyChanges::WriteAsClient(const std::string& key, std::optional<Value> value) {
  if (!cmap::IsKeyName(key) || plan_.steps.size() >= kMostSteps) return;
  if (SourceOf(key) != KeySource::kFile) RecordChange(key, value);
  plan_.steps.push_back(ChangeStep(key, std::move(value), now_ns_));
}

void KeyChanges::EditConfiguration(const std::string& key, const std::optional<Value>& value) {
  const auto find = [&](std::string_view name) -> std::optional<cmap::ValueView> {
    const Value* const its = name != key ? Find(name) : value ? &*value : nullptr;
    return its == nullptr ? std::nullopt : std::optional(cmap::ValueView{its->type, its->bytes});
  };
  if (key.size() == cmap::kMaxKeyName) return;  // corosync's parser would cut the name
  // Only a reload derives the totem settings, so their keys need a reload even before the start.
  const bool is_setting = cmap::ChangesTotemSettings(key);
  if (!cmap::IsKeyName(key) || (is_setting && !cmap::AreAccepted(cmap::TotemSettings(find, 1))))
    return;
  if (now_ns_ == kBeforeStart && !is_setting) {
    SetInitialKey(key, value);
  } else if (Step* const reload = ReloadStep()) {
    RecordChange(key, value);
    std::erase(reload->deleted, key);
    std::erase_if(reload->keys, [&key](const FirstKey& each) { return each.key == key; });
    value ? reload->keys.push_back({key, *value}) : reload->deleted.push_back(key);
  }
}

// The edits of one instant share a reload. Each reload repeats the edits before it, because a dead
// service may have missed them.
Step* KeyChanges::ReloadStep() {
  Step* const last = reloads_.empty() ? nullptr : &plan_.steps[reloads_.back()];
  if (last != nullptr && last->after_ns == now_ns_) return last;
  if (reloads_.size() == kMostReloads || plan_.steps.size() >= kMostSteps) return nullptr;
  Step step = last == nullptr ? Step() : *last;
  step.op = Op::kReload;
  step.after_ns = now_ns_;
  reloads_.push_back(plan_.steps.size());
  return &plan_.steps.emplace_back(std::move(step));
}

}  // namespace fuzz
}  // namespace cmapsim
