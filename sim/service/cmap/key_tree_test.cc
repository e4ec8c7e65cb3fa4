// No client sees the nodes that a reset leaves behind. service_test.cc and the recorded plans
// `tree` and `iterators` test the rest of the tree.
#include "sim/service/cmap/key_tree.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>

namespace cmapsim::cmap {
namespace {

// A key with a value, held by the map.
NodeId Put(KeyTree& tree, std::string_view key, int32_t item = 1) {
  const NodeId node = tree.Insert(key);
  if (tree.At(node).item == kNoItem) tree.Reference(node);
  tree.Edit(node).item = item;
  return node;
}

void Remove(KeyTree& tree, NodeId node) {
  ASSERT_TRUE(tree.Unreference(node));
  tree.Edit(node).item = kNoItem;
  tree.Release(node);
}

size_t NodesBelow(const KeyTree& tree, NodeId node) {
  size_t count = 0;
  for (NodeId child = tree.At(node).first_child; child != kNoNode;
       child = tree.At(child).next_sibling) {
    count += 1 + NodesBelow(tree, child);
  }
  return count;
}

const auto kKeys =
    rc::gen::nonEmpty(rc::gen::container<std::string>(rc::gen::elementOf<std::string>("ab.")));
using Keys = std::map<std::string, int32_t>;

std::vector<int32_t> ItemsOf(const KeyTree& tree) {
  std::vector<int32_t> items;
  for (NodeId node = kRootNode; (node = tree.Next(node, kRootNode)) != kNoNode;) {
    items.push_back(tree.At(node).item);
  }
  return items;
}

std::vector<int32_t> ItemsOf(const Keys& keys) {
  std::vector<int32_t> items;
  for (const auto& [key, item] : keys) items.push_back(item);
  return items;
}

// Inserts and removes keys at random. The item of a key is the number of the turn that inserted it.
Keys Churn(KeyTree& tree, const std::vector<std::pair<bool, std::string>>& turns, Keys keys = {}) {
  int32_t turn = static_cast<int32_t>(keys.size());
  for (const auto& [insert, key] : turns) {
    if (insert) {
      Put(tree, key, ++turn);
      keys[key] = turn;
    } else if (keys.erase(key) > 0) {
      Remove(tree, tree.Find(key));
    }
  }
  return keys;
}

rc::Gen<std::vector<std::pair<bool, std::string>>> GenPutsAndRemovals() {
  return rc::gen::container<std::vector<std::pair<bool, std::string>>>(
      rc::gen::pair(rc::gen::weightedElement<bool>({{2, true}, {1, false}}), kKeys));
}

RC_GTEST_PROP(KeyTreeProperty, IsAsItWasAfterReset, ()) {
  KeyTree first;
  const Keys keys = Churn(first, *GenPutsAndRemovals());
  const KeyTree::Image image = std::move(first).ToImage();
  KeyTree tree;
  tree.Reset(image);
  for (int round = 0; round < 3; ++round) {
    const size_t nodes = NodesBelow(tree, kRootNode);
    Churn(tree, *GenPutsAndRemovals(), keys);
    tree.Reset(image);
    RC_ASSERT(ItemsOf(tree) == ItemsOf(keys));
    RC_ASSERT(NodesBelow(tree, kRootNode) == nodes);
  }
}

}  // namespace
}  // namespace cmapsim::cmap
