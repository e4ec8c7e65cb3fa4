#include "testing/fuzz/inputs/cluster_keys.h"

#include <set>

#include "sim/plan/fresh_corosync.h"
#include "sim/service/model/cluster_keys.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

using model::KeyReader;

constexpr std::string_view kOfMembers = "runtime.members.";

KeyValues ClusterKeys(const KeyReader& keys) {
  KeyValues made = VotequorumKeys(keys);
  made.merge(MemberKeys(keys));
  return made;
}

}  // namespace

Plan WithClusterKeys(Plan plan) {
  if (plan.keys) return plan;
  std::set<std::string> given(plan.removed_keys.begin(), plan.removed_keys.end());
  for (const FirstKey& first : plan.added_keys) given.insert(first.key);
  const cmap::KeyTable table = cmap::FirstKeysOf(plan);
  const KeyValues made = ClusterKeys(KeyReader([&](auto key) { return table.Find(key); }));
  for (const auto& [key, value] : made) {
    const auto held = table.Find(key);
    if (!given.contains(key) && !(held && held->bytes == value.bytes))
      plan.added_keys.push_back({key, value});
  }
  for (const FirstKey& fresh : FreshFirstKeys(plan.corosync)) {
    if (fresh.key.starts_with(kOfMembers) && !made.contains(fresh.key) &&
        !given.contains(fresh.key))
      plan.removed_keys.push_back(fresh.key);
  }
  return plan;
}

void UpdateKeysDerivedFromNodelist(const KeyValues& first, ChangedKeys& changed) {
  // An input may not delete quorum.provider, so that stored inputs keep their votequorum.
  std::erase_if(changed,
                [](const auto& each) { return each.first == model::kProviderKey && !each.second; });
  if (changed.empty()) return;
  const KeyValues before = ClusterKeys(ReaderOf(first, {}));
  const KeyValues after = ClusterKeys(ReaderOf(first, changed));
  for (const auto& [key, value] : before) {
    const auto held = first.find(key);
    if (held == first.end() || held->second != value) continue;
    const auto now = after.find(key);
    if (now == after.end()) changed.emplace(key, std::nullopt);
    if (now != after.end() && now->second != value) changed.emplace(key, now->second);
  }
  // Add the new keys, except those of a new member: a step of the plan lets that node join.
  for (const auto& [key, value] : after) {
    if (!before.contains(key) && !first.contains(key) && !key.starts_with(kOfMembers))
      changed.emplace(key, value);
  }
}

}  // namespace fuzz
}  // namespace cmapsim
