#include <algorithm>
#include <vector>

#include "sim/plan/fresh_corosync.h"
#include "sim/service/cmap/store.h"

namespace cmapsim::cmap {
namespace {

bool HasOrdinary(const std::vector<FirstKey>& keys) {
  return std::any_of(keys.begin(), keys.end(), [](const auto& key) { return key.map == kIcmap; });
}

KeyTable FreshWith(const std::vector<FirstKey>& added, CorosyncRelease release) {
  std::vector<FirstKey> all = FreshFirstKeys(release);
  all.insert(all.end(), added.begin(), added.end());
  return KeyTable(all, FreshReadOnlyPrefixes(), FreshReadOnlyKeys(release), release);
}

}  // namespace

const KeyTable& FreshCorosyncKeys(CorosyncRelease release) {
  static const KeyTable usual = FreshWith({}, kUsualRelease);
  if (release == kUsualRelease) return usual;  // most processes need no other
  static const std::vector<KeyTable> all = [] {
    std::vector<KeyTable> tables;
    for (size_t i = 0; i < ReleaseTable().size(); ++i) {
      tables.push_back(FreshWith({}, static_cast<CorosyncRelease>(i)));
    }
    return tables;
  }();
  return all[static_cast<size_t>(release)];
}

KeyTable FirstKeysOf(const Plan& plan) {
  if (plan.keys && (plan.keys->empty() || HasOrdinary(*plan.keys))) {
    return KeyTable(*plan.keys, {}, {}, plan.corosync);
  }
  if (!HasOrdinary(plan.added_keys)) return FreshCorosyncKeys(plan.corosync);
  return FreshWith(plan.added_keys, plan.corosync);
}

}  // namespace cmapsim::cmap
