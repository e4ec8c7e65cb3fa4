#include "sim/runtime/calls/handle_record.h"

#include <algorithm>
#include <cstddef>
#include <iterator>

namespace cmapsim {
inline namespace runtime {

void HandleRecord::Open(const HandleId& id, const CallOrigin& call, const void* user_data) {
  handles_[id] = {State::kOpen, call, ++opened_, user_data};
  std::optional<Closed>& last = last_closed_[static_cast<size_t>(id.kind)];
  if (last && last->id == id) last.reset();
}

void HandleRecord::FailToOpen(const HandleId& id) {
  // A call that fails very early stores nothing, so the variable may still have an open handle.
  if (Entry& entry = handles_[id]; entry.state == State::kClosed) entry = {};
}

void HandleRecord::Close(const HandleId& id, const CallOrigin& call, bool has_succeeded) {
  const bool is_connection = id.kind == HandleKind::kConnection;
  const auto is_affected = [&](const HandleId& other) {
    return (is_connection ? other.OfConnection() : other) == id;
  };
  for (auto at = handles_.lower_bound(id); at != handles_.end() && is_affected(at->first);) {
    if (at->second.state == State::kOpen) at->second.state = State::kFailedToClose;
    at = has_succeeded && at->first.kind != HandleKind::kConnection ? handles_.erase(at)
                                                                    : std::next(at);
  }
  if (!has_succeeded) return;
  if (is_connection) {
    handles_[id] = {State::kClosed, call};
  } else {
    last_closed_[static_cast<size_t>(id.kind)] = {id, call};
  }
}

std::vector<OpenHandle> HandleRecord::StillOpen(HandleKind kind) const {
  std::vector<OpenHandle> open;
  for (const auto& [id, entry] : handles_) {
    if (id.kind == kind && entry.state == State::kOpen) open.push_back({id, entry.call});
  }
  std::ranges::sort(open, {}, [this](const OpenHandle& one) { return handles_.at(one.id).age; });
  return open;
}

std::optional<OpenHandle> HandleRecord::MostFrequentlyOpened(HandleKind kind) const {
  std::map<const void*, size_t> counts;
  std::optional<OpenHandle> best;
  size_t most = 0;
  for (const OpenHandle& one : StillOpen(kind)) {
    if (++counts[one.opener.return_address] <= most) continue;
    ++most;
    best = one;
  }
  return best;
}

std::optional<HandleRecord::Closed> HandleRecord::FindClosed(const HandleId& id) const {
  const auto connection = handles_.find(id.OfConnection());
  if (connection != handles_.end() && connection->second.state == State::kClosed)
    return Closed{connection->first, connection->second.call};
  const std::optional<Closed>& last = last_closed_[static_cast<size_t>(id.kind)];
  return last && last->id == id ? last : std::nullopt;
}

}  // namespace runtime
}  // namespace cmapsim
