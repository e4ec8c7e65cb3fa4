#include "testing/fuzz/inputs/fuzz_target.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/core/typed_text.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/inputs/cluster_keys.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

ErrorOr<FirstKey> ReadKey(std::string_view entry) {
  if (const auto pasted = ReadCmapctlLine(entry); pasted && entry.find(' ') < entry.find('='))
    return Error("is in corosync-cmapctl's format; expected " + pasted->key + "=" + pasted->value);
  const size_t sign = entry.find('=');
  if (sign == entry.npos) return Error("has no \"=\"; expected NAME=VALUE, such as app.a=uint32:1");
  const std::string name(entry.substr(0, sign));
  if (!cmap::IsKeyName(name)) {
    return Error("has an invalid key name; expected 3 to 255 letters, digits and ._-/:");
  }
  const std::string_view text = entry.substr(sign + 1);
  const auto value = ParseValue(text);
  if (!value) return Error("has a value that " + ValueProblem(text));
  if (ValueTypeName(value->type).empty() || value->type == ValueType::kUnset ||
      !cmap::IsValueLength(value->type, value->bytes)) {
    return Error(
        "has a value that corosync rejects; expected a value of at most 16 KiB, such as uint32:7 "
        "or string:\"text\"");
  }
  return FirstKey{.key = name, .value = *value, .map = MapOfKey(name)};
}

ErrorOr<std::vector<FirstKey>> ReadKeys(const char* const* entries) {
  std::vector<FirstKey> keys;
  std::map<std::string, size_t> indices;
  for (size_t i = 0; entries != nullptr && entries[i] != nullptr; ++i) {
    const std::string place = "keys[" + std::to_string(i) + "], '" + entries[i] + "', ";
    if (i == kMostGivenKeys) {
      return Error(place + "exceeds the limit of " + std::to_string(i) +
                   " keys; check that the list ends with NULL");
    }
    const auto key = ReadKey(entries[i]);
    if (!key) return Error(place + key.error());
    if (const auto [same, is_new] = indices.emplace(key->key, i); !is_new) {
      return Error(place + "is a duplicate of keys[" + std::to_string(same->second) + "]");
    }
    keys.push_back(*key);
  }
  return keys;
}

}  // namespace

Plan FirstPlanOf(const FuzzTarget& target) {
  Plan plan = target.first;
  // If `keys` lists only statistics, the ordinary map still has the keys of a fresh corosync.
  if (plan.keys && !plan.keys->empty() &&
      std::ranges::count(*plan.keys, kIcmap, &FirstKey::map) == 0)
    plan.added_keys = *std::exchange(plan.keys, std::nullopt);
  return target.has_cluster_keys ? WithClusterKeys(plan) : plan;
}

ErrorOr<FuzzTarget> ReadTarget(const cmapsim_fuzz_target& given, InputFormat format) {
  // Allow time to notice a dead service: a request fails only after libqb has waited two seconds.
  constexpr Nanos kToNotice = 5 * kSecond;
  constexpr Nanos kUsualReconnect = 10 * kSecond;
  FuzzTarget target = {
      .format = format, .first = {}, .keys = {}, .run = given.run, .settled = given.settled};
  if (given.run == nullptr)
    return Error("`run` is NULL; set it to the function that runs the client");
  if (given.faults != CMAPSIM_NO_FAULTS && (given.faults & ~target.faults) != 0) {
    return Error("`faults` is " + std::to_string(given.faults) +
                 "; expected 0, CMAPSIM_NO_FAULTS, or a combination of CMAPSIM_DELAYS | "
                 "CMAPSIM_SIGNALS | CMAPSIM_ERRORS | CMAPSIM_ALLOCATIONS | CMAPSIM_MESSAGES");
  }
  if (given.faults != 0) target.faults &= given.faults;
  // A value below 1 ms is refused, because the user has most likely meant seconds or milliseconds.
  if (given.reconnect_ns != 0 && (given.reconnect_ns < kMillisecond || given.reconnect_ns > kDay)) {
    return Error("`reconnect_ns` is " + std::to_string(given.reconnect_ns) +
                 "; expected 0, or a time in nanoseconds between 1 ms and one day, such as 30 * "
                 "CMAPSIM_SECOND");
  }
  target.quiet_ns = (given.reconnect_ns == 0 ? kUsualReconnect : given.reconnect_ns) + kToNotice;
  auto keys = ReadKeys(given.keys);
  if (!keys) return Error(keys.error());
  target.first.added_keys = target.keys = *std::move(keys);
  return target;
}

}  // namespace fuzz
}  // namespace cmapsim
