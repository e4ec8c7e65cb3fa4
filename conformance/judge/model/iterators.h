// The judge's model of iterators: which keys each has returned, and which it still has to return.
//
//   Iterators iterators;
//   iterators.Add({.slot = 0, .connection = connection, .name = "i1", .prefix = "test."});
//   iterators.NoteKeyAddedOrDeleted("test.b");  // added or deleted: may be returned or not
//   iterators.MayOutliveDeletion("test.a")      // it may remain after its deletion
//
// The page says that each key is returned once. It does not say what happens to keys that are added
// or deleted during the iteration. So an iterator may return these or not.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

struct Connection;

// What the judge knows of one iterator that cmap_iter_init has made.
struct Iterator {
  int32_t slot = -1;
  const Connection* connection = nullptr;
  std::string_view name = {};  // i1
  std::string prefix = {};
  bool all_keys = false;  // its prefix was NULL or empty
  bool finalized = false;
  bool uncertain = false;  // after a departure its position is unknown
  size_t lost_steps = 0;   // that failed, and may each have passed a key
  std::set<std::string, std::less<>> given = {};
  std::set<std::string, std::less<>> came_or_went = {};
  bool tree_changed = false;           // keys or trackers were added or deleted since it began
  int32_t connections = 0;             // RunState::ConnectionsSoFar when it began
  bool asked_between = false;          // its connection sent another request before its first step
  std::optional<std::string> on = {};  // the key that it returned last
};

// All iterators of a run.
class Iterators {
 public:
  void Add(Iterator iterator) { list_.push_back(std::move(iterator)); }
  // Returns the connection's iterator that the step names, finalized or not. Null: there is none.
  [[nodiscard]] Iterator* FindByStep(const Step& step, const Connection* connection);
  // Tells whether another open iterator of the connection has this handle.
  [[nodiscard]] bool IsTaken(const Connection* connection, std::string_view name) const;

  // A key was added or deleted, or may have been.
  void NoteKeyAddedOrDeleted(const std::string& key);
  // A tracker was added or deleted. That may change the service's tree under the iterators.
  void NoteTreeChanged();
  // An iterator may stand on the key.
  void NoteHeldKey(const std::string& key) { stuck_.insert(key); }
  // The connection sent a request that does not step an iterator.
  void NoteRequest(const Connection* connection);
  // From now on the positions of the connection's iterators are unknown.
  void MarkPositionsUncertain(const Connection* connection);
  void Finalize(const Connection* connection);

  // Tells whether the key may remain after its deletion. That happens if an iterator stands on the
  // key, or stood on it when the tree changed.
  [[nodiscard]] bool MayOutliveDeletion(std::string_view key) const;
  // Tells whether a new key may vanish when an iterator moves. That happens if the iterator stands
  // on a longer key that begins with the new one.
  [[nodiscard]] bool MayDropNewKey(std::string_view key) const;

 private:
  std::vector<Iterator> list_;
  std::set<std::string, std::less<>> stuck_;
};

}  // namespace judge
}  // namespace cmapsim
