#include "sim/plan/fresh_corosync.h"

#include <cstdlib>
#include <optional>
#include <utility>

namespace cmapsim::inline plan {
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

std::vector<FirstKey> FreshFirstKeys() {
  std::vector<FirstKey> keys;
  for (const RecordedRow& row : kRecording) {
    if (row.kind != RowKind::kFirstKey) continue;
    std::optional<Value> value = ParseValue(row.value);
    if (!value) std::abort();  // the recording is damaged
    keys.push_back({row.key, std::move(*value), false});
  }
  return keys;
}

std::vector<std::string> FreshReadOnlyPrefixes() { return NamesOf(RowKind::kReadOnlyPrefix); }

std::vector<std::string> FreshReadOnlyKeys() { return NamesOf(RowKind::kReadOnlyKey); }

}  // namespace cmapsim::plan
