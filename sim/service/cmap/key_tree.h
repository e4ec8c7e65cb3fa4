// The tree of keys, with exactly the shape of libqb 2.0.6's tree.
//
//   KeyTree tree;
//   NodeId node = tree.Insert("test.a");
//   tree.Edit(node).item = 7;               // the index of a value; the tree does not interpret it
//   tree.Reference(node);                   // the map's reference
//   tree.Find("test.a") == node;            // exact match
//   tree.FindPrefix("tes") == node;         // the node in which the prefix ends
//
// A sorted map would be simpler but wrong, because clients can observe the shape. A node has a
// label, which is one character, and a tail. If a new key ends or branches inside a tail, the node
// is split: value, references and trackers move down into a new child, but iterators stay.
// Therefore an iterator can return a key twice, and a deleted key can stay
// (docs/corosync/observed.md).
//
// A tree starts from an Image, which trees share and never change. Reset() undoes the changes since
// then; its cost depends only on their number.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim::cmap {

using NodeId = int32_t;
inline constexpr NodeId kNoNode = -1;
inline constexpr NodeId kRootNode = 0;
inline constexpr int32_t kNoItem = -1;
inline constexpr int32_t kNoTracker = -1;

struct KeyNode {
  NodeId parent = kNoNode;
  NodeId first_child = kNoNode;  // children ascend by label, as signed characters
  NodeId next_sibling = kNoNode;
  int32_t item = kNoItem;  // the value, or none
  // The map holds one reference, and so does each iterator that came here while the key was alive.
  int32_t references = 0;
  int32_t first_tracker = kNoTracker;
  int32_t last_tracker = kNoTracker;
  int32_t standing = 0;  // iterators at this node, with or without a reference
  uint32_t tail_length = 0;
  char label = '\0';
  bool never_released = false;  // a key once ended inside this node's tail
  bool edited = false;          // differs from the image

  [[nodiscard]] bool alive() const { return item != kNoItem && references > 0; }
};

class KeyTree {
 public:
  struct Image {
    std::vector<KeyNode> nodes;
    std::vector<std::string> tails;  // of nodes
  };

  KeyTree();
  // Starts over from `image`, which must not change until the next Reset. This is cheap if the
  // image is the same as before.
  void Reset(const Image& image);
  // What other trees can start from. Requires that this tree was never reset to an image.
  [[nodiscard]] Image ToImage() &&;
  // Makes space for this many keys, so that growing copies nothing.
  void Reserve(size_t keys);

  [[nodiscard]] const KeyNode& At(NodeId id) const { return nodes_[static_cast<size_t>(id)]; }
  [[nodiscard]] KeyNode& Edit(NodeId id);

  // The node of exactly this key, alive or not; kNoNode for an empty key.
  [[nodiscard]] NodeId Find(std::string_view key) const { return Walk(key, /*exact=*/true); }
  // The node in whose label or tail the prefix ends; kNoNode for an empty prefix.
  [[nodiscard]] NodeId FindPrefix(std::string_view prefix) const {
    return Walk(prefix, /*exact=*/false);
  }
  // The node of this key; creates it if it is missing. Requires a key that is not empty.
  NodeId Insert(std::string_view key);

  // The next alive node in the order of iteration within the subtree of `root`, or kNoNode at its
  // end.
  [[nodiscard]] NodeId Next(NodeId node, NodeId root) const;

  void Reference(NodeId id);
  // Drops one reference of an alive node. Returns true if it was the last one: the caller must then
  // delete the key.
  [[nodiscard]] bool Unreference(NodeId id);
  // Removes the node if it has no value, tracker or child; then does the same with its parent, and
  // so on.
  void Release(NodeId id);

  // Removes a key as if it had never been inserted. Requires a tree in which no key was deleted in
  // another way, and which has neither trackers nor iterators.
  void Erase(NodeId id);

  void Stand(NodeId id);
  void Leave(NodeId id);

  // How often since Reset a node was released while an iterator stood on it. libqb frees such a
  // node, and the iterator then reads freed memory. This tree keeps the node until the iterator
  // leaves it.
  [[nodiscard]] int64_t releases_under_iterator() const { return releases_under_iterator_; }

 private:
  [[nodiscard]] NodeId Walk(std::string_view key, bool exact) const;
  [[nodiscard]] std::string_view Tail(NodeId id) const;
  [[nodiscard]] NodeId FindChild(NodeId parent, char label) const;
  NodeId NewChild(NodeId parent, char label, std::string_view tail);
  void Split(NodeId id, size_t tail_length);
  void Unlink(NodeId id);

  const Image* image_ = nullptr;
  size_t image_size_ = 0;
  std::vector<KeyNode> nodes_;
  std::vector<std::string> tails_;  // of nodes outside the image; kept to reuse memory
  std::vector<NodeId> free_;
  std::vector<NodeId> edited_;
  std::string scratch_;
  int64_t releases_under_iterator_ = 0;
};

}  // namespace cmapsim::cmap
