#include "conformance/cluster/pacemaker/pacemaker_parse.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <bit>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>

#include "conformance/cluster/pacemaker/cib.h"
#include "conformance/cluster/plan/cluster_files.h"
#include "conformance/cluster/plan/corosync_2.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/plan/units.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/typed_text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kMostPlannedDisks = 8;
constexpr size_t kLargestSbdEnvironment = 32 << 10;

// The settings of Debian's /etc/default/sbd.
std::map<std::string, std::string> DefaultSbdSettings() {
  return {{"SBD_PACEMAKER", "yes"},
          {"SBD_STARTMODE", "always"},
          {"SBD_WATCHDOG_TIMEOUT", "5"},
          {"SBD_TIMEOUT_ACTION", "flush,reboot"}};
}

// From sbd(8), and two more that the daemon reads.
constexpr std::string_view kSbdVariables[] = {"SBD_DEVICE",
                                              "SBD_PACEMAKER",
                                              "SBD_STARTMODE",
                                              "SBD_DELAY_START",
                                              "SBD_WATCHDOG_DEV",
                                              "SBD_WATCHDOG_TIMEOUT",
                                              "SBD_TIMEOUT_ACTION",
                                              "SBD_MOVE_TO_ROOT_CGROUP",
                                              "SBD_SYNC_RESOURCE_STARTUP",
                                              "SBD_OPTS",
                                              "SBD_WATCHDOG",
                                              "SBD_PIDFILE"};

// A guess: whether a text below the node starts this daemon, and not only its tool or its `pkill`.
bool StartsDaemon(const YamlNode& node, std::string_view daemon) {
  std::string_view before;
  for (std::string_view words = node.text; !words.empty();) {
    const std::string_view word = TakeTo(words, " \t\n;&|()");
    const bool is_argument = before.starts_with('-') || before.ends_with("kill") ||
                             before == "killall" || before == "pidof" || before == "pgrep";
    if (BaseNameOf(word) == daemon && !is_argument) return true;
    before = word;
  }
  return std::ranges::any_of(node.children,
                             [&](auto& child) { return StartsDaemon(child, daemon); });
}

// Whether `id` is the nodeid that corosync derives from this IPv4 address if the file has none. The
// highest bit is ignored, because `clear_node_high_bit` clears it.
bool IsIdOfAddress(const std::string& id, const std::string& address) {
  in_addr ip = {};
  const auto number = ParseNumber<uint32_t>(id);
  return number && inet_pton(AF_INET, address.c_str(), &ip) == 1 &&
         (*number ^ ntohl(ip.s_addr)) << 1 == 0;
}

// Removes -n (node name) and -w (watchdog device) from sbd's options. All simulated nodes get the
// same options, and each is named as its machine and has one watchdog.
std::string WithoutOptionsOfNode(std::string_view options) {
  std::string kept;
  for (bool is_argument = false; !options.empty();) {
    const std::string_view word = TakeTo(options, " \t");
    if (word.empty() || std::exchange(is_argument, false)) continue;
    // Flags without an argument may come before -n or -w, as in `-Wn alpha`.
    const size_t at = word.starts_with('-') ? word.find_first_not_of("-DPRTWZcv") : word.npos;
    const bool names_node = at != word.npos && (word[at] == 'n' || word[at] == 'w');
    is_argument = names_node && at + 1 == word.size();
    if (!names_node || at > 1) AddListed(kept, names_node ? word.substr(0, at) : word, " ");
  }
  return kept;
}

std::vector<std::string_view> NamesOfResourcesAndDisks(const ClusterPlan& plan, bool with_disks) {
  std::vector<std::string_view> names;
  for (const PlannedResource& resource : plan.resources) {
    names.emplace_back(resource.id);
    for (const std::string& parent : resource.parents) AddIfNew(parent, names);
  }
  if (with_disks) names.insert(names.end(), plan.disks.begin(), plan.disks.end());
  return names;
}

class PacemakerReader {
 public:
  PacemakerReader(const FieldMap& map, PlanSource& source, ClusterPlan& plan)
      : map_(map), source_(source), plan_(plan) {}

