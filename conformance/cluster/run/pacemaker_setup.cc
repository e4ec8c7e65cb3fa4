#include "conformance/cluster/run/pacemaker_setup.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "conformance/cluster/pacemaker/missing_parts.h"
#include "conformance/cluster/pacemaker/node_attributes.h"
#include "conformance/cluster/pacemaker/stand_ins.h"
#include "conformance/cluster/run/cib_checks.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/lists.h"
#include "sim/core/machine/memory_file.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kSchemas = "/usr/share/pacemaker/";
constexpr std::string_view kSystemPath = ":/usr/sbin:/sbin";

// The CIB's own schema, or else the newest that this pacemaker has.
std::string SchemaFor(const Cib& cib) {
  std::string own = cib.root.Get("validate-with");
  if (own.starts_with("pacemaker-") && IsFile(fmt::format("{}{}.rng", kSchemas, own))) return own;
  std::pair newest(0, 0);
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(kSchemas, error)) {
    const std::string file = entry.path().filename();
    std::string_view words = file;
    if (TakeTo(words, "-") != "pacemaker") continue;
    const int major = ParseNumber<int>(TakeTo(words, ".")).value_or(0);
    newest = std::max(newest, {major, ParseNumber<int>(TakeTo(words, ".")).value_or(0)});
  }
  return fmt::format("pacemaker-{}.{}", newest.first, newest.second);
}

struct Need {
  bool is_needed;
  const char* program;
  const char* package;
  const char* field;
};

std::vector<Need> NeedsOf(const ClusterPlan& plan) {
  std::vector<Need> needs = {
      {!plan.cib.empty(), "pacemakerd", "pacemaker", "a CIB"},
      {!plan.cib.empty(), "crm_simulate", "pacemaker-cli-utils", "a CIB"},
      {!plan.sbd.empty(), "sbd", "sbd", "this cluster"},
      {plan.qnetd >= 0, "corosync-qdevice", "corosync-qdevice", "the quorum device"},
      {plan.qnetd >= 0, "corosync-qnetd", "corosync-qnetd", "the quorum device"}};
  std::erase_if(needs, [](const Need& need) { return !need.is_needed; });
  return needs;
}

ErrorOr<void> CheckRealAgents(const ClusterPlan& plan) {
  for (const PlannedResource& resource : plan.resources) {
    std::string_view agent = resource.agent;
    const std::string_view kind = TakeTo(agent, ":");
    std::string path(agent);
    if (!resource.is_real || (kind == "stonith" && !agent.starts_with("fence_"))) continue;
    std::ranges::replace(path, ':', '/');
    if (!path.starts_with('/'))
      path.insert(0, kind == "ocf"   ? "/usr/lib/ocf/resource.d/"
                     : kind == "lsb" ? "/etc/init.d/"
                                     : "/usr/sbin/");
    if (IsFile(path) || std::ranges::count(plan.files, path, &PlannedFile::path) != 0) continue;
    return Error(
        fmt::format("{} keeps its agent, but {} is missing; install the package {}, or give "
                    "the agent in `files`",
                    resource.id, path, kind == "stonith" ? "fence-agents" : "that has it"));
  }
  return {};
}

// Without xmllint, pacemaker itself reports an invalid CIB later, but names no line.
ErrorOr<void> CheckSchema(const std::string& text, const std::string& schema,
                          const std::string& file) {
  const MemoryFile input("cmapsim-cib");
  const MemoryFile errors("cmapsim-errors");
  if (!input.Fill(text)) return SystemError("writing the CIB");
  const auto child = Spawn(
      {.words = {"xmllint", "--noout", "--relaxng", fmt::format("{}{}.rng", kSchemas, schema), "-"},
       .descriptors = {
           {input.fd(), STDIN_FILENO}, {kDevNull, STDOUT_FILENO}, {errors.fd(), STDERR_FILENO}}});
  constexpr int kInvalid = 3;
  if (!child || ShellStatus(AwaitEnd(*child)) != kInvalid) return {};
  // xmllint prints "-:12: element op: Relax-NG validity error : Invalid attribute x for element
  // op". The message with the highest line number is the nearest to the cause.
  int place = 0;
  std::string cause;
  const std::string said = errors.Read();
  for (std::string_view lines = said; !lines.empty();) {
    std::string_view line = TakeTo(lines, "\n");
    if (TakeTo(line, ":") != "-") continue;
    const int number = ParseNumber<int>(TakeTo(line, ":")).value_or(0);
    if (number > place) cause = line.substr(line.rfind(" : ") + 3);
    place = std::max(place, number);
  }
  return Error(
      fmt::format("{}:{}: does not fit the schema {} of this pacemaker: {}; expected a CIB "
                  "that `crm_verify -x` accepts here",
                  file, place, schema, cause));
}

}  // namespace

