#include "sim/service/cmap/cluster/cluster.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/configuration/totem_settings.h"
#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {
namespace {

constexpr std::string_view kLocalNode = "nodelist.local_node_pos";
constexpr std::string_view kLinks = "totem.interface.";
constexpr std::string_view kTokenTimeout = "runtime.config.totem.token";
constexpr uint32_t kFirstPort = 5405;  // of link 0

// The sections from which a reload deletes what corosync.conf lacks, in this order.
constexpr std::string_view kSections[] = {"logging.", "totem.",         "nodelist.",
                                          "quorum.",  "uidgid.config.", "nozzle."};

// A reload does not change these keys: they need a restart. ReleaseRow has one more.
constexpr std::string_view kFixed[] = {"quorum.provider",    "system.allow_knet_handle_fallback",
                                       "system.priority",    "system.move_to_root_cgroup",
                                       "system.qb_ipc_type", "system.sched_rr",
                                       "system.state_dir",   "totem.cluster_name",
                                       "totem.ip_version",   "totem.netmtu",
                                       "totem.threads",      "totem.transport",
                                       "totem.version"};

void SetNumber(Service& service, std::string_view key, ValueType type, int64_t number) {
  service.SetByService(kIcmap, key, type, Value::Integer(type, number).bytes);
}

// Carries out what the daemon does to its map at a reload (cfg.c).
class Reloading {
 public:
  explicit Reloading(Service& service) : service_(service), file_(service.configuration()) {}

  void Run() {
    service_.CountMessage("runtime.services.cfg.3.tx");
    service_.CountMessage("runtime.services.cfg.3.rx");
    const ReleaseRow& release = service_.release();
    if (release.reload_deletes_error)
      service_.DeleteByService(kIcmap, "config.reload_error_message");
    SetNumber(service_, "config.totemconfig_reload_in_progress", ValueType::kUInt8, 1);
    SetNumber(service_, "config.reload_in_progress", ValueType::kUInt8, 1);
    for (const std::string_view section : kSections) DeleteIn(section);
    // In these releases the ping times follow from the token timeout before the reload, and so they
    // are one reload late.
    if (!release.pings_follow_at_once) SetEach(PingTimes(service_.Peek(kTokenTimeout)));
    const auto settings = Settings();
    const bool accepted = AreAccepted(settings);
    if (accepted) {
      Configuration::Keys keys = NewKeys(settings);
      for (const std::string_view fixed : kFixed) DropIfChanged(fixed, keys);
      DropIfChanged(release.fixed_key, keys);
      if (release.pings_follow_at_once) AddPingTimes(keys);
      SetEach(keys);
      service_.FollowNodelist(keys);
    }
    const auto status = static_cast<int64_t>(accepted ? CsError::kOk : CsError::kInvalidParam);
    SetNumber(service_, "config.reload_status", ValueType::kInt32, status);
    SetNumber(service_, "config.totemconfig_reload_in_progress", ValueType::kUInt8, 0);
    SetNumber(service_, "config.reload_in_progress", ValueType::kUInt8, 0);
  }

  // What a daemon does that starts with this file.
  void Start() {
    for (const std::string_view section : kSections) DeleteIn(section);
    const Configuration::Keys keys = NewKeys(Settings());
    SetEach(keys);
    service_.FollowNodelist(keys);
    SetEach(PingTimes(service_.Peek(kTokenTimeout)));
    const auto place = file_.LocalNode();
    for (const std::string& link : Links()) {
      const auto address =
          place ? file_.Find("nodelist.node." + std::to_string(*place) + ".ring" + link + "_addr")
                : std::nullopt;
      const std::string key = std::string(kLinks) + link + ".bindnetaddr";
      if (address) service_.SetByService(kIcmap, key, address->type, address->bytes);
      SetPort(link);
    }
  }

 private:
  void DeleteIn(std::string_view section) {
    std::vector<std::string> gone;
    service_.ForEachKeyBelow(section, [&](std::string_view key, const ValueView&) {
      if (!file_.Find(key)) gone.emplace_back(key);
    });
    for (const std::string& key : gone) service_.DeleteByService(kIcmap, key);
  }

  // The numbers of the links that the file names.
  [[nodiscard]] std::set<std::string> Links() const {
    constexpr std::string_view kRing = "ring", kAddress = "_addr";
    std::set<std::string> links;
    for (const auto& [key, value] : file_.keys()) {
      const auto node = ParseNodeKey(key);
      if (key.starts_with(kLinks)) {
        links.insert(key.substr(kLinks.size(), key.find('.', kLinks.size()) - kLinks.size()));
      } else if (node && node->field.starts_with(kRing) && node->field.ends_with(kAddress)) {
        links.emplace(
            node->field.substr(kRing.size(), node->field.size() - kRing.size() - kAddress.size()));
      }
    }
    return links;
  }

  [[nodiscard]] std::vector<TotemSetting> Settings() const {
    return TotemSettings([this](std::string_view key) { return file_.Find(key); },
                         file_.CountNodes());
  }

  // Empty if the first keys have no ping times.
  [[nodiscard]] std::vector<TotemSetting> PingTimes(std::optional<ValueView> token) const {
    std::vector<TotemSetting> times;
    if (!token || !service_.Peek("runtime.config.totem.interface.0.knet_ping_timeout"))
      return times;
    const uint32_t timeout = NumberOf(token->bytes);
    for (const std::string& link : Links()) {
      const std::string of_link = std::string(kLinks) + link + ".knet_";
      const auto number = [&](const char* name, uint32_t otherwise) {
        const auto given = file_.Find(of_link + name);
        const uint32_t found =
            given && given->type == ValueType::kUInt32 ? NumberOf(given->bytes) : 0;
        return found != 0 ? found : otherwise;
      };
      const uint32_t pongs = number("pong_count", 2);
      const auto add = [&](const char* name, uint32_t otherwise) {
        times.push_back({"runtime.config." + of_link + name,
                         Value::Integer(ValueType::kUInt32, number(name, otherwise))});
      };
      add("ping_timeout", timeout / pongs);
      add("ping_interval", timeout / (2 * pongs));
    }
    return times;
  }