  void Read() {
    const std::string given =
        plan_.configuration.empty()
            ? ""
            : ReadClusterFile(plan_.configuration, ClusterFileKind::kConfiguration).value_or("");
    const std::string own = AsCorosync3(given).value_or(given);
    if (const std::string note = NoteOnCorosync2(given); !note.empty())
      source_.notes.push_back(plan_.configuration + ": " + note);
    settings_ = ConfigurationFile(own + "\n" + plan_.corosync).settings();
    const auto names_node = [](const Setting& one) { return one.key.starts_with("nodelist."); };
    if (!own.empty() && std::ranges::none_of(settings_, names_node)) RefuseWithoutNodelist();
    ReadLinks();
    if (const YamlNode* node = map_["boot"])
      plan_.boot = node->text == "never" ? kNeverBoots : ReadTime(*node);
    if (const YamlNode* node = map_["watchdog"]) {
      plan_.watchdog = ReadTime(*node);
      if (plan_.watchdog < kSecond || plan_.watchdog > kHour || plan_.watchdog % kSecond != 0)
        FailExpected(*node, "a whole number of seconds from 1s to 1h");
    }
    for (const std::string& path : ReadTexts(map_["disks"], "the path of a disk"))
      AddDisk(*map_["disks"], path);
    if (const YamlNode* node = map_["cib"]) ReadCibOfPlan(*node);
    ReadSbd(map_["sbd"]);
    if (!source_.sbd_dump.empty() && plan_.OfSbd("SBD_DEVICE").empty()) {
      source_.unused.push_back(source_.sbd_dump +
                               " has no effect, because no sbd disk is configured; also pass an "
                               "sbd configuration file that sets SBD_DEVICE");
    }
    if (plan_.watchdog != 0 && !plan_.sbd.empty())
      Fail(*map_["watchdog"],
           "`watchdog` cannot be combined with sbd, which already uses each node's watchdog");
    AddQnetd();
    if (const YamlNode* node = map_["resources"]) ReadResources(*node);
    if (const YamlNode* node = map_["attributes"]) ReadAttributes(*node);
  }

 private:
  [[nodiscard]] std::vector<std::string> ValuesOf(std::string_view key) const {
    std::vector<std::string> values;
    for (const Setting& setting : settings_) {
      if (setting.key == key) values.push_back(setting.value);
    }
    return values;
  }

  void ReadLinks() {
    // Read `rings` now, because it is needed before the plan's other fields are read.
    if (const YamlNode* node = map_["rings"])
      plan_.rings = ReadNumber<int>(*node, 1, kMostPlannedRings);
    std::vector<int> numbers;
    for (int link = 0; link < kMostPlannedRings; ++link) {
      if ((plan_.configuration.empty() && link < plan_.rings) ||
          !ValuesOf("nodelist.node.ring" + std::to_string(link) + "_addr").empty())
        numbers.push_back(link);
    }
    if (numbers != plan_.links()) plan_.listed_links = numbers;
  }

  // corosync 2 could find its peers by multicast.
  [[noreturn]] void RefuseWithoutNodelist() const {
    const auto found = std::ranges::find(settings_, "totem.interface.mcastaddr", &Setting::key);
    const std::string name =
        NameOfClusterFile(plan_.configuration, ClusterFileKind::kConfiguration);
    Fail(map_.Needed("configuration"),
         name + ":" + std::to_string(found == settings_.end() ? 1 : found->line) +
             ": missing nodelist (corosync 2 could find its nodes by multicast, but corosync 3 "
             "cannot); add one with the name, nodeid and ring0_addr of each node" +
             (name == plan_.configuration
                  ? ""
                  : ", and pass the edited corosync.conf together with the archive"));
  }

  [[nodiscard]] bool IsStartedByPrograms(std::string_view daemon) const {
    return map_["programs"] != nullptr && StartsDaemon(*map_["programs"], daemon);
  }