ErrorOr<PacemakerSetup> SetUpPacemaker(const ClusterPlan& plan,
                                       const std::vector<Setting>& settings,
                                       const std::vector<ListedNode>& nodes) {
  PacemakerSetup setup;
  std::string sbd_file;
  for (const auto& [name, value] : plan.sbd) {
    if (name == kSbdStartTimeout) continue;
    setup.variables.push_back((name == kSbdMsgwait        ? "CMAPSIM_MSGWAIT"
                               : name == kSbdDiskWatchdog ? "CMAPSIM_WATCHDOG"
                                                          : name) +
                              "=" + value);
    if (name.starts_with("SBD_")) sbd_file += fmt::format("{}=\"{}\"\n", name, value);
  }
  if (!sbd_file.empty()) setup.files.push_back({"/etc/default/sbd", sbd_file});
  if (plan.qnetd >= 0) {
    const auto last = [&](std::string_view key, std::string value) {
      for (const Setting& setting : settings) value = setting.key == key ? setting.value : value;
      return value;
    };
    const std::string tls = last("quorum.device.net.tls", "on");
    setup.needs_certificates = tls != "off" && tls != "no" && tls != "0";
    setup.variables.insert(
        setup.variables.end(),
        {"CMAPSIM_CLUSTER_NAME=" + last("totem.cluster_name", "cmapsim"),
         "CMAPSIM_QNETD_PORT=" + last("quorum.device.net.port", "5403"),
         setup.needs_certificates ? "CMAPSIM_QNETD_TLS=on" : "CMAPSIM_QNETD_TLS=off"});
    setup.shared.emplace_back(kCertificateDirectory);
  }
  if (plan.cib.empty()) return setup;
  const auto cib = ReadCib(plan.cib);
  if (!cib) return Error(cib.error());
  std::map<std::string, uint32_t> ids;
  for (const ListedNode& node : nodes) {
    if (node.id != 0) ids[node.name] = node.id;
  }
  SimulatedCib simulated = WithStandIns(*cib, plan, SchemaFor(*cib), ids);
  setup.files.push_back({kFirstCib, std::move(simulated.text)});
  std::string tickets;
  for (const XmlElement* const ticket : cib->status.All("ticket_state")) {
    const std::string id = ticket->Get("id");
    const bool is_plain = id.find_first_of(" \t\n'*?[") == id.npos;
    if (is_plain && IsTrueInCib(ticket->Get("granted")) && !IsTrueInCib(ticket->Get("standby")))
      AddListed(tickets, id, " ");
  }
  if (!tickets.empty()) setup.variables.push_back(kTicketsVariable + ("=" + tickets));
  PlannedFile counts = {"/var/lib/pacemaker/first-fail-counts"};
  for (const auto& [node, name, count] : FailCountsIn(plan, *cib))
    counts.content += fmt::format("{} {} {}\n", node, count, name);
  if (!counts.content.empty()) {
    setup.variables.push_back(kFailCountsVariable + ("=" + counts.path));
    setup.files.push_back(counts);
  }
  setup.secrets = std::move(simulated.secrets);
  return setup;
}

std::vector<std::string> PacemakerPrograms(const ClusterPlan& plan) {
  std::vector<std::string> paths;
  for (const Need& need : NeedsOf(plan)) {
    if (const auto path = FindInPath(need.program, kSystemPath)) paths.push_back(*path);
  }
  return paths;
}

ErrorOr<void> CheckPackages(const ClusterPlan& plan) {
  for (const Need& need : NeedsOf(plan)) {
    if (FindInPath(need.program, kSystemPath)) continue;
    return Error(fmt::format("{} needs {}, which is not found; install the package {}", need.field,
                             need.program, need.package));
  }
  return {};
}

ErrorOr<std::vector<std::string>> CheckPacemaker(const ClusterPlan& plan) {
  if (auto checked = CheckPackages(plan).and_then([&] { return CheckRealAgents(plan); }); !checked)
    return Error(checked.error());
  if (plan.cib.empty()) return std::vector<std::string>();
  const auto cib = ReadCib(plan.cib);
  if (!cib) return Error(cib.error());
  const std::string schema = SchemaFor(*cib);
  const std::string rewritten = WithStandIns(*cib, plan, schema, {}).text;
  if (auto fits = CheckSchema(rewritten, schema, cib->file); !fits) return Error(fits.error());
  std::vector<std::string> notes = NotesOnStandIns(*cib, plan);
  for (const auto& more : {MissingPartsOf(plan, *cib).notes, NotesOnAttributes(plan, *cib),
                           NotesOnProperties(*cib), NotesOnRewriting(plan, *cib, rewritten)})
    notes.insert(notes.end(), more.begin(), more.end());
  if (cib->needs_sbd && plan.sbd.empty() && !plan.refuses_sbd)
    notes.emplace_back(
        "`programs` seem to start sbd, so cmapsim does not; if they do not, expected `sbd: true`");
  if (const std::string own = cib->root.Get("validate-with");
      own.starts_with("pacemaker-") && own != schema) {
    notes.push_back(
        fmt::format("this pacemaker lacks the schema {}, and reads the CIB as {}", own, schema));
  }
  return notes;
}

}  // namespace cluster
}  // namespace cmapsim
