#include "conformance/cluster/table/remedies/remedies.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <map>
#include <set>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/pacemaker/fencings.h"
#include "conformance/cluster/pacemaker/resource_states.h"
#include "conformance/cluster/plan/cluster_files.h"
#include "conformance/cluster/table/failure_table.h"
#include "conformance/spec/versions.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

struct RunEvidence {
  const UserFiles& files;
  const ClusterPlan& plan;
  const ClusterTrace& trace;
  const std::set<std::string>& subjects;  // the Changes::subjects of other runs
  NodeSet quorate = 0;                    // in the end
  Fencings fencings = FencingsIn(trace);
  std::vector<const PlannedResource*> down = {};  // resources that run nowhere in the end
  std::vector<std::string> crashed = {};          // an instance has failed, and is not recovered
  NodeSet outside = 0;                            // nodes whose pacemaker has ended for good
  bool is_split = false;                          // two partitions are quorate in the end

  [[nodiscard]] bool Finds(const std::string& glob) const { return !trace.findings(glob).empty(); }
  // Whether a daemon has reported such a quorum since time 0.
  [[nodiscard]] bool HasQuorumEvent(bool (*matches)(const ev::Quorum&)) const {
    const Nanos formed = trace.formed();
    return std::ranges::any_of(trace.events, [&](const ClusterEvent& event) {
      return event.at > formed && event.kind == EventKind::kQuorum &&
             matches(event.As<ev::Quorum>());
    });
  }
  [[nodiscard]] int members() const { return std::popcount(plan.members()); }
  [[nodiscard]] std::string Place(const XmlElement& element) const {
    return fmt::format("{}:{}: ", FileName(files.plan.cib, ClusterFileKind::kCib), element.line);
  }
  [[nodiscard]] std::string PlaceOfProperty(std::string_view name) const {
    return Place(*files.cib.All("nvpair", "name", name).at(0));
  }
  // Without the directories that lead to the path.
  [[nodiscard]] static std::string FileName(const std::string& path, ClusterFileKind kind) {
    return NameOfClusterFile(path, kind).substr(path.rfind('/') + 1);
  }
  [[nodiscard]] std::string configuration() const {
    const std::string& path = files.plan.configuration;
    return path.empty() ? "corosync.conf" : FileName(path, ClusterFileKind::kConfiguration);
  }
};

