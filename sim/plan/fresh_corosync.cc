#include "sim/plan/fresh_corosync.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "sim/plan/corosync/read_only_keys.h"

namespace cmapsim {
inline namespace plan {
namespace {

enum class RowKind { kFirstKey, kReadOnlyPrefix, kReadOnlyKey };
struct RecordedRow {
  RowKind kind;
  const char* key;
  const char* value;
};

constexpr RecordedRow kRecording[] = {
#define FIRST_KEY(key, value) {RowKind::kFirstKey, key, value},
#define READ_ONLY_PREFIX(prefix) {RowKind::kReadOnlyPrefix, prefix, nullptr},
#define READ_ONLY_KEY(key) {RowKind::kReadOnlyKey, key, nullptr},
#include "sim/plan/fresh_corosync_3_1_7.inc"
};

std::vector<std::string> NamesOf(RowKind kind) {
  std::vector<std::string> names;
  for (const RecordedRow& row : kRecording) {
    if (row.kind == kind) names.emplace_back(row.key);
  }
  return names;
}

}  // namespace

std::vector<FirstKey> FreshFirstKeys(CorosyncRelease release) {
  std::vector<FirstKey> keys;
  const auto add = [&keys](std::string_view key, std::string_view text) {
    std::optional<Value> value = ParseValue(text);
    if (!value) std::abort();  // the recording is damaged
    keys.push_back({std::string(key), std::move(*value), false});
  };
  for (const RecordedRow& row : kRecording) {
    if (row.kind == RowKind::kFirstKey) add(row.key, row.value);
  }
  for (const auto& [key, value] : RowOf(release).new_keys) add(key, value);
  return keys;
}

std::vector<FirstKey> KeptFreshKeys(const Plan& plan) {
  std::vector<FirstKey> keys = FreshFirstKeys(plan.corosync);
  std::erase_if(keys, [&plan](const FirstKey& first) {
    return std::ranges::count(plan.removed_keys, first.key) > 0;
  });
  return keys;
}

std::vector<std::string> FreshReadOnlyPrefixes() { return NamesOf(RowKind::kReadOnlyPrefix); }

std::vector<std::string> FreshReadOnlyKeys(CorosyncRelease release) {
  std::vector<std::string> keys = NamesOf(RowKind::kReadOnlyKey);
  std::erase(keys, RowOf(kUsualRelease).fixed_key);
  keys.emplace_back(RowOf(release).fixed_key);
  return keys;
}

bool IsReadOnlyInCorosync(const FirstKey& key, CorosyncRelease release) {
  const auto protects = [&key](const RecordedRow& row) {
    if (row.kind == RowKind::kReadOnlyPrefix) return key.key.starts_with(row.key);
    return row.kind == RowKind::kReadOnlyKey && key.key == row.key &&
           key.key != RowOf(kUsualRelease).fixed_key;
  };
  return key.map == kIcmap &&
         (key.key == RowOf(release).fixed_key || std::ranges::any_of(kRecording, protects));
}

void ProtectKeysOfCorosync(Plan& plan) {
  if (!plan.keys) return;
  for (FirstKey& key : *plan.keys) key.read_only = IsReadOnlyInCorosync(key, plan.corosync);
}

}  // namespace plan
}  // namespace cmapsim
