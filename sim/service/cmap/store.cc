#include "sim/service/cmap/store.h"

#include <algorithm>
#include <cstring>
#include <functional>
#include <utility>

#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {

// The tree orders the keys and finds repeated ones. So nothing is sorted, and the time is linear.
//
// A daemon makes its first keys in its own order and has trackers on some of them. So its tree may
// have other nodes without a value.
void KeyTable::Content::Insert(const std::vector<FirstKey>& keys) {
  KeyTree growing;
  growing.Reserve(keys.size());
  entries.reserve(keys.size());
  for (const FirstKey& key : keys) {
    if (key.map != kIcmap) continue;
    // An empty key is stored at the root, where no request finds it.
    const NodeId node = key.key.empty() ? kRootNode : growing.Insert(key.key);
    if (growing.At(node).item == kNoItem) {
      growing.Edit(node).item = static_cast<int32_t>(entries.size());
      growing.Reference(node);
      entries.emplace_back().key = key.key;
    }
    Entry& entry = entries[static_cast<size_t>(growing.At(node).item)];
    entry.type = key.value.type;
    AssignStored(key.value.type, key.value.bytes, entry.bytes);
    entry.read_only = key.read_only;
  }
  tree = std::move(growing).ToImage();
  // `never_released` imitates a leak in libqb's tree, which keys in sorted order never cause.
  // Clear it, so that the order of a plan's keys makes no difference.
  for (KeyNode& node : tree.nodes) node.never_released = false;
}

bool KeyBefore(std::string_view a, std::string_view b) {
  // Keys have long prefixes in common, and a comparison of this size is one instruction.
  constexpr size_t kWord = sizeof(uint64_t);
  while (std::min(a.size(), b.size()) >= kWord && std::memcmp(a.data(), b.data(), kWord) == 0) {
    a.remove_prefix(kWord);
    b.remove_prefix(kWord);
  }
  return std::lexicographical_compare(a.begin(), a.end(), b.begin(), b.end(), [](char x, char y) {
    return static_cast<signed char>(x) < static_cast<signed char>(y);
  });
}

KeyTable::KeyTable(const std::vector<FirstKey>& keys, std::vector<std::string> read_only_prefixes,
                   std::vector<std::string> read_only_keys, CorosyncRelease release) {
  Content content;
  content.release = release;
  content.Insert(keys);
  content.read_only_prefixes = std::move(read_only_prefixes);
  content.read_only_keys = std::move(read_only_keys);
  for (const Entry& entry : content.entries) {
    if (entry.read_only) content.read_only_keys.push_back(entry.key);
  }
  std::sort(content.read_only_keys.begin(), content.read_only_keys.end());
  content_ = std::make_shared<const Content>(std::move(content));
}

KeyTable KeyTable::With(const Changes& changes) const {
  KeyTable changed = *this;
  for (const auto& [key, value] : changes) changed.changes_.insert_or_assign(key, value);
  return changed;
}

ValueView KeyTable::Entry::AsInPlans() const {
  return {type, type == ValueType::kString ? BeforeNul(bytes) : bytes};
}

void KeyTable::ForEach(const std::function<void(std::string_view, const ValueView&)>& fn) const {
  for (const Entry& entry : content_->entries) {
    if (!changes_.contains(entry.key)) fn(entry.key, entry.AsInPlans());
  }
  for (const auto& [key, value] : changes_) {
    if (value) fn(key, {value->type, value->bytes});
  }
}

std::optional<ValueView> KeyTable::Find(std::string_view key) const {
  if (const auto at = changes_.find(key); at != changes_.end()) {
    if (!at->second) return std::nullopt;
    return ValueView{at->second->type, at->second->bytes};
  }
  const auto at = std::ranges::find(content_->entries, key, &Entry::key);
  if (at == content_->entries.end()) return std::nullopt;
  return at->AsInPlans();
}

bool KeyTable::Content::IsReadOnly(std::string_view key) const {
  return std::any_of(
             read_only_prefixes.begin(), read_only_prefixes.end(),
             [key](const std::string& prefix) { return key.substr(0, prefix.size()) == prefix; }) ||
         std::binary_search(read_only_keys.begin(), read_only_keys.end(), key, std::less<>());
}

Store::Store(const KeyTable& first_keys) { Reset(first_keys); }

void Store::Reset(const KeyTable& first_keys) {
  more_read_only_ = {};
  // `old` keeps the previous content alive, because KeyTree::Reset compares the address of its
  // image with that of the new one.
  const std::shared_ptr<const KeyTable::Content> old = std::exchange(first_, first_keys.content_);
  tree_.Reset(first_->tree);
  free_items_.clear();
  used_items_ = 0;
  // The tree gets the shape that it would have if the table had been made of these keys.
  for (const auto& [key, value] : first_keys.changes_) {
    const NodeId node = Find(key);
    if (value) {
      tree_.Edit(Set(node, key, value->type, value->bytes).node).never_released = false;
    } else if (node != kNoNode) {
      tree_.Erase(node);
    }
  }
}

NodeId Store::Find(std::string_view key) const {
  const NodeId node = tree_.Find(key);
  return node != kNoNode && tree_.At(node).item != kNoItem ? node : kNoNode;
}

ValueView Store::ViewOf(int32_t item) const {
  const auto index = static_cast<size_t>(item);
  const size_t first = first_->entries.size();
  if (index < first) return {first_->entries[index].type, first_->entries[index].bytes};
  return {items_[index - first].type, items_[index - first].bytes};
}

std::string_view Store::KeyOf(NodeId node) const {
  const auto index = static_cast<size_t>(tree_.At(node).item);
  const size_t first = first_->entries.size();
  return index < first ? first_->entries[index].key : items_[index - first].key;
}

int32_t Store::NewItem() {
  if (!free_items_.empty()) {
    const int32_t item = free_items_.back();
    free_items_.pop_back();
    return item;
  }
  if (used_items_ == items_.size()) items_.emplace_back();
  return static_cast<int32_t>(first_->entries.size() + used_items_++);
}

Change Store::Set(NodeId node, std::string_view key, ValueType type, std::string_view bytes) {
  const int32_t new_item = NewItem();
  Item& item = items_[static_cast<size_t>(new_item) - first_->entries.size()];
  item.key.assign(key);
  item.type = type;
  AssignStored(type, bytes, item.bytes);

  Change change;
  change.event = node == kNoNode ? kTrackAdd : kTrackModify;
  change.node = node == kNoNode ? tree_.Insert(key) : node;
  KeyNode& holder = tree_.Edit(change.node);
  change.old_item = std::exchange(holder.item, new_item);
  if (change.old_item == kNoItem) {
    tree_.Reference(change.node);
  } else {
    change.old_value = ViewOf(change.old_item);
  }
  change.key = item.key;
  change.new_value = {item.type, item.bytes};
  return change;
}

Change Store::Unreference(NodeId node) {
  Change change;
  if (!tree_.Unreference(node)) return change;
  change.event = kTrackDelete;
  change.node = node;
  change.key = KeyOf(node);
  change.old_item = tree_.At(node).item;
  change.old_value = ViewOf(change.old_item);
  return change;
}

void Store::Finish(const Change& change) {
  if (change.event == kTrackDelete) {
    tree_.Edit(change.node).item = kNoItem;
    tree_.Release(change.node);
  }
  const auto first = static_cast<int32_t>(first_->entries.size());
  if (change.old_item >= first) free_items_.push_back(change.old_item);
}

}  // namespace cmapsim::cmap
