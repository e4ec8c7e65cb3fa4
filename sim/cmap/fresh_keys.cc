#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/cmap/store.h"
#include "sim/plan/fresh_corosync.h"

namespace cmapsim::cmap {

const KeyTable& FreshCorosyncKeys() {
  static const KeyTable table(FreshFirstKeys(), FreshReadOnlyPrefixes(), FreshReadOnlyKeys());
  return table;
}

KeyTable FirstKeysOf(const Plan& plan) {
  std::vector<FirstKey> keys;
  const auto take = [&keys](const std::vector<FirstKey>& from) {
    std::copy_if(from.begin(), from.end(), std::back_inserter(keys),
                 [](const FirstKey& key) { return key.map == kIcmap; });
  };
  if (plan.keys) take(*plan.keys);
  if (!keys.empty() || (plan.keys && plan.keys->empty())) return KeyTable(std::move(keys), {});
  take(plan.added_keys);
  if (keys.empty()) return FreshCorosyncKeys();
  std::vector<FirstKey> all = FreshFirstKeys();
  std::move(keys.begin(), keys.end(), std::back_inserter(all));
  return KeyTable(std::move(all), FreshReadOnlyPrefixes(), FreshReadOnlyKeys());
}

}  // namespace cmapsim::cmap
