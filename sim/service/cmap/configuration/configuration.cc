#include "sim/service/cmap/configuration/configuration.h"

#include <algorithm>
#include <charconv>
#include <iterator>

#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {
namespace {

constexpr std::string_view kNode = "nodelist.node.";
constexpr std::string_view kLocalNode = "nodelist.local_node_pos";

constexpr std::string_view kSections[] = {
    "logging.", "nodelist.",      "nozzle.", "quorum.", "resources.watchdog_device",
    "system.",  "uidgid.config.", "totem."};

// With a nodelist the daemon makes the addresses of its links from it.
bool IsDerivedByDaemon(std::string_view key, bool has_nodes) {
  return key == kLocalNode ||
         (has_nodes && key.starts_with("totem.interface.") && key.ends_with(".bindnetaddr"));
}

}  // namespace

bool IsOfFile(std::string_view key, bool has_nodes) {
  return std::ranges::any_of(kSections, [key](auto section) { return key.starts_with(section); }) &&
         !IsDerivedByDaemon(key, has_nodes);
}

Value OfMap(const ValueView& view) {
  std::string bytes(view.bytes);
  if (view.type == ValueType::kString && !bytes.empty()) bytes.pop_back();
  return {view.type, std::move(bytes)};
}

std::optional<NodeKey> ParseNodeKey(std::string_view key) {
  if (!key.starts_with(kNode)) return std::nullopt;
  NodeKey parsed;
  const char* const end = key.data() + key.size();
  const auto [behind, error] = std::from_chars(key.data() + kNode.size(), end, parsed.place);
  if (error != std::errc() || behind == end || *behind != '.') return std::nullopt;
  parsed.field = key.substr(static_cast<size_t>(behind - key.data()) + 1);
  return parsed;
}

void Configuration::StartWith(const KeyTable& first_keys) {
  first_keys_ = &first_keys;
  keys_.reset();
}

const Configuration::Keys& Configuration::keys() {
  if (keys_) return *keys_;
  keys_.emplace();
  bool has_nodes = false;
  std::string local;
  first_keys_->ForEach([&](std::string_view key, const ValueView& value) {
    has_nodes = has_nodes || ParseNodeKey(key);
    if (key == kLocalNode) local = std::to_string(NumberOf(value.bytes));
    if (IsOfFile(key, /*has_nodes=*/false))
      keys_->emplace(key, Value{value.type, std::string(value.bytes)});
  });
  std::erase_if(*keys_, [&](const auto& held) { return IsDerivedByDaemon(held.first, has_nodes); });
  const auto text = [&](const char* field) {
    const auto at = keys_->find(std::string(kNode) + local + field);
    return at != keys_->end() ? at->second.bytes : std::string();
  };
  local_name_ = text(".name");
  local_address_ = text(".ring0_addr");
  return *keys_;
}

void Configuration::Edit(const std::vector<FirstKey>& keys,
                         const std::vector<std::string>& deleted) {
  static_cast<void>(this->keys());
  std::erase_if(*keys_, [&deleted](const auto& held) {
    return std::any_of(deleted.begin(), deleted.end(), [&held](const std::string& gone) {
      return held.first == gone || (gone.ends_with('.') && held.first.starts_with(gone));
    });
  });
  for (const FirstKey& key : keys) keys_->insert_or_assign(key.key, key.value);
}

std::optional<ValueView> Configuration::Find(std::string_view key) {
  const auto at = keys().find(key);
  if (at == keys_->end()) return std::nullopt;
  return ValueView{at->second.type, at->second.bytes};
}

uint32_t Configuration::CountNodes() {
  return static_cast<uint32_t>(std::count_if(keys().begin(), keys().end(), [](const auto& held) {
    const auto node = ParseNodeKey(held.first);
    return node && node->field == "ring0_addr";
  }));
}

std::optional<uint32_t> Configuration::LocalNode() {
  for (const auto& [key, value] : keys()) {
    const auto node = ParseNodeKey(key);
    if (!node || value.bytes.empty()) continue;
    if (node->field == "name" && value.bytes == local_name_) return node->place;
    if (node->field == "ring0_addr" && value.bytes == local_address_) return node->place;
  }
  return std::nullopt;
}

}  // namespace cmapsim::cmap