namespace {

// This delay is longer than a fence device takes to switch the power, and longer than the time
// between two nodes' detection of the same cut.
constexpr std::string_view kRaceDelay = "10s";

// pacemaker's default for stonith-timeout.
constexpr Nanos kUsualFenceTimeout = 60 * kSecond;

int64_t SecondsAbove(Nanos duration) { return duration / kSecond + 1; }
int64_t NumberOfSbd(const ClusterPlan& plan, std::string_view key) {
  return ParseNumber<uint32_t>(plan.OfSbd(key)).value_or(0);
}
void SetVariable(Changes& changes, const std::string& name, const std::string& value) {
  changes.SetSbd(name, value,
                 fmt::format("in sbd's settings on each node, set {}=\"{}\"", name, value));
}

// Returns the note to append to a cause whose remedy has pcmk_delay_base=NODE:TIME, which needs
// pacemaker 2.1.2.
std::string VersionForDelayByNode(const RunEvidence& run) {
  const std::string version = run.files.Property("dc-version");
  const std::string own = version.substr(0, version.find_first_not_of("0123456789."));
  const bool is_older = IsVersion(own) && !IsAtLeast(own, "2.1.2");
  return "; a per-node delay needs pacemaker 2.1.2" +
         (is_older ? ", but this CIB is from version " + own +
                         ", so upgrade first, or use one device for each node"
                   : "");
}

// Adds a power switch as a placeholder for whatever fence device the site has.
std::string AddPowerSwitch(const RunEvidence& run, NodeSet nodes, Changes& changes,
                           Parameters more = {}) {
  std::string outlets;
  for (const int node : NodesIn(nodes))
    AddListed(outlets, fmt::format("{}:{}", run.plan.NameOf(node), node + 1), ";");
  more.insert(more.begin(), {{"ip", "ADDRESS"}, {"pcmk_host_map", outlets}});
  return changes.cib.AddDevice("pdu", "fence_apc_snmp", more);
}

// The entries of pcmk_delay_base=NODE:TIME;... for the nodes outside the race.
std::string DelaysOfOtherNodes(const RunEvidence& run, const FenceDevice& device) {
  std::string kept;
  for (const std::string& entry : SplitWords(device.Parameter("pcmk_delay_base"), "; \t")) {
    const NodeSet node =
        run.plan.Where([&](int i) { return entry.starts_with(run.plan.NameOf(i) + ":"); });
    if ((node & ~run.fencings.racing) != 0) AddListed(kept, entry, ";");
  }
  return kept;
}

std::string DiagnoseFenceRace(const RunEvidence& run, Changes& changes) {
  if (run.fencings.racing == 0) return {};
  const int winner = BusiestNode(run.trace, run.fencings.racing);
  const std::string& name = run.plan.NameOf(winner);
  std::string place;
  std::string version;
  std::map<std::string, std::string> delays;
  for (const FenceDevice& device : run.files.devices) {
    if ((device.targets & run.fencings.racing) == 0) continue;
    std::string& delay = delays[device.id()];
    delay = DelaysOfOtherNodes(run, device);
    if (!Has(device.targets, winner)) continue;
    if (place.empty()) place = run.Place(device.primitive);
    if (device.targets == Only(winner)) {
      delay = kRaceDelay;
    } else {
      AddListed(delay, fmt::format("{}:{}", name, kRaceDelay), ";");
      version = VersionForDelayByNode(run);
    }
  }
  changes.cib.SetParameter("pcmk_delay_base", delays);
  for (auto& [id, delay] : delays) delay.clear();
  for (const char* const other : {"pcmk_delay_max", "delay"})
    changes.cib.SetParameter(other, delays);
  if (changes.cib.pcs().empty() && changes.cib.refused().empty()) return {};
  return place + "both nodes can fence each other at the same time; delay the fencing of " + name +
         " by a fixed time, so that this node wins the race" + version;
}

std::string DiagnoseFenceLoop(const RunEvidence& run, Changes& changes) {
  if (!run.Finds("fencing.loop") || run.fencings.mutual == 0) return {};
  if (run.files.Property("no-quorum-policy") == "ignore") {
    changes.cib.SetProperty("no-quorum-policy", "stop");
    if (run.members() == 2 && run.plan.qnetd < 0) {
      if (run.files.Setting("quorum.two_node") != "1") changes.SetQuorum("two_node", "1");
      if (run.files.Setting("quorum.wait_for_all") == "0") changes.SetQuorum("wait_for_all", "1");
    }
    return run.PlaceOfProperty("no-quorum-policy") +
           "with no-quorum-policy=ignore, a node that boots alone fences the others";
  }
  const bool was_quorate_alone = run.HasQuorumEvent([](const ev::Quorum& quorum) {
    return quorum.is_quorate && std::has_single_bit(quorum.members);
  });
  if (!run.files.voting.value_or(Voting()).waits_for_all() && run.plan.qnetd < 0 &&
      was_quorate_alone) {
    changes.SetQuorum("wait_for_all", "1");
    return run.configuration() +
           ": without wait_for_all, a node that boots alone is quorate, and fences the others";
  }
  changes.boot = kNeverBoots;
  changes.cib.AddCommands("pcs cluster disable --all", "crm cluster disable --all");
  return "the cluster software starts at boot, and a booting node fences any node that it cannot "
         "reach (the crm command below needs crmsh 4.4)";
}

// Addresses from the ranges for documentation stand for those of the site.
std::string ExampleAddress(const UserFiles& files, int number) {
  const bool is_v6 =
      files.Setting("totem.ip_version") == "ipv6" ||
      files.Setting(fmt::format("nodelist.node.0.ring{}_addr", files.plan.links().front()))
              .find(':') != std::string::npos;
  return (is_v6 ? "2001:db8:51::" : "198.51.100.") + std::to_string(number);
}

// Changes the settings that do not fit a quorum device of one vote; with most, corosync does not
// start (votequorum_readconfig). Returns the end of a cause that names them.
std::string MakeRoomForDevice(const RunEvidence& run, Changes& changes) {
  std::string names;
  const auto set = [&](const std::string& name, const std::string& value) {
    changes.SetQuorum(name, value);
    if (run.files.is_proxmox)
      changes.lines.back() =
          "in /etc/pve/corosync.conf, increase config_version and set " + name + ": " + value;
    AddListed(names, name);
  };
  const auto number = [&](const std::string& name) {
    return ParseNumber<int64_t>(run.files.Setting("quorum." + name)).value_or(0);
  };
  for (const char* const option :
       {"two_node", "auto_tie_breaker", "last_man_standing", "allow_downscale"}) {
    if (number(option) != 0) set(option, "0");
  }
  const int64_t votes = (run.files.voting ? run.files.voting->listed() : run.members()) + 1;
  if (const int64_t expected = number("expected_votes"); expected != 0 && expected != votes)
    set("expected_votes", std::to_string(votes));
  return names.empty() ? "" : "; before you add the device, change " + names;
}

// Adds a quorum device with the settings that pvecm writes.
std::string AddQdevice(const RunEvidence& run, Changes& changes) {
  const std::string conflicts = MakeRoomForDevice(run, changes);
  changes.settings.insert(changes.settings.end(),
                          {{"quorum.device.model", "net"},
                           {"quorum.device.votes", "1"},
                           {"quorum.device.net.algorithm", "ffsplit"},
                           {"quorum.device.net.tls", "on"},
                           {"quorum.device.net.host", ExampleAddress(run.files, 254)}});
  changes.lines.insert(
      changes.lines.end(),
      {"install corosync-qnetd on the third machine, and corosync-qdevice on each node",
       "pvecm qdevice setup ADDRESS"});
  return run.configuration() +
         ": a two-node Proxmox VE cluster needs a QDevice on a third machine" + conflicts;
}

std::string DiagnoseSecondLink(const RunEvidence& run, Changes& changes) {
  const ClusterPlan& plan = run.plan;
  const bool has_knet = IsListed(run.files.Setting("totem.transport"), std::array{"", "knet"});
  if (!run.files.is_proxmox || !has_knet || plan.links().size() != 1 || plan.steps.size() < 2 ||
      plan.steps[0].ring < 0 || !IsDisturbed(run.trace))
    return {};
  changes.protects_membership = true;
  const int old = plan.links().front();
  const int added = old == 0 ? 1 : 0;
  const auto priority_of = [](int link) {
    return fmt::format("totem.interface.{}.knet_link_priority", link);
  };
  const int priority =
      std::min(ParseNumber<uint8_t>(run.files.Setting(priority_of(old))).value_or(0) + 10, 255);
  for (int node = 0; node < run.members(); ++node) {
    changes.settings.push_back({fmt::format("nodelist.node.{}.ring{}_addr", node, added),
                                ExampleAddress(run.files, node + 1)});
  }
  changes.settings.push_back({priority_of(added), std::to_string(priority)});
  changes.lines = {"in /etc/pve/corosync.conf, increase config_version and make these changes:",
                   fmt::format("in each node section, add ring{}_addr: ADDRESS", added),
                   fmt::format("in the totem section, add an interface section with linknumber: {} "
                               "and knet_link_priority: {}",
                               added, priority)};
  return run.configuration() +
         ": corosync has only one link; add a second one with its own switch and no other traffic";
}

std::string DiagnoseTwoNodes(const RunEvidence& run, Changes& changes) {
  const bool has_two_node = run.files.Setting("quorum.two_node") == "1";
  // Watchdogs also reset nodes whose pacemaker has ended, and then the votes are not the cause.
  const bool is_all_off = (HasDisklessSbd(run.plan) || run.plan.watchdog != 0) &&
                          run.Finds("fencing.all-off") && run.outside == 0;
  const bool needs_quorum = run.files.Property("no-quorum-policy") != "ignore";
  const bool is_split = has_two_node && run.plan.cib.empty() && run.is_split;
  const bool lacks_quorum =
      run.quorate == 0 && run.outside != run.plan.members() && run.fencings.mutual == 0 &&
      (run.plan.cib.empty() || (needs_quorum && !run.down.empty())) && !has_two_node;
  const bool has_device = !run.files.Setting("quorum.device.model").empty();
  if (run.members() != 2 || has_device || !(is_all_off || is_split || lacks_quorum)) return {};
  if (run.files.is_proxmox) return AddQdevice(run, changes);
  const bool has_tie_breaker = run.files.Setting("quorum.auto_tie_breaker") == "1";
  const bool has_watchdog = HasDisklessSbd(run.plan) || run.plan.watchdog != 0;
  const bool has_fencing =
      !run.files.TurnsOff("stonith-enabled") &&
      std::ranges::any_of(run.plan.resources, &PlannedResource::is_fence_device);
  if (has_fencing && !has_watchdog && !has_tie_breaker) {
    changes.SetQuorum("two_node", "1");
    return run.configuration() +
           ": without two_node or a quorum device, a two-node cluster loses quorum when either "
           "node fails";
  }
  const std::string conflicts = MakeRoomForDevice(run, changes);
  changes.is_setting = false;
  changes.cib.AddCommands("pcs quorum device add model net host=HOST algorithm=ffsplit",
                          "crm cluster init qdevice --qnetd-hostname=HOST");
  if (has_tie_breaker) {
    return run.configuration() +
           ": with auto_tie_breaker, only one of the two nodes can keep quorum by itself; replace "
           "that option with a quorum device on a third machine" +
           conflicts;
  }
  if (!has_watchdog) {
    return run.configuration() +
           ": this two-node cluster needs a quorum device on a third machine; two_node is safe "
           "only with fencing, which is not configured" +
           conflicts;
  }
  return run.configuration() +
         ": a two-node cluster with watchdog fencing needs a quorum device on a third machine" +
         conflicts;
}

NodeSet FenceableNodes(const UserFiles& files) {
  NodeSet nodes = 0;
  for (const FenceDevice& device : files.devices) nodes |= device.targets;
  return nodes;
}

std::vector<std::string> UnknownHostsOf(const FenceDevice& device, const ClusterPlan& plan) {
  std::vector<std::string> names = device.hosts;
  for (const PlannedNode& node : plan.nodes)
    std::erase_if(names, [&](auto& name) { return LowerCase(name) == LowerCase(node.name); });
  return names;
}

// pacemaker starts nothing until it has fenced each node of the CIB that it has never seen. So a
// remedy that makes fencing work removes those that corosync lacks. Returns the end of its cause.
std::string RemoveStaleNodes(const RunEvidence& run, Changes& changes) {
  if (run.files.TurnsOff("startup-fencing")) return {};
  std::string names;
  for (const CibNode& node : run.files.stale_nodes) {
    changes.cib.RemoveNode(node.name);
    AddListed(names, node.name, " and ");
  }
  if (names.empty()) return {};
  return "; also remove " + names +
         " from the CIB, because pacemaker waits for the fencing of any node that is not in "
         "corosync.conf";
}

std::string DiagnoseNoFencing(const RunEvidence& run, Changes& changes) {
  const bool is_off = run.files.TurnsOff("stonith-enabled");
  const bool has_other_means =
      !run.plan.sbd.empty() ||
      std::ranges::count_if(run.plan.resources, &PlannedResource::is_fence_device) >
          std::ssize(run.files.devices);
  const NodeSet lacking = has_other_means ? 0 : run.plan.members() & ~FenceableNodes(run.files);
  const bool has_strangers = std::ranges::any_of(
      run.files.devices, [&](auto& device) { return !UnknownHostsOf(device, run.plan).empty(); });
  const bool has_failed_stop = std::ranges::count(run.trace.All<ev::OperationFails>(), "stop",
                                                  &ev::OperationFails::operation) != 0;
  // Without any device, pacemaker starts nothing.
  const bool shows = is_off
                         ? run.Finds("resource.once") || (has_failed_stop && !run.down.empty())
                         : !has_strangers && ((run.fencings.failed & lacking) != 0 ||
                                              (lacking == run.plan.members() && !run.down.empty()));
  if (!shows) return {};
  const std::string stale = RemoveStaleNodes(run, changes);
  const std::string delay = run.plan.NameOf(0) + ":" + std::string(kRaceDelay);
  const bool may_race = lacking == run.plan.members() && run.members() == 2;
  if (lacking != 0) {
    AddPowerSwitch(run, lacking, changes,
                   may_race ? Parameters{{"pcmk_delay_base", delay}} : Parameters());
  }
  if (is_off) changes.cib.SetProperty("stonith-enabled", "true");
  const std::string no_device = "no fence device covers " + run.trace.NamesOf(lacking) +
                                "; add one, such as a network power switch" +
                                (may_race ? VersionForDelayByNode(run) : "");
  if (!is_off) return run.Place(*run.files.cib.All("resources").at(0)) + no_device + stale;
  return run.PlaceOfProperty("stonith-enabled") + "fencing is disabled" +
         (lacking == 0 ? "" : ", and " + no_device) + stale;
}

std::string DiagnoseHostList(const RunEvidence& run, Changes& changes) {
  NodeSet lacking = run.plan.members() & ~FenceableNodes(run.files);
  if ((run.fencings.failed & lacking) == 0) return {};
  std::string cause;
  for (const FenceDevice& device : run.files.devices) {
    const auto is_given = [&](std::string_view name) { return !device.Parameter(name).empty(); };
    const std::vector<std::string> strangers = UnknownHostsOf(device, run.plan);
    if (strangers.empty() || lacking == 0) continue;
    const std::string parameter(*std::ranges::find_if(kHostListParameters, is_given));
    std::string list = device.Parameter(parameter);
    size_t at = 0;
    for (const std::string& stranger : strangers) {
      at = list.find(stranger, at);
      if (lacking == 0 || at == list.npos) break;
      const NodeSet alike = lacking & run.plan.Where([&](int node) {
        const std::string& name = run.plan.NameOf(node);
        return (stranger + " " + device.id()).find(name.substr(0, name.find('.'))) != name.npos;
      });
      const int node = std::countr_zero(alike != 0 ? alike : lacking);
      lacking &= ~Only(node);
      list.replace(at, stranger.size(), run.plan.NameOf(node));
      at += run.plan.NameOf(node).size();
    }
    changes.cib.SetParameter(parameter, {{device.id(), list}});
    AddListed(
        cause,
        fmt::format("{}{} of {} names {}, which is not in the cluster", run.Place(device.primitive),
                    parameter, device.id(), fmt::join(strangers, " and ")),
        "; ");
  }
  if (cause.empty()) return {};
  return cause +
         "; cmapsim guessed which node you meant, so check the command below before you run it" +
         RemoveStaleNodes(run, changes);
}

std::string DiagnoseLeftoverBan(const RunEvidence& run, Changes& changes) {
  std::string cause;
  bool shows = false;
  for (const XmlElement* const ban : run.files.cib.All("rsc_location")) {
    if (!ban->Get("id").starts_with("cli-ban-")) continue;
    // A ban with a lifetime names its node in a rule, and not in the attribute `node`.
    const auto names = ban->All("expression", "attribute", "#uname");
    const std::string node = names.empty() ? ban->Get("node") : names[0]->Get("value");
    const NodeSet nodes = run.plan.Where([&](int i) { return run.plan.NameOf(i) == node; });
    const auto is_banned = [&](const PlannedResource* one) {
      return one->IsNamedBy(ban->Get("rsc"));
    };
    if ((nodes & run.quorate) != 0 && std::ranges::any_of(run.down, is_banned)) {
      shows = true;
    } else if (!run.subjects.contains(ban->Get("id"))) {
      continue;
    }
    changes.subjects.insert(ban->Get("id"));
    changes.cib.RemoveConstraint(ban->Get("id"));
    AddListed(cause,
              run.Place(*ban) + "the constraint " + ban->Get("id") +
                  " is left over from an earlier move or ban",
              "; ");
  }
  return shows && run.fencings.failed == 0 ? cause : "";
}

std::string DiagnoseOnlyBoard(const RunEvidence& run, Changes& changes) {
  InOrder<std::string, std::vector<std::string>> levels;
  NodeSet nodes = 0;
  std::string place;
  for (const FenceDevice& device : run.files.devices) {
    if (!device.is_board) continue;
    const int node = std::countr_zero(device.targets);
    nodes |= device.targets;
    levels[run.plan.NameOf(node)].push_back(device.id());
    if (Has(run.fencings.failed, node) && run.plan.FindResource(device.id())->host == node)
      place = run.Place(device.primitive);
  }
  if (place.empty()) return {};
  const std::string added = AddPowerSwitch(run, nodes, changes);
  for (auto& [node, devices] : levels) devices.push_back(added);
  if (run.files.cib.All("fencing-level").empty()) {
    changes.cib.AddLevels(levels);
  } else {
    changes.is_setting = false;
    changes.lines = {"add " + added + " as the last fencing level of each node"};
  }
  return place +
         "a node that loses power cannot be fenced through its own IPMI board; add a second fence "
         "device, such as a power switch or sbd";
}

// Raises the start timeout of sbd's unit to cover `delay`, with a fifth and 5 s to spare.
void SetStartTimeout(const RunEvidence& run, int64_t delay, Changes& changes) {
  const int64_t needed = delay * 6 / 5 + 5;
  const int64_t given = NumberOfSbd(run.plan, kSbdStartTimeout);
  if (needed <= (given != 0 ? given : kUsualUnitTimeout / kSecond)) return;
  changes.SetSbd(kSbdStartTimeout, std::to_string(needed),
                 fmt::format("in /etc/systemd/system/sbd.service.d/timeout.conf, under [Service], "
                             "set TimeoutStartSec={}",
                             needed));
}

std::string DiagnoseEarlyBoot(const RunEvidence& run, Changes& changes) {
  if (const ClusterEvent* const late = run.trace.First(EventKind::kSbdTimesOut)) {
    // By sbd(8), `yes` means a delay of msgwait, or without a disk of twice the watchdog's timeout.
    const std::string given = run.plan.OfSbd("SBD_DELAY_START");
    const int64_t delay = !IsTrueInCib(given) ? ParseInterval(given) / kSecond
                          : HasDisklessSbd(run.plan)
                              ? 2 * NumberOfSbd(run.plan, "SBD_WATCHDOG_TIMEOUT")
                              : NumberOfSbd(run.plan, kSbdMsgwait);
    SetStartTimeout(run, delay, changes);
    if (changes.sbd.empty()) return {};
    return fmt::format(
        "SBD_DELAY_START delays sbd by {} s, but systemd's start timeout is assumed to be {}; if "
        "your sbd.service has a longer timeout, specify it in a plan with `sbd: {{TimeoutStartSec: "
        "N}}`",
        delay, FormatDuration(late->As<ev::SbdTimesOut>().timeout));
  }
  std::map<int, Nanos> off_since;
  NodeSet booted = 0;
  Nanos fencing = 0;  // the longest fencing that has ended after a boot
  for (const ClusterEvent& event : run.trace.events) {
    if (event.kind == EventKind::kKill) off_since[event.node] = event.at;
    if (event.kind == EventKind::kKill) booted &= ~Only(event.node);
    if (event.kind == EventKind::kStart && off_since.contains(event.node))
      booted |= Only(event.node);
    const auto* const result = event.If<ev::FenceResult>();
    if (result != nullptr && result->succeeds && Has(booted, result->target))
      fencing = std::max(fencing, event.at - off_since[result->target]);
  }
  if (fencing == 0 || !run.Finds("program.exit/pacemakerd") || run.Finds("fencing.*/rejoined"))
    return {};
  Nanos spare = 10 * kSecond;
  for (const FenceDevice& device : run.files.devices)
    spare = std::max(spare, ParseInterval(device.Parameter("pcmk_delay_max")));
  const int64_t delay = SecondsAbove(fencing + spare);
  if (run.plan.sbd.empty()) {
    changes.boot = std::max<Nanos>(run.plan.boot, 0) + delay * kSecond;
    changes.lines = {
        fmt::format("in /etc/systemd/system/corosync.service.d/delay.conf, under [Service], set "
                    "ExecStartPre=/bin/sleep {} and TimeoutStartSec={}",
                    delay, delay + kUsualUnitTimeout / kSecond)};
  } else {
    SetVariable(changes, "SBD_DELAY_START", std::to_string(delay));
    SetStartTimeout(run, delay, changes);
  }
  return fmt::format(
      "{}fencing takes {} s, and the fenced node reboots before the fencing is complete{}",
      run.plan.sbd.empty() ? "" : "SBD_DELAY_START is off or too short: ", SecondsAbove(fencing),
      run.plan.sbd.empty() ? ""
                           : " (setting SBD_DELAY_START to a number of seconds needs sbd 1.4)");
}

std::string DiagnoseSlowDisk(const RunEvidence& run, Changes& changes) {
  constexpr Nanos kUsualIoTimeout = 3 * kSecond;  // the default of `sbd -I`
  Nanos delay = 0;
  for (const ClusterStep& step : run.plan.steps) {
    if (step.verb == Verb::kSlow && IsListed(step.part, run.plan.disks))
      delay = std::max(delay, step.duration);
  }
  // Each round of sbd makes two reads: the disk's header, and then the node's slot.
  const int64_t now =
      NumberOfSbd(run.plan, run.plan.OfSbd(kSbdDiskWatchdog).empty() ? "SBD_WATCHDOG_TIMEOUT"
                                                                     : kSbdDiskWatchdog);
  const int64_t timeout = std::max(now, 3 * SecondsAbove(delay));
  const bool is_reset = std::ranges::any_of(run.trace.events, IsOwnReset);
  const bool is_short = 2 * delay + kSecond >= now * kSecond || delay >= kUsualIoTimeout;
  if (delay == 0 || now == 0 || !is_short || !(is_reset || run.fencings.failed != 0)) return {};
  SetVariable(changes, "SBD_WATCHDOG_TIMEOUT", std::to_string(timeout));
  // Append to SBD_OPTS, because the nodes may differ in their other options, such as -n.
  const std::string option = fmt::format("-I {}", SecondsAbove(delay) + 1);
  changes.SetSbd("SBD_OPTS", run.plan.OfSbd("SBD_OPTS") + " " + option,
                 "in sbd's settings on each node, append \"" + option + "\" to SBD_OPTS");
  const int64_t msgwait = std::max(2 * timeout, NumberOfSbd(run.plan, kSbdMsgwait));
  changes.SetSbd(kSbdDiskWatchdog, std::to_string(timeout), "");
  changes.SetSbd(kSbdMsgwait, std::to_string(msgwait),
                 fmt::format("with the cluster stopped, run:\n  sbd{} -1 {} -4 {} create",
                             OptionsForSbdDisks(run.plan), timeout, msgwait));
  // Raise stonith-watchdog-timeout too, because pacemaker shuts down if it is below that of sbd.
  const Nanos waits = ParseInterval(run.files.Property("stonith-watchdog-timeout"));
  if (waits != 0 && waits < 2 * timeout * kSecond)
    changes.cib.SetProperty("stonith-watchdog-timeout", fmt::format("{}s", 2 * timeout));
  // Fencing through the disk takes about ten reads and writes, and then msgwait.
  const int64_t fencing = msgwait + 12 * SecondsAbove(delay);
  const Nanos given = ParseInterval(run.files.Property("stonith-timeout"));
  if (!run.plan.cib.empty() && fencing * kSecond > (given != 0 ? given : kUsualFenceTimeout))
    changes.cib.SetProperty("stonith-timeout", fmt::format("{}s", fencing));
  return fmt::format(
      "reading the sbd disk takes {}, which is too slow for the watchdog timeout of {} s and for "
      "the I/O timeout (`sbd -I`)",
      FormatDuration(delay), now);
}

// pacemaker refuses to run with a stonith-watchdog-timeout without sbd, or below its timeout.
std::string DiagnoseWatchdogTimeout(const RunEvidence& run, Changes& changes) {
  constexpr char kProperty[] = "stonith-watchdog-timeout";
  if (run.outside == 0 || !IsWatchdogTimeout(run.files.Property(kProperty))) return {};
  if (run.plan.refuses_sbd || (run.plan.sbd.empty() && run.files.TurnsOff("have-watchdog"))) {
    changes.cib.SetProperty(kProperty, "0");
    return fmt::format(
        "{}{} is set, but {} indicates that sbd is not running, so pacemaker shuts down; either "
        "enable sbd and pass its settings to cmapsim, or disable the timeout",
        run.PlaceOfProperty(kProperty), kProperty,
        run.plan.refuses_sbd ? "the plan" : "have-watchdog=false");
  }
  const int64_t of_sbd = NumberOfSbd(run.plan, "SBD_WATCHDOG_TIMEOUT");
  const Nanos given = ParseInterval(run.files.Property(kProperty));
  if (given == 0 || given >= of_sbd * kSecond) return {};
  changes.cib.SetProperty(kProperty, fmt::format("{}s", 2 * of_sbd));
  return fmt::format(
      "{}{} is {} s, which is less than SBD_WATCHDOG_TIMEOUT ({} s), so pacemaker shuts down",
      run.PlaceOfProperty(kProperty), kProperty, given / kSecond, of_sbd);
}

// `sbd message` returns only after msgwait, so a shorter timeout ends each fencing as a failure.
std::string DiagnoseFenceTimeout(const RunEvidence& run, Changes& changes) {
  const int64_t msgwait = NumberOfSbd(run.plan, kSbdMsgwait);
  const auto names_disk = [&](const ClusterStep& step) {
    return IsListed(step.part, run.plan.disks);
  };
  if (std::ranges::any_of(run.plan.steps, names_disk)) return {};
  const std::string enough = fmt::format("{}s", msgwait * 6 / 5 + 5);
  for (const FenceDevice& device : run.files.devices) {
    if (MethodOfFenceAgent(run.plan.FindResource(device.id())->agent) != "sbd" ||
        (device.targets & run.fencings.failed) == 0)
      continue;
    const bool switches_off = LowerCase(run.files.Property("stonith-action")).ends_with("off");
    const std::string parameter = switches_off ? "pcmk_off_timeout" : "pcmk_reboot_timeout";
    const bool has_own = !device.Parameter(parameter).empty();
    const std::string name = has_own ? parameter : "stonith-timeout";
    const std::string text = has_own ? device.Parameter(name) : run.files.Property(name);
    const Nanos given = text.empty() ? kUsualFenceTimeout : ParseInterval(text);
    if (given > msgwait * kSecond) continue;
    if (has_own) {
      changes.cib.SetParameter(name, {{device.id(), enough}});
    } else {
      changes.cib.SetProperty(name, enough);
    }
    return fmt::format(
        "{}{} is {} s, but fencing with {} takes at least {} s (sbd's msgwait)",
        has_own || text.empty() ? run.Place(device.primitive) : run.PlaceOfProperty(name), name,
        given / kSecond, device.id(), msgwait);
  }
  return {};
}

std::string DiagnoseNoMonitor(const RunEvidence& run, Changes& changes) {
  bool shows = false;
  std::vector<std::string> ids;
  std::string place;
  for (const XmlElement* const primitive : run.files.cib.All("primitive")) {
    const PlannedResource* const resource = run.plan.FindResource(primitive->Get("id"));
    if (resource == nullptr || resource->is_fence_device()) continue;
    if (!IsListed(resource->id, run.crashed) && !run.subjects.contains(resource->id)) continue;
    changes.subjects.insert(resource->id);
    std::set<bool> monitored;  // the roles that have a monitor; true: promoted
    std::set<Nanos> intervals;
    for (const XmlElement* const operation : primitive->All("op", "name", "monitor")) {
      const Nanos interval = ParseInterval(operation->Get("interval"));
      intervals.insert(interval);
      const std::string enabled =
          operation->Get("enabled") + ValueInSets(*operation, "meta_attributes", "enabled");
      if (interval != 0 && (enabled.empty() || IsTrueInCib(enabled)))
        monitored.insert(IsPromotedRole(operation->Get("role")));
    }
    for (const bool promoted : {true, false}) {
      if (monitored.contains(promoted) || (promoted && !resource->is_promotable)) continue;
      int seconds = 10;
      while (!intervals.insert(seconds * kSecond).second) ++seconds;  // intervals must differ
      const char* const role = promoted ? "Promoted" : "Unpromoted";
      changes.cib.AddMonitor(resource->id, resource->is_promotable ? role : "", seconds);
      ids.push_back(resource->is_promotable ? resource->id + " as " + role : resource->id);
      if (place.empty()) place = run.Place(*primitive);
      shows = shows || IsListed(resource->id, run.crashed);
    }
  }
  return !shows ? "" : place + "there is no recurring monitor for " + Few(ids, 5);
}

constexpr RemedyRow kRemedyRows[] = {
    {"remedy.fence-race", "fencing.all-off", "all nodes off",
     "Two nodes fence each other at the same time. A random delay only makes this less likely. Set "
     "a fixed pcmk_delay_base for fencing the node that runs more resources, so that this node "
     "wins the race. If that node dies, the delay adds to the failover time.",
     DiagnoseFenceRace},
    {"remedy.fence-loop", "fencing.loop", "a fence loop",
     "A fenced node reboots, cannot reach the other node, and fences it in turn. To make the "
     "rebooted node wait instead, set wait_for_all, and replace no-quorum-policy=ignore with stop. "
     "Alternatively, do not start the cluster at boot.",
     DiagnoseFenceLoop},
    {"remedy.two-nodes", "resource.nowhere,quorum.split", "no quorum",
     "In a two-node cluster, a single node has no majority. If the cluster has fence devices, set "
     "two_node. With only watchdogs, or without fencing, two_node allows a split brain, so add a "
     "quorum device instead (a QDevice in Proxmox VE). Settings that conflict with the device, "
     "such as expected_votes: 1, must be changed first.",
     DiagnoseTwoNodes},
    {"remedy.second-link", "fencing.all-off", "a lost node",
     "A Proxmox VE cluster has only one corosync link. If a backup congests that link, or its "
     "switch fails, the nodes lose quorum and HA resets them. Add a second link on a separate "
     "network, and give it the higher priority.",
     DiagnoseSecondLink},
    {"remedy.no-fencing", "resource.once,fencing.fails", "a duplicated or stopped resource",
     "stonith-enabled is false, or a node has no fence device. A resource can then run on two "
     "nodes at once, or never fail over. Set stonith-enabled=true, and add a device. If the CIB "
     "has a node that is not in corosync.conf, such as node1 from the package's default "
     "configuration, remove that node too. Otherwise pacemaker waits for it to be fenced.",
     DiagnoseNoFencing},
    {"remedy.host-list", "fencing.fails", "failed fencing",
     "pcmk_host_list or pcmk_host_map contains a name that is not a node of the cluster. In both "
     "parameters, use the node names from corosync.conf. Each entry of pcmk_host_map has the form "
     "NODE:PORT, where PORT is the name or port that the device uses for the node.",
     DiagnoseHostList},
    {"remedy.leftover-ban", "resource.nowhere", "a stopped resource",
     "A cli-ban-* constraint is left over from an earlier move or ban, and prevents a resource "
     "from running on the only remaining node. Remove the constraint.",
     DiagnoseLeftoverBan},
    {"remedy.only-ipmi", "fencing.fails", "failed fencing",
     "An IPMI board loses power together with its node, so fencing cannot be confirmed, and no "
     "resource fails over. Add a second fencing level that uses sbd or a device with its own power "
     "supply.",
     DiagnoseOnlyBoard},
    {"remedy.early-boot", "program.exit", "a node without pacemaker",
     "If a node reboots before its fencing is complete, it is notified of its own fencing, and its "
     "pacemaker exits. Set SBD_DELAY_START to a delay that is longer than fencing takes, and make "
     "TimeoutStartSec in sbd.service longer than that delay. Without sbd, delay the start of "
     "corosync at boot.",
     DiagnoseEarlyBoot},
    {"remedy.slow-disk", "fencing.all-off,fencing.fails", "a reset or failed fencing",
     "The sbd disk responds more slowly than sbd's timeouts allow, for example during a multipath "
     "failover. Raise the watchdog timeout, msgwait, the I/O timeout (`sbd -I`) and pacemaker's "
     "fencing timeouts together. If the disk takes more than 3 s, `sbd message` still fails, "
     "because fence agents do not pass -I.",
     DiagnoseSlowDisk},
    {"remedy.fence-timeout", "fencing.fails", "failed fencing",
     "Fencing through the sbd disk takes at least msgwait. If the fencing timeout is not longer "
     "than msgwait, every attempt times out. Raise stonith-timeout, or the device's "
     "pcmk_reboot_timeout if it is set.",
     DiagnoseFenceTimeout},
    {"remedy.watchdog-timeout", "program.exit", "a node without pacemaker",
     "pacemaker shuts down if stonith-watchdog-timeout is below SBD_WATCHDOG_TIMEOUT, or is set "
     "although sbd does not run. Set the property to twice the value of SBD_WATCHDOG_TIMEOUT, or "
     "to 0 if you do not use sbd.",
     DiagnoseWatchdogTimeout},
    {"remedy.no-monitor", "resource.nowhere", "an undetected failure",
     "Without a recurring monitor, pacemaker never detects that a resource has failed. Add a "
     "monitor operation. A promotable resource needs one for each role, with different intervals.",
     DiagnoseNoMonitor},
};

}  // namespace

