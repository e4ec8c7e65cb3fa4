// The commands that cmapsim itself runs on the nodes: for a plan's `cib` and `sbd`, for `tools`,
// and for a quorum device. Their variables come from conformance/cluster/run/pacemaker_setup.h.
#pragma once

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/cluster/plan/cluster_plan.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace plan {

// One of those commands. It is the index into kServices.
enum class Service : uint8_t {
  // Each runs to its end before any node starts.
  kCertificates,
  kSbdDisks,
  // Daemons, in the order of their start.
  kQnetd,
  kQdevice,
  kSbd,
  kPacemaker,
  // In the end: what pacemaker would do with quorum, and with fencing that works; and why not.
  kSimulation,
  // On each new DC: grants those tickets of the user's CIB that have no state yet.
  kTickets,
  // Once, before time 0: sets the fail counts of the user's CIB, as if each failure had just come.
  kFailCounts,
  // In the end, for `tools`.
  kCfgtool,
  kQuorumtool,
};

[[nodiscard]] constexpr bool IsStatusTool(Service service) {
  return service == Service::kCfgtool || service == Service::kQuorumtool;
}

// The shell command that runs a Service.
struct ServiceCommand {
  std::string_view program;  // as messages name it
  std::string_view command;
};

// The exit status after which systemd does not start pacemaker again.
inline constexpr int kPacemakerStaysDown = 100;
// The exit status of a pacemaker that has told sbd to reset the node: CRM_EX_PANIC.
inline constexpr int kPacemakerPanics = 101;

// How long an operation of a stand-in takes, and a fence device until the power is off.
inline constexpr Nanos kStandInTime = 100 * kMillisecond;
inline constexpr Nanos kPowerSwitchTime = kSecond;

// systemd's default for the start and for the stop of a unit.
inline constexpr Nanos kUsualUnitTimeout = 90 * kSecond;
// The key in ClusterPlan::sbd that stands for a drop-in of sbd.service, in seconds.
inline constexpr char kSbdStartTimeout[] = "TimeoutStartSec";
// Those for the timeouts in the header of sbd's disks, as `sbd dump` names them.
inline constexpr char kSbdMsgwait[] = "msgwait";
inline constexpr char kSbdDiskWatchdog[] = "watchdog";  // if it is not SBD_WATCHDOG_TIMEOUT

inline constexpr char kTicketsVariable[] = "CMAPSIM_TICKETS";
inline constexpr char kFailCountsVariable[] = "CMAPSIM_FAIL_COUNTS";  // a path
inline constexpr char kFirstCib[] = "/var/lib/pacemaker/first-cib.xml";
inline constexpr char kSbdHasStarted[] = "/run/sbd.started";
inline constexpr char kCertificateDirectory[] = "/var/lib/cmapsim-certificates";

// The daemons start as by the units of their Debian packages.
inline constexpr auto kServices = std::to_array<ServiceCommand>({
    {"certutil", R"(set -e; cd /var/lib/cmapsim-certificates
      certutil -N -d . --empty-password
      make() { certutil -S -x -d . -k ec -q nistp256 -t CTP,, -v 1200 -z /etc/corosync/authkey \
        -m "$1" -n "$2" -s "CN=$3" >/dev/null 2>&1; }
      make 1 'QNetd Cert' 'Qnetd Server'; make 2 'Cluster Cert' "$CMAPSIM_CLUSTER_NAME")"},
    {"sbd", R"(sbd -1 "${CMAPSIM_WATCHDOG:-$SBD_WATCHDOG_TIMEOUT}" \
      -4 "$CMAPSIM_MSGWAIT" create >/dev/null)"},
    {"corosync-qnetd",
     R"(mkdir -p /run/corosync-qnetd; exec corosync-qnetd -f -p "$CMAPSIM_QNETD_PORT" \
      -s "$CMAPSIM_QNETD_TLS" -S nss_db_dir=/var/lib/cmapsim-certificates >/dev/null 2>&1)"},
    {"corosync-qdevice", R"(mkdir -p /run/corosync-qdevice
      exec corosync-qdevice -f -S net_nss_db_dir=/var/lib/cmapsim-certificates >/dev/null 2>&1)"},
    {"sbd", "sbd $SBD_OPTS -p /run/sbd.pid watch && : >/run/sbd.started"},
    {"pacemakerd", R"(cd /var/lib/pacemaker
      test -e cib/cib.xml || install -o hacluster -g haclient -m 600 first-cib.xml cib/cib.xml
      exec pacemakerd >/dev/null 2>&1)"},
    // pacemaker 2.1 ignores --quorum if that is the only change. With its operations, crm_mon
    // leaves out the fail count of a resource that has never run on the node.
    {"crm_simulate", R"(exec 2>/dev/null
      crm_simulate --live-check --run --quorum=true --ticket-revoke=cmapsim --output-as=xml || exit
      crm_mon --output-as=xml --include=bans,tickets --exclude=fencing,operations
      cibadmin -Q -o configuration; :)"},
    {"crm_ticket", R"(exec >/dev/null 2>&1
      for id in $CMAPSIM_TICKETS; do
        cibadmin -Q --xpath "//ticket_state[@id='$id']" || crm_ticket --ticket "$id" --grant --force
      done; :)"},
    {"attrd_updater", R"sh(set -e
      while read -r node count name; do
        attrd_updater --node="$node" --name="last-failure-$name" --update="$(date +%s)"
        attrd_updater --node="$node" --name="fail-count-$name" --update="$count"
      done <"$CMAPSIM_FAIL_COUNTS")sh"},
    {"corosync-cfgtool", "exec corosync-cfgtool -s"},
    {"corosync-quorumtool", "exec corosync-quorumtool -s"},
});

[[nodiscard]] constexpr const ServiceCommand& CommandOf(Service service) {
  return kServices.at(static_cast<size_t>(service));
}

// Whether pacemaker and its agents read the text as true.
[[nodiscard]] inline bool IsTrueInCib(std::string_view text) {
  constexpr std::string_view kWords[] = {"true", "yes", "on", "y", "1"};
  return std::ranges::count(kWords, LowerCase(text)) != 0;
}

// The name of cmapsim's OCF agent that replaces a real one: "nginx" for "systemd:nginx".
[[nodiscard]] inline std::string StandInName(std::string_view agent) {
  std::string name(agent.substr(agent.rfind(':') + 1));
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '-'; }, '_');
  return name;
}

// Whether the plan runs this service's daemon on the node. False for a service that is no daemon.
[[nodiscard]] inline bool HasService(const ClusterPlan& plan, int node, Service service) {
  if (service == Service::kQnetd) return node == plan.qnetd;
  return Has(plan.members(), node) && ((service == Service::kQdevice && plan.qnetd >= 0) ||
                                       (service == Service::kSbd && !plan.sbd.empty()) ||
                                       (service == Service::kPacemaker && !plan.cib.empty()));
}

}  // namespace plan
}  // namespace cmapsim
