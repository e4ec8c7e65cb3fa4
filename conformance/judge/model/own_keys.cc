#include "conformance/judge/model/own_keys.h"

#include <algorithm>
#include <array>
#include <cstring>

#include "conformance/spec/clause_ids.h"
#include "conformance/spec/releases/known_releases.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr std::string_view kTotem = "totem.";
constexpr char kInUse[] = "runtime.config.totem.";
constexpr std::string_view kForceGather = "runtime.force_gather";

// Nothing: the value is unknown, or has another type.
std::optional<uint64_t> NumberOf(const MapModel& map, const std::string& key, ValueType type) {
  const std::optional<HeldValue>& value = map.Find(key).value;
  if (!value || value->type != type || map.IsDoubtful(key)) return std::nullopt;
  uint64_t number = 0;
  std::memcpy(&number, value->bytes.data(), value->bytes.size());
  return number;
}

// The formulas of corosync.conf(5), which the daemon computes as an int.
std::optional<double> ComputeDerivedSetting(std::string_view name, const MapModel& map) {
  const auto in_use = [&map](const char* other) {
    return NumberOf(map, std::string(kInUse) + other, ValueType::kUInt32);
  };
  const auto from = in_use(name == "hold" ? "token_retransmit" : "token");
  if (!from) return std::nullopt;
  const auto number = static_cast<double>(*from);
  if (name == "hold") return number * 0.8 - 10;
  if (name == "consensus") return static_cast<float>(1.2 * number);
  const auto retransmits = in_use("token_retransmits_before_loss_const");
  if (!retransmits) return std::nullopt;
  return number / (static_cast<double>(*retransmits) + 0.2);
}
constexpr std::array kComputed = {"token_retransmit", "hold", "consensus"};

bool DisturbsOwnKeys(const Step* step) {
  constexpr std::array<std::string_view, 3> kDisturbing = {kForceGather, "pload.", "quorum."};
  return step->op == Op::kService || step->after_ns ||
         (step->key && ChangesKey(step->op) && BeginsWithOneOf(*step->key, kDisturbing));
}

}  // namespace

bool CausesReaction(const Step& step) {
  if (!step.key || !ChangesKey(step.op)) return false;
  return step.key == kForceGather ||
         (step.key->starts_with(kTotem) && !IsAlwaysReadOnly(*step.key) &&
          !IsFixedInSomeRelease(*step.key));
}

std::optional<bool> IsAdmitted(const Step& step, const MapModel& map) {
  if (step.user == 0 || step.group == 0) return true;
  std::optional<bool> is_admitted = false;
  for (const std::string& key :
       {"uidgid.uid." + std::to_string(step.user), "uidgid.gid." + std::to_string(step.group)}) {
    if (NumberOf(map, key, ValueType::kUInt8) == 1U) return true;
    if (map.IsDoubtful(key) || map.Find(key).presence == MapModel::Presence::kUnknown)
      is_admitted.reset();
  }
  return is_admitted;
}

OwnKeys::OwnKeys(const Plan& plan, bool is_predictable)
    : plan_(plan),
      is_calm_(is_predictable && !plan.keys && plan.faults.empty() && !plan.clock_jumps &&
               std::ranges::none_of(StepsById(plan), &DisturbsOwnKeys)) {}

bool OwnKeys::IsSteady(std::string_view key) const {
  return !key.starts_with("resources.") && (is_calm_ || !key.starts_with("runtime."));
}

std::string_view OwnKeys::ClauseOf(const std::string& key) const {
  const auto at = clauses_.find(key);
  return at == clauses_.end() ? std::string_view() : at->second;
}

std::optional<bool> OwnKeys::HasGathered(uint64_t count) {
  const auto before = std::exchange(gathers_, count);
  if (!std::exchange(is_forced_, false) || !before) return std::nullopt;
  return count != *before;
}

