// The keys and values of a map.
//
// A KeyTable is an immutable set of initial keys, which all runs share. A Store is a KeyTable
// with changes on top. So the cost of starting a run does not depend on the number of initial keys.
//
//   Store store(FreshCorosyncKeys());
//   Change change = store.Set(kNoNode, "test.a", ValueType::kUInt8, "\x07");   // event: kTrackAdd
//   ... tell the trackers of change.node and of its ancestors ...
//   store.Finish(change);                                             // frees the old value
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"
#include "sim/service/cmap/key_tree.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {

// Whether `a` comes before `b` in the map's order of iteration, which compares signed characters.
[[nodiscard]] bool KeyBefore(std::string_view a, std::string_view b);

class KeyTable {
 public:
  using Changes = std::map<std::string, std::optional<Value>, std::less<>>;  // nothing: deleted

  // Of two keys with one name, the later one wins. Statistics are left out. `read_only_keys` need
  // not exist.
  KeyTable(const std::vector<FirstKey>& keys, std::vector<std::string> read_only_prefixes,
           std::vector<std::string> read_only_keys = {}, CorosyncRelease release = kUsualRelease);
  // The corosync that begins with these keys.
  [[nodiscard]] const ReleaseRow& release() const { return RowOf(content_->release); }
  // The table that these changes make of this one. The two share all other keys, so the cost
  // depends only on the number of changes.
  [[nodiscard]] KeyTable With(const Changes& changes) const;
  // In the order in which they were given, and the changed ones last. As in plans, a string has no
  // final NUL, here and in Find.
  void ForEach(const std::function<void(std::string_view key, const ValueView& value)>& fn) const;
  [[nodiscard]] std::optional<ValueView> Find(std::string_view key) const;
  // Keys that do not exist can be read-only too.
  [[nodiscard]] bool IsReadOnly(std::string_view key) const { return content_->IsReadOnly(key); }

 private:
  friend class Store;
  struct Entry {
    [[nodiscard]] ValueView AsInPlans() const;

    std::string key;
    ValueType type;
    std::string bytes;  // as the map stores it
    bool read_only;     // as it was given; IsReadOnly knows of prefixes too
  };
  struct Content {
    // Fills `entries` and `tree`.
    void Insert(const std::vector<FirstKey>& keys);
    [[nodiscard]] bool IsReadOnly(std::string_view key) const;

    CorosyncRelease release = kUsualRelease;
    std::vector<Entry> entries;
    std::vector<std::string> read_only_prefixes;
    std::vector<std::string> read_only_keys;  // sorted
    KeyTree::Image tree;                      // its items are indices of entries
  };
  std::shared_ptr<const Content> content_;
  Changes changes_;
};

// The initial keys of a fresh single-node corosync (recorded; see sim/plan/fresh_corosync.h), with
// its read-only keys.
[[nodiscard]] const KeyTable& FreshCorosyncKeys(CorosyncRelease release = kUsualRelease);

// The plan's `removed_keys` that a fresh corosync does not have.
[[nodiscard]] std::vector<std::string> IdleRemovals(const Plan& plan);

// The initial keys that a plan gives to the ordinary map. If the plan gives none, those of a fresh
// corosync.
[[nodiscard]] KeyTable FirstKeysOf(const Plan& plan);

// One change of one key. The views are valid until Finish.
struct Change {
  int32_t event = 0;  // one of kTrackAdd, kTrackDelete, kTrackModify; 0: nothing changed
  NodeId node = kNoNode;
  std::string_view key;
  ValueView new_value;
  ValueView old_value;
  int32_t old_item = kNoItem;
};

// The current keys and values of one map: the initial keys with all changes since.
class Store {
 public:
  explicit Store(const KeyTable& first_keys);
  void Reset(const KeyTable& first_keys);

  // See Service::MakeReadOnly.
  void MakeReadOnly(std::span<const std::string_view> keys) { more_read_only_ = keys; }
  [[nodiscard]] bool IsReadOnly(std::string_view key) const {
    return first_->IsReadOnly(key) || std::ranges::count(more_read_only_, key) > 0;
  }
  // The node of an existing key, or kNoNode.
  [[nodiscard]] NodeId Find(std::string_view key) const;
  [[nodiscard]] ValueView ValueOf(NodeId node) const { return ViewOf(tree_.At(node).item); }
  [[nodiscard]] std::string_view KeyOf(NodeId node) const;

  // Requires that `node` is Find(key), and that `bytes` have a valid length for the type and differ
  // from the present value.
  [[nodiscard]] Change Set(NodeId node, std::string_view key, ValueType type,
                           std::string_view bytes);
  // Drops one reference. The change is a deletion if it was the last one; otherwise nothing
  // changes.
  [[nodiscard]] Change Unreference(NodeId node);
  // Call this after every change whose event is not 0.
  void Finish(const Change& change);

  [[nodiscard]] KeyTree& tree() { return tree_; }
  [[nodiscard]] const KeyTree& tree() const { return tree_; }

 private:
  struct Item {
    std::string key;
    ValueType type = ValueType::kUnset;
    std::string bytes;
  };
  int32_t NewItem();
  [[nodiscard]] ValueView ViewOf(int32_t item) const;

  std::shared_ptr<const KeyTable::Content> first_;
  std::span<const std::string_view> more_read_only_;
  KeyTree tree_;
  // Items below the number of initial keys are those keys; the others are in items_. Free ones stay
  // in it, to reuse their memory.
  // Growing moves none, so views of them stay valid.
  std::deque<Item> items_;
  std::vector<int32_t> free_items_;
  size_t used_items_ = 0;
};

}  // namespace cmapsim::cmap