  // Adds the ping times that follow from the token timeout in `keys`.
  void AddPingTimes(Configuration::Keys& keys) const {
    const auto token = keys.find(kTokenTimeout);
    if (token == keys.end()) return;
    for (const auto& [key, value] : PingTimes(ValueView{token->second.type, token->second.bytes})) {
      keys.insert_or_assign(key, value);
    }
  }

  // A daemon stores the ports only at its start, and only if its first keys have one.
  void SetPort(const std::string& link) {
    if (!service_.Peek("runtime.config.totem.interface.0.mcastport")) return;
    const std::string key = std::string(kLinks) + link + ".mcastport";
    const auto given = file_.Find(key);
    const uint32_t usual = kFirstPort + ParseNumber<uint16_t>(link).value_or(0);
    SetNumber(service_, "runtime.config." + key, ValueType::kUInt16,
              given && given->type == ValueType::kUInt16 ? NumberOf(given->bytes) : usual);
  }

  // The keys of the file, and those that the daemon derives from them.
  [[nodiscard]] Configuration::Keys NewKeys(const std::vector<TotemSetting>& settings) const {
    Configuration::Keys keys = file_.keys();
    if (const auto place = file_.LocalNode()) {
      keys.insert_or_assign(std::string(kLocalNode), Value::Integer(ValueType::kUInt32, *place));
    }
    for (const TotemSetting& setting : settings) {
      if (service_.Peek(setting.key)) keys.insert_or_assign(setting.key, setting.value);
    }
    return keys;
  }

  void DropIfChanged(std::string_view key, Configuration::Keys& keys) const {
    const auto at = keys.find(key);
    if (at == keys.end()) return;
    const auto held = service_.Peek(key);
    if (!held || OfMap(*held) != at->second) keys.erase(at);
  }

  void SetEach(const auto& keys_and_values) {
    for (const auto& [key, value] : keys_and_values) {
      service_.SetByService(kIcmap, key, value.type, value.bytes);
    }
  }

  Service& service_;
  Configuration& file_;
};

const std::string kMembers = "runtime.members.";

struct Joined {
  int count = 0;
  uint32_t highest = 0;
};

Joined MembersOf(const Service& service) {
  Joined members;
  service.ForEachKeyBelow(kMembers, [&](std::string_view key, const ValueView& value) {
    if (!key.ends_with(".status") || OfMap(value).bytes != "joined") return;
    ++members.count;
    const std::string node(key.substr(kMembers.size()));
    members.highest =
        std::max(members.highest, static_cast<uint32_t>(std::strtoul(node.c_str(), nullptr, 10)));
  });
  return members;
}

// After each change of membership, every member sends the state of each service to all others.
// votequorum sends two messages; its first one updates highest_node_id.
void Synchronise(Service& service, const std::string& new_version) {
  const Joined members = MembersOf(service);
  service.CountMessage("runtime.services.cmap.0.tx");
  service.CountMessage("runtime.services.cmap.0.rx", members.count);
  if (!new_version.empty()) SetNumber(service, new_version, ValueType::kUInt64, 0);
  service.CountMessage("runtime.services.cpg.5.tx");
  service.CountMessage("runtime.services.cpg.5.rx", members.count);
  service.CountMessage("runtime.services.votequorum.0.tx", 2);
  service.CountMessage("runtime.services.votequorum.0.rx");
  constexpr std::string_view kHighest = "runtime.votequorum.highest_node_id";
  if (service.Peek(kHighest)) SetNumber(service, kHighest, ValueType::kUInt32, members.highest);
  service.CountMessage("runtime.services.votequorum.0.rx", 2 * members.count - 1);
}

void ChangeStatistics(Service& service, uint32_t node, bool joined) {
  for (const char* const entered :
       {"stats.srp.gather_entered", "stats.srp.commit_entered", "stats.srp.recovery_entered",
        "stats.srp.operational_entered"}) {
    static_cast<void>(service.AdjustByService(kStatsMap, entered, 1));
  }
  service.SetLinksConnected(node, joined);
}

}  // namespace

void Reload(Service& service, const std::vector<FirstKey>& keys,
            const std::vector<std::string>& deleted) {
  service.configuration().Edit(keys, deleted);
  Reloading(service).Run();
}

void StartAfter(Service& service, const std::vector<Step>& reloads) {
  if (reloads.empty()) return;
  for (const Step& step : reloads) service.configuration().Edit(step.keys, step.deleted);
  Reloading(service).Start();
}

void ChangeMember(Service& service, uint32_t node, bool joined, std::string_view address) {
  const std::string member = kMembers + std::to_string(node) + ".";
  const bool known = service.Peek(member + "ip").has_value();
  if (joined && known) {
    service.AdjustByService(kIcmap, member + "join_count", 1);
  } else if (joined) {
    const std::string ip =
        address.empty() ? "127.0.0." + std::to_string(node & 0xff) : std::string(address);
    service.SetByService(kIcmap, member + "ip", ValueType::kString, "r(0) ip(" + ip + ") ");
    SetNumber(service, member + "join_count", ValueType::kUInt32, 1);
  }
  service.SetByService(kIcmap, member + "status", ValueType::kString, joined ? "joined" : "left");
  Synchronise(service, joined && !known ? member + "config_version" : "");
  ChangeStatistics(service, node, joined);
}

}  // namespace cmapsim::cmap