  void AddDisk(const YamlNode& place, const std::string& path) {
    if (!path.starts_with("/dev/") || path.starts_with("/dev/shm") || path.ends_with('/') ||
        path.starts_with("/dev/watchdog") ||
        std::filesystem::path(path).lexically_normal() != path) {
      Fail(place, Quoted(path) + " is not a valid disk path; expected a path such as /dev/sdb");
    }
    if (std::ranges::count(plan_.disks, path) != 0) return;
    if (plan_.disks.size() == kMostPlannedDisks) Fail(place, "too many disks; the limit is 8");
    plan_.disks.push_back(path);
  }

  void ReadCibOfPlan(const YamlNode& node) {
    plan_.cib = BesidePlan(source_.file, ReadText(node, "the path of a CIB"));
    if (IsStartedByPrograms("pacemakerd"))
      Fail(node, "`cib` already starts pacemaker on each node; remove pacemakerd from `programs`");
    auto cib = ReadCib(plan_.cib);
    if (!cib) Fail(node, cib.error());
    cib_ = std::move(*cib);
    plan_.resources = cib_->resources;
    plan_.talk = ProbeTraffic::kNone;
    // A node without a name in the nodelist is named as its machine. That name is taken from the
    // CIB, whose nodes are matched by their ids.
    const std::vector<std::string> ids = ValuesOf("nodelist.node.nodeid");
    const std::vector<std::string> addresses = ValuesOf("nodelist.node.ring0_addr");
    const std::vector<std::string> names = ValuesOf("nodelist.node.name");
    for (size_t i = 0; i < std::min(addresses.size(), plan_.nodes.size()); ++i) {
      if (IsListed(plan_.nodes[i].name, names)) continue;
      const auto known = std::ranges::find_if(cib_->nodes, [&](const CibNode& one) {
        return i < ids.size() ? one.id == ids[i] : IsIdOfAddress(one.id, addresses[i]);
      });
      if (known != cib_->nodes.end() && IsIpAddress(addresses[i]))
        plan_.nodes[i].name = known->name;
    }
    const auto is_planned = [&](const CibNode& one) {
      return std::ranges::count(plan_.nodes, one.name, &PlannedNode::name) != 0;
    };
    if (cib_->nodes.empty() || std::ranges::any_of(cib_->nodes, is_planned)) return;
    Fail(node, cib_->file + ":" + std::to_string(cib_->nodes[0].line) +
                   ": the node names in the CIB (such as " + Quoted(cib_->nodes[0].name) +
                   ") do not match corosync's (such as " + Quoted(plan_.nodes[0].name) +
                   "); use the same node names in both");
  }

  void CheckSbdVariable(const std::string& place, const std::string& name) const {
    if (FindWord(name, kSbdVariables)) return;
    std::string& note = source_.unused.emplace_back(place + "unknown sbd variable " + name);
    if (const auto meant = NearestWord(name, kSbdVariables))
      note.append("; did you mean ").append(*meant).append("?");
  }

  void ReadSbdFile(const YamlNode& node, std::map<std::string, std::string>& variables) const {
    const std::string path =
        BesidePlan(source_.file, ReadText(node, "the path of a file such as /etc/default/sbd"));
    source_.sbd_file = path;
    const auto text = ReadClusterFile(path, ClusterFileKind::kSbd);
    if (!text) Fail(node, text.error());
    const std::string file = NameOfClusterFile(path, ClusterFileKind::kSbd);
    std::string_view lines = *text;
    for (int number = 1; !lines.empty(); ++number) {
      // Comments, continued lines and quotes are read as systemd does in an EnvironmentFile.
      std::string whole(Trimmed(TakeTo(lines, "\n")));
      if (whole.empty() || whole.starts_with('#') || whole.starts_with(';')) continue;
      for (; whole.ends_with('\\'); ++number)
        whole.replace(whole.size() - 1, 1, Trimmed(TakeTo(lines, "\n")));
      std::string_view line = whole;
      if (line.starts_with("export ")) line = Trimmed(line.substr(line.find(' ')));
      if (line.find('=') == line.npos || std::isupper(static_cast<unsigned char>(line[0])) == 0)
        Fail(node, file + ":" + std::to_string(number) + ": expected SBD_NAME=VALUE");
      const std::string name(Trimmed(TakeTo(line, "=")));
      CheckSbdVariable(file + ":" + std::to_string(number) + ": ", name);
      if (!name.starts_with("SBD_")) continue;
      line = Trimmed(line);
      const bool is_quoted = line.starts_with('"') || line.starts_with('\'');
      variables[name] = is_quoted ? line.substr(1, line.find(line[0], 1) - 1)
                                  : Trimmed(line.substr(0, line.find(" #")));
    }
  }