void OwnKeys::Set(const std::string& key, const std::optional<HeldValue>& value,
                  std::string_view clause, MapModel& map) {
  if (!is_calm_ || !value || !map.Find(key).value) return map.Doubt(key);
  KeyChange change = map.ApplyStep(ChangeStep(key, Value{value->type, value->bytes}, std::nullopt));
  // corosync updates these counters in place, so their trackers get no old value.
  if (clause == id::cmap_keys_runtime_services) change.old_text.clear();
  clauses_[key] = clause;
  changes_.emplace_back(key, std::move(change));
}

std::optional<HeldValue> OwnKeys::SettingInUse(const std::string& name, const MapModel& map) {
  const std::string key = std::string(kTotem) + name;
  const MapModel::Entry& given = map.Find(key);
  const std::optional<HeldValue>& before = map.Find(kInUse + name).value;
  // cmapsim's daemons start without this setting, so the first value that was read is the default.
  const std::optional<HeldValue>& normal = defaults_.try_emplace(name, before).first->second;
  if (!before || map.IsDoubtful(key)) return std::nullopt;
  const bool is_zero = NumberOf(map, key, ValueType::kUInt32) == 0U;  // 0 selects the default
  if (given.presence == MapModel::Presence::kPresent && (!is_zero || name == "token_warning")) {
    if (name != "block_unlisted_ips" && name != "cancel_token_hold_on_retransmit")
      return given.value && given.value->type == before->type ? given.value : std::nullopt;
    const bool is_on = given.value == StoredValueOf(Value::String("yes"));
    if (!is_on && given.value != StoredValueOf(Value::String("no"))) return std::nullopt;
    return StoredValueOf(Value::Integer(ValueType::kUInt32, is_on ? 1 : 0));
  }
  if (std::ranges::count(kComputed, name) == 0) return normal;
  const auto number = ComputeDerivedSetting(name, map);
  if (!number || *number < 0 || *number > INT32_MAX) return std::nullopt;
  return StoredValueOf(Value::Integer(ValueType::kUInt32, static_cast<uint32_t>(*number)));
}

// The daemon sends the version to all nodes. The plan must give the message time to come back.
void OwnKeys::ReactToVersion(const Step& step, const KeyChange& change, MapModel& map) {
  const auto next = std::ranges::find(plan_.steps, step.id + 1, &Step::id);
  const bool is_known = change.certain && next != plan_.steps.end() && next->op == Op::kSleep &&
                        next->duration_ns >= kSecond;
  for (const char* const key : {"runtime.services.cmap.0.tx", "runtime.services.cmap.0.rx"}) {
    const auto count = is_known ? NumberOf(map, key, ValueType::kUInt64) : std::nullopt;
    Set(key, count ? StoredValueOf(Value::Integer(ValueType::kUInt64, *count + 1)) : std::nullopt,
        id::cmap_keys_runtime_services, map);
  }
  const bool is_number = is_known && NumberOf(map, *step.key, ValueType::kUInt64);
  Set("runtime.members.1.config_version", is_number ? map.Find(*step.key).value : std::nullopt,
      id::cmap_keys_runtime_config_version, map);
}

OwnKeys::Changes OwnKeys::React(const Step& step, const KeyChange& change, MapModel& map) {
  if (!CausesReaction(step)) return {};
  if (step.key == kForceGather) {
    map.Doubt(*step.key);  // the daemon resets this key
    is_forced_ = is_forced_ ||
                 (step.value && StoredValueOf(*step.value) == StoredValueOf(Value::String("yes")));
  } else if (step.key == "totem.config_version") {
    if (!change.unchanged) ReactToVersion(step, change, map);
  } else if (const std::string name = step.key->substr(kTotem.size());
             name.find('.') == name.npos) {
    Set(kInUse + name, SettingInUse(name, map), id::cmap_keys_runtime_config, map);
    for (const std::string other : kComputed)
      Set(kInUse + other, SettingInUse(other, map), id::cmap_keys_runtime_config, map);
  }
  return std::exchange(changes_, {});
}

}  // namespace judge
}  // namespace cmapsim
