#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/fresh_corosync.h"
#include "sim/service/cmap/service.h"
#include "sim/service/cmap/store.h"

namespace cmapsim::cmap {
namespace {

bool HasOrdinary(const std::vector<FirstKey>& keys) {
  return std::any_of(keys.begin(), keys.end(), [](const auto& key) { return key.map == kIcmap; });
}

KeyTable AsInCorosync(const std::vector<FirstKey>& keys, CorosyncRelease release) {
  return KeyTable(keys, FreshReadOnlyPrefixes(), FreshReadOnlyKeys(release), release);
}

// If `keys` has read-only keys of corosync, clients cannot create others that corosync protects,
// except below a prefix in which the plan has made a key writable.
KeyTable AsGiven(const std::vector<FirstKey>& keys, CorosyncRelease release) {
  const auto is_protected = [release](const FirstKey& key) {
    return key.read_only && IsReadOnlyInCorosync(key, release);
  };
  if (std::ranges::none_of(keys, is_protected)) return KeyTable(keys, {}, {}, release);
  std::vector<std::string> prefixes = FreshReadOnlyPrefixes();
  std::vector<std::string> names = FreshReadOnlyKeys(release);
  for (const FirstKey& key : keys) {
    if (key.read_only) continue;
    std::erase_if(prefixes, [&key](const auto& prefix) { return key.key.starts_with(prefix); });
    std::erase(names, key.key);
  }
  return KeyTable(keys, std::move(prefixes), std::move(names), release);
}

}  // namespace

const KeyTable& FreshCorosyncKeys(CorosyncRelease release) {
  static const KeyTable usual = AsInCorosync(FreshFirstKeys(kUsualRelease), kUsualRelease);
  if (release == kUsualRelease) return usual;  // most processes need no other
  static const std::vector<KeyTable> all = [] {
    std::vector<KeyTable> tables;
    for (size_t i = 0; i < ReleaseTable().size(); ++i) {
      const auto each = static_cast<CorosyncRelease>(i);
      tables.push_back(AsInCorosync(FreshFirstKeys(each), each));
    }
    return tables;
  }();
  return all[static_cast<size_t>(release)];
}

std::vector<std::string> IdleRemovals(const Plan& plan) {
  std::vector<std::string> idle = plan.removed_keys;
  if (idle.empty()) return idle;
  const Service fresh(FreshCorosyncKeys(plan.corosync));
  for (const int32_t map : {kIcmap, kStatsMap})
    fresh.ForEachKey(map,
                     [&idle](std::string_view key, const ValueView&) { std::erase(idle, key); });
  return idle;
}

KeyTable FirstKeysOf(const Plan& plan) {
  if (plan.keys && (plan.keys->empty() || HasOrdinary(*plan.keys))) {
    return AsGiven(*plan.keys, plan.corosync);
  }
  if (!HasOrdinary(plan.added_keys) && plan.removed_keys.empty())
    return FreshCorosyncKeys(plan.corosync);
  std::vector<FirstKey> all = KeptFreshKeys(plan);
  all.insert(all.end(), plan.added_keys.begin(), plan.added_keys.end());
  return AsInCorosync(all, plan.corosync);
}

}  // namespace cmapsim::cmap