  // Looks for sbd's settings in a backup or report, if the CIB needs sbd and the plan omits it.
  void FindSbdFile(std::map<std::string, std::string>& variables) const {
    for (const auto& [field, path] :
         {std::pair("cib", plan_.cib), {"configuration", plan_.configuration}}) {
      if (IsPacked(path) && ReadClusterFile(path, ClusterFileKind::kSbd))
        return ReadSbdFile(map_.Needed(field), variables);
    }
    source_.notes.emplace_back(
        "sbd runs with Debian's default settings, such as SBD_WATCHDOG_TIMEOUT=5; if yours differ, "
        "the results that involve fencing will be wrong, so also pass your /etc/default/sbd or "
        "/etc/sysconfig/sbd");
  }

  // Reads lines such as "Timeout (msgwait)  : 120", of the first disk.
  void ReadSbdDump(std::map<std::string, std::string>& variables) const {
    for (const std::string& path :
         {source_.sbd_dump, source_.sbd_file, plan_.cib, plan_.configuration}) {
      const std::string dump = IsPacked(path) || path == source_.sbd_dump
                                   ? ReadClusterFile(path, ClusterFileKind::kSbdDump).value_or("")
                                   : "";
      for (const std::string name : {kSbdDiskWatchdog, kSbdMsgwait}) {
        std::string_view rest = std::string_view(dump).substr(
            std::min(dump.find("Timeout (" + name + ")"), dump.size()));
        static_cast<void>(TakeTo(rest, ":"));
        const auto seconds = ParseNumber<uint32_t>(Trimmed(TakeTo(rest, "\n")));
        if (seconds && variables.emplace(name, std::to_string(*seconds)).second)
          source_.sbd_dump = path;
      }
    }
  }

  void ReadSbdMap(const YamlNode& node, std::map<std::string, std::string>& variables) const {
    for (const bool reads_file : {true, false}) {
      for (size_t i = 0; i + 1 < node.children.size(); i += 2) {
        const std::string& name = node.children[i].text;
        const YamlNode& value = node.children[i + 1];
        if ((name == "file") != reads_file) continue;
        if (reads_file) {
          ReadSbdFile(value, variables);
        } else if (name == kSbdMsgwait || name == kSbdDiskWatchdog || name == kSbdStartTimeout) {
          const auto seconds = ParseNumber<uint32_t>(value.text);
          variables[name] = std::to_string(seconds ? *seconds : ReadTime(value) / kSecond);
        } else if (name.starts_with("SBD_") && name.find('=') == name.npos) {
          CheckSbdVariable(source_.Place(node.children[i].line), name);
          variables[name] = IsNull(value) ? "" : ReadScalar(value, "a value");
        } else {
          FailExpected(node.children[i],
                       "`file`, `msgwait`, `watchdog`, `TimeoutStartSec`, or an sbd(8) variable "
                       "such as SBD_DEVICE");
        }
      }
    }
  }

