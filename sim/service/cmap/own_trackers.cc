#include "sim/service/cmap/own_trackers.h"

#include <optional>
#include <utility>

#include "sim/service/cmap/configuration/totem_settings.h"
#include "sim/service/cmap/rules.h"
#include "sim/service/cmap/service.h"

namespace cmapsim::cmap {
namespace {

constexpr std::string_view kTotem = "totem.";
constexpr std::string_view kVersion = "totem.config_version";

}  // namespace

OwnTrackers::Reaction OwnTrackers::ReactionTo(std::string_view key) {
  if (!key.starts_with(kTotem)) return Reaction::kNone;
  if (key == kVersion) return Reaction::kVersion;
  return ChangesTotemSettings(key) ? Reaction::kSettings : Reaction::kNone;
}

bool OwnTrackers::ComeBefore(const Tracker& tracker, Reaction reaction) {
  if (reaction == Reaction::kSettings) return tracker.key.size() <= kTotem.size();
  return reaction == Reaction::kVersion && (tracker.mask & kTrackPrefix) != 0;
}

void OwnTrackers::React(Reaction& reaction, const Change& change) {
  const Reaction now = std::exchange(reaction, Reaction::kNone);
  const bool deleted = change.event == kTrackDelete;
  if (now == Reaction::kVersion) {
    const ValueView& value = deleted ? change.old_value : change.new_value;
    service_.CountMessage("runtime.services.cmap.0.tx");
    versions_.emplace_back(value.type == ValueType::kUInt64 ? std::string(value.bytes)
                                                            : std::string(8, '\0'));
  }
  if (now != Reaction::kSettings || IsReloading()) return;
  const auto find = [&](std::string_view key) {
    return deleted && key == change.key ? std::nullopt : service_.Peek(key);
  };
  for (const auto& [key, value] : TotemSettings(find, service_.configuration().CountNodes())) {
    if (service_.Peek(key)) service_.SetByService(kIcmap, key, value.type, value.bytes);
  }
}

void OwnTrackers::TakeMessages() {
  if (versions_.empty() || IsReloading()) return;
  Configuration& file = service_.configuration();
  const auto place = file.LocalNode();
  const auto node =
      place ? file.Find("nodelist.node." + std::to_string(*place) + ".nodeid") : std::nullopt;
  const std::string id = node ? std::to_string(NumberOf(node->bytes)) : std::string();
  for (const std::string& version : std::exchange(versions_, {})) {
    service_.CountMessage("runtime.services.cmap.0.rx");
    const std::string key = "runtime.members." + id + ".config_version";
    if (node) service_.SetByService(kIcmap, key, ValueType::kUInt64, version);
  }
}

bool OwnTrackers::IsReloading() const {
  const auto value = service_.Peek("config.reload_in_progress");
  return value && value->bytes == "\x01";
}

}  // namespace cmapsim::cmap
