#include "conformance/judge/model/iterators.h"

#include <algorithm>

namespace cmapsim {
inline namespace judge {

Iterator* Iterators::FindByStep(const Step& step, const Connection* connection) {
  const auto at = std::find_if(list_.rbegin(), list_.rend(),
                               [&](const Iterator& i) { return i.slot == step.iterator; });
  if (step.raw_iterator || at == list_.rend() || at->connection != connection) return nullptr;
  return &*at;
}

bool Iterators::IsTaken(const Connection* connection, std::string_view name) const {
  return std::ranges::any_of(list_, [&](const Iterator& i) {
    return !i.finalized && i.connection == connection && i.name == name;
  });
}

void Iterators::NoteKeyAddedOrDeleted(const std::string& key) {
  NoteTreeChanged();
  for (Iterator& i : list_) {
    if (!i.finalized) i.came_or_went.insert(key);
  }
}

void Iterators::NoteTreeChanged() {
  for (Iterator& i : list_) {
    if (i.finalized) continue;
    i.tree_changed = true;
    if (i.on) stuck_.insert(*i.on);
  }
}

void Iterators::NoteRequest(const Connection* connection) {
  for (Iterator& i : list_) {
    if (i.connection == connection && !i.on) i.asked_between = true;
  }
}

void Iterators::MarkPositionsUncertain(const Connection* connection) {
  for (Iterator& i : list_) {
    if (i.connection == connection) i.uncertain = true;
  }
}

void Iterators::Finalize(const Connection* connection) {
  for (Iterator& i : list_) {
    if (i.connection == connection) i.finalized = true;
  }
}

bool Iterators::MayOutliveDeletion(std::string_view key) const {
  if (stuck_.contains(key)) return true;
  return std::ranges::any_of(list_,
                             [key](const Iterator& i) { return !i.finalized && i.on == key; });
}

bool Iterators::MayDropNewKey(std::string_view key) const {
  const auto begins = [key](std::string_view other) {
    return other.size() > key.size() && other.starts_with(key);
  };
  return std::ranges::any_of(stuck_, begins) || std::ranges::any_of(list_, [&](const Iterator& i) {
           return !i.finalized && i.on && begins(*i.on);
         });
}

}  // namespace judge
}  // namespace cmapsim