  void ReadSbd(const YamlNode* node) {
    plan_.refuses_sbd = node != nullptr && ParseTruth(node->text) == false;
    if (plan_.refuses_sbd ||
        (node == nullptr && (!cib_ || !cib_->needs_sbd || IsStartedByPrograms("sbd"))))
      return;
    const YamlNode& place = node != nullptr ? *node : map_.Needed("cib");
    std::map<std::string, std::string> variables = DefaultSbdSettings();
    if (node != nullptr && node->kind == YamlNode::Kind::kMap) {
      ReadSbdMap(*node, variables);
    } else if (node != nullptr && !ParseTruth(node->text)) {
      ReadSbdFile(*node, variables);
    } else if (node == nullptr) {
      FindSbdFile(variables);
    }
    // Do not synchronise the start if SBD_PACEMAKER is off, because sbd refuses that combination.
    const std::string watches = variables["SBD_PACEMAKER"];
    const bool is_alone = !watches.empty() && !IsTrueInCib(watches);
    variables.emplace("SBD_SYNC_RESOURCE_STARTUP", is_alone ? "no" : "yes");
    std::string& devices = variables["SBD_DEVICE"];
    if (devices.empty() && cib_ && cib_->needs_sbd_disk)
      devices = cib_->sbd_devices.empty() ? "/dev/sbd" : cib_->sbd_devices;
    std::ranges::replace(devices, ',', ';');
    for (const std::string& list : {devices, cib_ ? cib_->sbd_devices : ""}) {
      for (const std::string& path : SplitWords(list, ",; ")) AddDisk(place, path);
    }
    if (devices.empty() &&
        (variables.contains(kSbdMsgwait) || variables.contains(kSbdDiskWatchdog))) {
      source_.unused.push_back(source_.Place(place.line) +
                               "`msgwait` and `watchdog` have no effect without a disk; set "
                               "SBD_DEVICE, or use SBD_WATCHDOG_TIMEOUT instead");
    }
    // A node's watchdog is always /dev/watchdog, whatever the user's machines call theirs.
    if (variables["SBD_WATCHDOG_DEV"] != "/dev/null")
      variables["SBD_WATCHDOG_DEV"] = "/dev/watchdog";
    std::string& options = variables["SBD_OPTS"];
    options = WithoutOptionsOfNode(options);
    std::string& seconds = variables["SBD_WATCHDOG_TIMEOUT"];
    // The timeout may have a unit. If it is empty, the default applies.
    const Nanos timeout = seconds.empty() ? 5 : ParseInterval(seconds) / kSecond;
    if (timeout == 0) Fail(place, "SBD_WATCHDOG_TIMEOUT: expected a number of seconds, such as 5");
    seconds = std::to_string(timeout);
    if (!devices.empty() && !variables.contains(kSbdMsgwait)) {
      ReadSbdDump(variables);
      const Nanos of_disk = variables.contains(kSbdDiskWatchdog)
                                ? ParseInterval(variables[kSbdDiskWatchdog]) / kSecond
                                : timeout;
      source_.assumes_msgwait = variables.emplace(kSbdMsgwait, std::to_string(2 * of_disk)).second;
    }
    size_t size = 0;
    for (const auto& [name, value] : variables) {
      if (!value.empty()) plan_.sbd.push_back({name, value});
      size += name.size() + value.size() + 2;
    }
    if (size > kLargestSbdEnvironment) {
      Fail(place, (source_.sbd_file.empty() ? "sbd" : source_.sbd_file) + ": the variables take " +
                      std::to_string(size) +
                      " bytes; the limit is 32 KiB, because they are passed in the environment");
    }
  }

  void AddQnetd() {
    const std::vector<std::string> models = ValuesOf("quorum.device.model");
    const std::vector<std::string> hosts = ValuesOf("quorum.device.net.host");
    if (models.empty() || models.back() != "net" || hosts.empty()) return;
    for (const char* const field : {"nodes", "hosts", "programs", "steps"}) {
      for (const char* const daemon : {"corosync-qnetd", "corosync-qdevice"}) {
        if (map_[field] == nullptr || !StartsDaemon(*map_[field], daemon) ||
            source_.device_starter == PlanSource::kCmapsim)
          continue;
        source_.device_starter = PlanSource::kCommands;
        return;
      }
    }
    const std::string& host = hosts.back();
    const bool is_address = IsIpAddress(host);
    const std::string name = is_address ? "qnetd" : host;
    auto found = std::ranges::find(plan_.nodes, host, &PlannedNode::address);
    for (const char* const ring : {"nodelist.node.ring0_addr", "nodelist.node.ring1_addr"}) {
      const std::vector<std::string> addresses = ValuesOf(ring);
      const auto own = std::ranges::find(addresses, host);
      if (own != addresses.end() && std::ssize(addresses) == std::popcount(plan_.members()))
        found = plan_.nodes.begin() + (own - addresses.begin());
    }
    if (found == plan_.nodes.end())
      found = std::ranges::find(plan_.nodes, name, &PlannedNode::name);
    if (found == plan_.nodes.end()) {
      if (plan_.size() == kMostPlannedNodes)
        Fail(map_.Needed("cmapsim"),
             "too many machines; the limit is 64, including the host for qnetd");
      found = plan_.nodes.insert(found, {.name = name, .member = false});
    }
    if (is_address && !found->member) found->address = host;
    plan_.qnetd = static_cast<int>(found - plan_.nodes.begin());
  }

