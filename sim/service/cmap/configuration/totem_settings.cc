#include "sim/service/cmap/configuration/totem_settings.h"

#include <algorithm>
#include <iterator>

#include "sim/core/invariant.h"
#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {
namespace {

constexpr std::string_view kTotem = "totem.";
constexpr std::string_view kRuntime = "runtime.config.totem.";

enum class Kind : uint8_t {
  kNumber,      // 0 means the default
  kAnyNumber,   // 0 is a number like others
  kSignNumber,  // an int32
  kYesNo,       // a string in corosync.conf, a number in the map
  kText,
};

struct SettingRow {
  std::string_view name;
  Kind kind;
  uint32_t normal;  // the default; 0 if it follows from other settings
  uint32_t least;   // for a reload
};

// In the daemon's order (totem_volatile_config_read and totem_volatile_config_validate, 3.1.7).
constexpr SettingRow kRows[] = {
    {"token_retransmits_before_loss_const", Kind::kNumber, 4, 0},
    {"token", Kind::kNumber, 3000, 30},
    {"token_warning", Kind::kAnyNumber, 75, 0},
    {"max_network_delay", Kind::kNumber, 50, 30},
    {"window_size", Kind::kNumber, 50, 0},
    {"max_messages", Kind::kNumber, 17, 0},
    {"miss_count_const", Kind::kNumber, 5, 0},
    {"knet_pmtud_interval", Kind::kNumber, 30, 0},
    {"knet_mtu", Kind::kNumber, 0, 0},
    {"token_retransmit", Kind::kNumber, 0, 30},
    {"hold", Kind::kNumber, 0, 14},
    {"join", Kind::kNumber, 50, 30},
    {"consensus", Kind::kNumber, 0, 30},
    {"merge", Kind::kNumber, 200, 30},
    {"downcheck", Kind::kNumber, 1000, 30},
    {"fail_recv_const", Kind::kNumber, 2500, 0},
    {"seqno_unchanged_const", Kind::kNumber, 30, 0},
    {"send_join", Kind::kAnyNumber, 0, 0},
    {"heartbeat_failures_allowed", Kind::kAnyNumber, 0, 0},
    {"knet_compression_threshold", Kind::kAnyNumber, 0, 0},
    {"knet_compression_level", Kind::kSignNumber, 0, 0},
    {"knet_compression_model", Kind::kText, 0, 0},
    {"block_unlisted_ips", Kind::kYesNo, 1, 0},
    {"cancel_token_hold_on_retransmit", Kind::kYesNo, 0, 0},
};

// The daemon casts to int, and the processor makes the least int of all that does not fit.
uint32_t AsInt(double number) {
  constexpr double kLimit = 2147483648.0;
  const bool fits = number > -kLimit - 1 && number < kLimit;
  return static_cast<uint32_t>(fits ? static_cast<int32_t>(number) : INT32_MIN);
}

// The last value of runtime.config.totem.NAME among the settings, which must have it.
uint32_t NumberNamed(std::string_view name, const std::vector<TotemSetting>& settings) {
  const auto at = std::find_if(settings.rbegin(), settings.rend(), [name](const TotemSetting& s) {
    return std::string_view(s.key).substr(kRuntime.size()) == name;
  });
  CheckInvariant(at != settings.rend(), "a totem setting is missing");
  return NumberOf(at->value.bytes);
}

class Deriving {
 public:
  Deriving(const FindKeyFn& find, uint32_t nodes) : find_(find), nodes_(nodes) {}

  std::vector<TotemSetting> Run() {
    for (const SettingRow& row : kRows) {
      Add(row.name, ValueFor(row));
      if (row.name != "token" || nodes_ <= 2) continue;
      const uint32_t each = Given("token_coefficient", ValueType::kUInt32).value_or(650);
      const uint32_t token = NumberNamed("token", settings_) + (nodes_ - 2) * each;
      Add(row.name, Value::Integer(ValueType::kUInt32, token));
    }
    return std::move(settings_);
  }

 private:
  void Add(std::string_view name, Value value) {
    settings_.push_back({std::string(kRuntime).append(name), std::move(value)});
  }

  // What totem.NAME holds, if it has that type.
  [[nodiscard]] std::optional<ValueView> Held(std::string_view name, ValueType type) const {
    const auto held = find_(std::string(kTotem).append(name));
    return held && held->type == type ? held : std::nullopt;
  }
  [[nodiscard]] std::optional<uint32_t> Given(std::string_view name, ValueType type) const {
    const auto held = Held(name, type);
    return held ? std::optional(NumberOf(held->bytes)) : std::nullopt;
  }

  [[nodiscard]] uint32_t Normal(const SettingRow& row) const {
    const auto before = [this](std::string_view name) { return NumberNamed(name, settings_); };
    if (row.name == "token_retransmit")
      return AsInt(before("token") / (before("token_retransmits_before_loss_const") + 0.2));
    if (row.name == "hold") return AsInt(before("token_retransmit") * 0.8 - 10);
    if (row.name == "consensus") return AsInt(static_cast<float>(1.2 * before("token")));
    return row.normal;
  }

  [[nodiscard]] Value ValueFor(const SettingRow& row) const {
    if (row.kind == Kind::kText) {
      const auto text = Held(row.name, ValueType::kString);
      return Value::String(text ? BeforeNul(text->bytes) : "none");
    }
    const ValueType type = row.kind == Kind::kSignNumber ? ValueType::kInt32 : ValueType::kUInt32;
    if (row.kind == Kind::kYesNo) {
      const auto text = Held(row.name, ValueType::kString);
      const std::string_view word = text ? BeforeNul(text->bytes) : std::string_view();
      return Value::Integer(type, word == "yes" ? 1 : word == "no" ? 0 : row.normal);
    }
    const auto given = Given(row.name, type);
    const bool counts = given && (*given != 0 || row.kind != Kind::kNumber);
    return Value::Integer(type, counts ? *given : Normal(row));
  }

  const FindKeyFn& find_;
  uint32_t nodes_;
  std::vector<TotemSetting> settings_;
};

}  // namespace

std::vector<TotemSetting> TotemSettings(const FindKeyFn& find, uint32_t nodes) {
  return Deriving(find, nodes).Run();
}

bool ChangesTotemSettings(std::string_view key) {
  if (!key.starts_with(kTotem)) return false;
  const std::string_view name = key.substr(kTotem.size());
  return name == "token_coefficient" ||
         std::any_of(std::begin(kRows), std::end(kRows),
                     [name](const SettingRow& row) { return row.name == name; });
}

bool AreAccepted(const std::vector<TotemSetting>& settings) {
  const auto number = [&settings](std::string_view name) { return NumberNamed(name, settings); };
  return number("token_warning") <= 100 && number("consensus") >= number("join") &&
         std::all_of(std::begin(kRows), std::end(kRows), [&number](const SettingRow& row) {
           return row.least == 0 || number(row.name) >= row.least;
         });
}

}  // namespace cmapsim::cmap
