// Iterators over the keys with a prefix, moved as libqb 2.0.6 moves them.
//
//   IteratorTable iterators;
//   const IteratorId id = iterators.Add("test.");
//   auto [node, left] = iterators.Next(store, id);   // node: kNoNode at the end
//   ... if left.event is set, tell the trackers and store.Finish(left) ...
//
// An iterator holds a reference to its current key. If the key is deleted meanwhile, all clients
// still see it until the iterator moves on or is finalized. Only then are trackers told of the
// deletion.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/service/cmap/store.h"

namespace cmapsim::cmap {

using IteratorId = int32_t;

// The position of one iteration (cmap_iter_init) in the tree of keys.
struct Iterator {
  std::string prefix;
  bool has_prefix = false;
  NodeId node = kRootNode;  // kRootNode before the first step, kNoNode after the last one
  NodeId root = kRootNode;  // of the subtree that it walks
};

// All iterators of one map.
class IteratorTable {
 public:
  struct Step {
    NodeId node;
    Change left;  // the deletion of the previous key, if the iterator delayed it
  };

  void Clear();

  IteratorId Add();                         // over all keys
  IteratorId Add(std::string_view prefix);  // an empty prefix matches no key
  // libqb looks up the prefix only at the first step. Until then the prefix may be changed.
  [[nodiscard]] Iterator& At(IteratorId id) { return iterators_[static_cast<size_t>(id)]; }

  [[nodiscard]] Step Next(Store& store, IteratorId id);
  [[nodiscard]] Change Remove(Store& store, IteratorId id);

 private:
  std::vector<Iterator> iterators_;  // free ones stay, for their memory
  std::vector<IteratorId> free_;
  size_t used_ = 0;
};

}  // namespace cmapsim::cmap
