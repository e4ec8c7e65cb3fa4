#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/cmap/store.h"
#include "sim/plan/fresh_corosync.h"

namespace cmapsim::cmap {
namespace {

KeyTable FreshWith(std::vector<FirstKey> added, CorosyncRelease release) {
  std::vector<FirstKey> all = FreshFirstKeys(release);
  std::move(added.begin(), added.end(), std::back_inserter(all));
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
  std::vector<FirstKey> keys;
  const auto take = [&keys](const std::vector<FirstKey>& from) {
    std::copy_if(from.begin(), from.end(), std::back_inserter(keys),
                 [](const FirstKey& key) { return key.map == kIcmap; });
  };
  if (plan.keys) take(*plan.keys);
  if (!keys.empty() || (plan.keys && plan.keys->empty()))
    return KeyTable(std::move(keys), {}, {}, plan.corosync);
  take(plan.added_keys);
  if (keys.empty()) return FreshCorosyncKeys(plan.corosync);
  return FreshWith(std::move(keys), plan.corosync);
}

}  // namespace cmapsim::cmap
