#include "sim/plan/fairness/possible_changes.h"

#include <algorithm>
#include <cstring>

#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/fresh_corosync.h"

namespace cmapsim {
inline namespace fairness {
namespace {

constexpr char kDigitsOfName[] = "0123456789";
constexpr size_t kLongestSetting = 480;  // a line of corosync.conf has at most 511 bytes
constexpr size_t kValuesKept = 8;        // of each key

std::string NameWithoutNumbers(std::string key) {
  std::erase_if(key, [](char c) { return c >= '0' && c <= '9'; });
  return key;
}

uint64_t UnsignedValueOf(const Value& value) {
  uint64_t number = 0;
  std::memcpy(&number, value.bytes.data(), std::min(value.bytes.size(), sizeof number));
  return number;
}

// Whether corosync can give a read-only key this value in place of `usual`.
bool CanReplace(const std::string& key, const Value& usual, const Value& value) {
  if (value.type != usual.type) return false;
  if (value.bytes.size() > std::max(kLongestSetting, usual.bytes.size())) return false;
  // corosync enforces a minimum for most of its timeouts and counts.
  return !key.starts_with("runtime.config.") || !IsIntegerType(value.type) ||
         UnsignedValueOf(value) >= UnsignedValueOf(usual) / 2;
}

}  // namespace

PossibleChanges::PossibleChanges(const Plan& plan, const std::vector<FirstKey>& seen,
                                 bool real_corosync)
    : real_corosync_(real_corosync), read_only_prefixes_(FreshReadOnlyPrefixes()) {
  for (const std::string& key : FreshReadOnlyKeys(plan.corosync)) {
    read_only_keys_.insert(key);
    // These flags exist only after the first reload.
    if (key.ends_with("reload_in_progress")) Learn(key, Value::Integer(ValueType::kUInt8, 0));
  }
  std::vector<FirstKey> initial = plan.added_keys;
  for (const FirstKey& first : plan.keys ? *plan.keys : FreshFirstKeys(plan.corosync)) {
    if (std::ranges::count(plan.added_keys, first.key, &FirstKey::key) == 0)
      initial.push_back(first);
  }
  for (const FirstKey& first : initial) {
    if (first.read_only) read_only_keys_.insert(first.key);
    Learn(first.key, first.value);
  }
  for (const Step& step : plan.steps) {
    if (step.op == Op::kSet && step.key) Learn(*step.key, step.value);
    if (step.op == Op::kDelete && step.key) deleted_by_plan_.insert(*step.key);
  }
  for (const FirstKey& one : seen) Learn(one.key, one.value);
}

void PossibleChanges::Learn(const std::string& key, const std::optional<Value>& value) {
  if (!value || value->type == ValueType::kUnset || IsWritable(key)) return;
  if (std::vector<Value>& known = values_[key]; known.size() < kValuesKept) AddIfNew(*value, known);
}

bool PossibleChanges::IsWritable(const std::string& key, int32_t map) const {
  return map == kIcmap && !BeginsWithOneOf(key, read_only_prefixes_) &&
         !read_only_keys_.contains(key);
}

bool PossibleChanges::MayVanish(const std::string& key) const {
  // corosync deletes the keys with these prefixes when a node, a connection or a user goes. A step
  // can do that only with the simulated service.
  const bool has_owner = BeginsWithOneOf(
      key, {"nodelist.node.", "stats.knet.node", "stats.ipcs.service", "uidgid.config."});
  return IsWritable(key) || (!real_corosync_ && (has_owner || deleted_by_plan_.contains(key)));
}

bool PossibleChanges::IsOptional(const std::string& key) const {
  const bool is_setting = key != "totem.version" &&
                          BeginsWithOneOf(key, {"nodelist.node.", "system.", "totem.", "uidgid."});
  return IsWritable(key) || (is_setting && !real_corosync_);
}

std::vector<Value> PossibleChanges::UsualValuesOf(const std::string& key) const {
  if (const auto own = values_.find(key); own != values_.end()) return own->second;
  const std::string kind = NameWithoutNumbers(key);
  const auto like = std::ranges::find_if(
      values_, [&kind](const auto& one) { return NameWithoutNumbers(one.first) == kind; });
  return like == values_.end() ? std::vector<Value>() : like->second;
}

bool PossibleChanges::Allows(const Step& step) const {
  if ((step.op != Op::kSet && step.op != Op::kDelete) || !step.key) return true;
  const std::string& key = *step.key;
  if (IsWritable(key, step.map)) return true;
  const bool is_other_configuration = step.after_ns.value_or(0) == 0 && IsOptional(key);
  if (!step.value) return is_other_configuration || MayVanish(key);
  const std::vector<Value> usual = UsualValuesOf(key);
  if (usual.empty()) return is_other_configuration;
  return std::ranges::any_of(usual,
                             [&](const Value& one) { return CanReplace(key, one, *step.value); });
}

std::optional<FirstKey> PossibleChanges::NewKey(const std::string& name, bool is_prefix) const {
  if (std::string key = is_prefix ? name + "cmapsim" : name; IsWritable(key, kIcmap))
    return FirstKey{std::move(key), Value::Integer(ValueType::kUInt32, 7)};
  if (!is_prefix) {
    const std::vector<Value> usual = UsualValuesOf(name);
    return usual.empty() ? std::nullopt : std::optional(FirstKey{name, usual.front()});
  }
  for (auto at = values_.lower_bound(name); at != values_.end() && at->first.starts_with(name);
       ++at) {
    const std::string& like = at->first;
    const size_t begin = like.find_first_of(kDigitsOfName, name.size());
    if (begin == like.npos) continue;
    const size_t end = std::min(like.find_first_not_of(kDigitsOfName, begin), like.size());
    for (int number = 1;; ++number) {
      std::string key = like.substr(0, begin) + std::to_string(number) + like.substr(end);
      if (!values_.contains(key)) return FirstKey{std::move(key), at->second.front()};
    }
  }
  return std::nullopt;
}

}  // namespace fairness
}  // namespace cmapsim