std::span<const RemedyRow> RemedyRows() { return kRemedyRows; }

std::vector<Changes> Diagnose(const UserFiles& files, const ClusterPlan& plan,
                              const ClusterTrace& trace, const std::set<std::string>& subjects) {
  RunEvidence run = {files, plan, trace, subjects};
  const ResourceStates states(trace);
  for (const ClusterEvent& event : trace.events)
    run.outside |= PacemakerStaysDown(event) ? Only(event.node) : 0;
  run.quorate = states.cluster().quorate();
  run.is_split = states.cluster().InSplitBrain() != 0;
  for (const PlannedResource& resource : plan.resources) {
    const bool has_run = states.all().contains(resource.id);
    const ResourceState& state = states.Of(resource.id);
    // A resource that never starts is diagnosed in the run without steps, and not in each row.
    const bool counts = has_run || plan.steps.empty() || states.all().empty();
    if (counts && state.ReachableOn(state.now()) == 0 && resource.is_enabled &&
        !resource.is_fence_device())
      run.down.push_back(&resource);
    if (std::ranges::any_of(state.instances, [](auto& one) { return one.second.has_crashed; }))
      run.crashed.push_back(resource.id);
  }
  std::vector<Changes> found;
  for (const RemedyRow& row : kRemedyRows) {
    Changes changes = {std::string(row.id), CibEdits(files.written_cib)};
    changes.cause = row.diagnose(run, changes);
    if (!changes.cause.empty()) found.push_back(std::move(changes));
  }
  return found;
}

}  // namespace cluster
}  // namespace cmapsim