  // An empty list says that the resource must run nowhere.
  [[nodiscard]] NodeSet ReadPlaces(const YamlNode& node) const {
    if (node.kind == YamlNode::Kind::kList && node.children.empty()) return 0;
    return ReadNodeSet(plan_, node, plan_.members());
  }

  [[nodiscard]] int ReadMachine(const YamlNode& node) const {
    const NodeSet machines = ReadNodeSet(plan_, node, plan_.all());
    if (!std::has_single_bit(machines)) FailExpected(node, "a single node or host");
    return std::countr_zero(machines);
  }

  void ForEachNode(const YamlNode& map, const std::string& example,
                   const std::function<void(size_t, const YamlNode&)>& read) const {
    if (map.kind != YamlNode::Kind::kMap)
      FailExpected(map, "a map with node names as keys, such as " + example);
    for (size_t i = 0; i + 1 < map.children.size(); i += 2) {
      for (const int node : NodesIn(ReadNodeSet(plan_, map.children[i], plan_.members())))
        read(static_cast<size_t>(node), map.children[i + 1]);
    }
  }

  void ReadAttributes(const YamlNode& node) {
    if (plan_.cib.empty())
      Fail(node, "`attributes` requires `cib`, because it sets pacemaker's node attributes");
    ForEachNode(node, "{alpha: {site: east}}", [&](size_t index, const YamlNode& pairs) {
      if (pairs.kind != YamlNode::Kind::kMap) FailExpected(pairs, "a map such as {site: east}");
      std::vector<PlannedKey>& attributes = plan_.nodes[index].attributes;
      for (size_t i = 0; i + 1 < pairs.children.size(); i += 2) {
        const std::string name = ReadText(pairs.children[i], "a name");
        std::erase_if(attributes, [&](const PlannedKey& one) { return one.key == name; });
        attributes.push_back({name, ReadText(pairs.children[i + 1], "a value")});
      }
    });
  }

  void ReadResource(const YamlNode& node, PlannedResource& resource) const {
    static constexpr std::string_view kOfResources[] = {
        "agent", "runs_on", "promoted_on", "longest_outage", "reached_from", "scores"};
    static constexpr std::string_view kOfDevices[] = {"agent", "host"};
    static constexpr std::string_view kAgents[] = {"stand-in", "real"};
    using Names = std::span<const std::string_view>;
    const bool is_device = resource.is_fence_device();
    const FieldMap map(node, is_device ? Names(kOfDevices) : Names(kOfResources),
                       is_device ? "a fence device" : "a resource");
    if (const YamlNode* agent = map["agent"]) {
      resource.is_real = ReadChoice(*agent, "agent", kAgents) == 1;
      if (resource.is_real && !is_device && !resource.agent.starts_with("ocf:") &&
          !resource.agent.starts_with("lsb:")) {
        Fail(*agent, resource.agent +
                         " needs a service manager, which simulated nodes do not have; use an ocf "
                         "or lsb agent");
      }
    }
    if (is_device) {
      if (const YamlNode* host = map["host"]) resource.host = ReadMachine(*host);
      return;
    }
    if (const YamlNode* host = map["reached_from"]) resource.reached_from = ReadMachine(*host);
    if (const YamlNode* nodes = map["runs_on"]) resource.runs_on = ReadPlaces(*nodes);
    if (const YamlNode* nodes = map["promoted_on"]) {
      if (!resource.is_promotable)
        Fail(*nodes, resource.id + " is not in a promotable clone; use `runs_on` instead");
      resource.promoted_on = ReadPlaces(*nodes);
    }
    if (const YamlNode* scores = map["scores"]) {
      if (!resource.is_promotable || resource.is_real)
        Fail(*scores, "cannot set `scores` for " + resource.id +
                          "; only a resource in a promotable clone that uses a stand-in agent can "
                          "have `scores`");
      resource.scores.clear();
      ForEachNode(*scores, "{alpha: 100}", [&](size_t index, const YamlNode& score) {
        resource.scores.push_back({plan_.nodes[index].name,
                                   std::to_string(ReadNumber<int>(score, -1'000'000, 1'000'000))});
      });
    }
    if (const YamlNode* time = map["longest_outage"]) resource.longest_outage = ReadTime(*time);
  }

