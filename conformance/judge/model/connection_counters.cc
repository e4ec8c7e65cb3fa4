#include "conformance/judge/model/connection_counters.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "conformance/spec/keys/statistics.h"

namespace cmapsim {
inline namespace judge {
namespace {

std::string_view NameOfConnection(std::string_view key) { return key.substr(0, key.rfind('.')); }

std::optional<std::string> ExpectExactly(uint64_t expected, uint64_t number) {
  return number == expected ? std::nullopt : std::optional(std::to_string(expected));
}

std::optional<std::string> ExpectAtLeast(uint64_t least, uint64_t number) {
  return number >= least ? std::nullopt : std::optional("at least " + std::to_string(least));
}

}  // namespace

void ConnectionCounters::NoteIteration(const std::set<std::string, std::less<>>& keys,
                                       int32_t connections_so_far, const Connection* newest) {
  std::set<std::string, std::less<>> names;
  for (const std::string& key : keys) {
    if (key.starts_with(kConnectionStatistics)) names.emplace(NameOfConnection(key));
  }
  std::vector<std::string> added;
  std::ranges::set_difference(names, names_, std::back_inserter(added));
  if (connections_so_far_ == connections_so_far - 1 && added.size() == 1 && newest != nullptr)
    owned_.insert_or_assign(added[0], Owned{newest});
  names_ = std::move(names);
  connections_so_far_ = connections_so_far;
}

const Connection* ConnectionCounters::OwnerOf(std::string_view key) const {
  const auto at = owned_.find(NameOfConnection(key));
  return at == owned_.end() ? nullptr : at->second.connection;
}

std::optional<std::string> ConnectionCounters::Read(std::string_view key, uint64_t number,
                                                    const ConnectionUse& use,
                                                    bool has_pending_events) {
  const std::string_view counter = key.substr(key.rfind('.') + 1);
  if (counter == "invalid_request" || counter == "overload") return ExpectExactly(0, number);
  if (counter == "dispatched") {
    const auto callbacks = static_cast<uint64_t>(use.callbacks);
    return has_pending_events ? ExpectAtLeast(callbacks, number) : ExpectExactly(callbacks, number);
  }
  if (counter != "requests" && counter != "responses") return std::nullopt;
  const Reading last =
      std::exchange(owned_.find(NameOfConnection(key))->second.last, Reading{number, use});
  if (last.use.calls == use.calls) return ExpectExactly(last.number, number);
  return ExpectAtLeast(last.number + static_cast<uint64_t>(use.changes - last.use.changes), number);
}

}  // namespace judge
}  // namespace cmapsim