  void ReadResources(const YamlNode& node) {
    if (plan_.cib.empty())
      Fail(node, "`resources` requires `cib`, because it refers to the resources of a CIB");
    if (node.kind != YamlNode::Kind::kMap)
      FailExpected(node, "a map from resource ids to fields, such as {vip: {runs_on: beta}}");
    for (size_t i = 0; i + 1 < node.children.size(); i += 2) {
      const std::vector<std::string_view> ids =
          NamesOfResourcesAndDisks(plan_, /*with_disks=*/false);
      const std::string_view id =
          ids[static_cast<size_t>(ReadChoice(node.children[i], "resource", ids))];
      for (PlannedResource& resource : plan_.resources) {
        if (resource.IsNamedBy(id)) ReadResource(node.children[i + 1], resource);
      }
    }
  }

  const FieldMap& map_;
  PlanSource& source_;
  ClusterPlan& plan_;
  std::vector<Setting> settings_;
  std::optional<Cib> cib_;
};

}  // namespace

void ReadPacemaker(const FieldMap& map, PlanSource& source, ClusterPlan& plan) {
  PacemakerReader(map, source, plan).Read();
}

std::string ReadPart(const YamlNode& node, const ClusterPlan& plan) {
  const std::vector<std::string_view> names = NamesOfResourcesAndDisks(plan, /*with_disks=*/true);
  if (names.empty()) Fail(node, "the plan has no resources or disks; add `cib` or `disks`");
  std::string part(names[static_cast<size_t>(ReadChoice(node, "resource or disk", names))]);
  if (const PlannedResource* resource = plan.FindResource(part);
      resource && KeepsItsFenceAgent(*resource))
    Fail(node, "cannot inject faults into " + part +
                   ", because its agent is not simulated; choose another device");
  return part;
}

std::string ReadOperationOf(const std::string& part, const YamlNode& node,
                            const ClusterPlan& plan) {
  static constexpr std::string_view kOfResources[] = {
      "start", "stop", "monitor", "promote", "demote", "notify", "migrate_to", "migrate_from"};
  static constexpr std::string_view kOfDevices[] = {"reboot", "off",  "on",
                                                    "status", "list", "monitor"};
  if (part.starts_with('/')) Fail(node, "a disk has no operations; remove `operation`");
  const PlannedResource* const resource = plan.FindResource(part);
  using Names = std::span<const std::string_view>;
  const Names known =
      resource && resource->is_fence_device() ? Names(kOfDevices) : Names(kOfResources);
  return std::string(known[static_cast<size_t>(ReadChoice(node, "operation", known))]);
}

bool IsIpAddress(const std::string& text) {
  std::array<char, sizeof(in6_addr)> bytes;
  return inet_pton(AF_INET, text.c_str(), bytes.data()) == 1 ||
         inet_pton(AF_INET6, text.c_str(), bytes.data()) == 1;
}

}  // namespace cluster
}  // namespace cmapsim
