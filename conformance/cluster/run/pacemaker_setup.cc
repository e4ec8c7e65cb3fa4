#include "conformance/cluster/run/pacemaker_setup.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "conformance/cluster/pacemaker/cib.h"
#include "conformance/cluster/pacemaker/missing_parts.h"
#include "conformance/cluster/pacemaker/node_attributes.h"
#include "conformance/cluster/pacemaker/stand_ins.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/lists.h"
#include "sim/core/machine/memory_file.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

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

std::vector<Need> ProgramsNeededBy(const ClusterPlan& plan) {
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
        fmt::format("{} is set to use its real agent, but {} is missing; install the package {}, "
                    "or add the agent to `files`",
                    resource.id, path, kind == "stonith" ? "fence-agents" : "that provides it"));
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
      fmt::format("{}:{}: the CIB does not match the installed pacemaker's schema {}: {}; check it "
                  "with `crm_verify -x` on this machine",
                  file, place, schema, cause));
}

// The metadata of the daemons that read properties.
XmlElement KnownProperties() {
  XmlElement all;
  for (const char* const daemon : {"schedulerd", "controld", "based"}) {
    const auto path = FindInPath(std::string("pacemaker-") + daemon,
                                 ":/usr/lib/pacemaker:/usr/libexec/pacemaker");
    const std::string text = path ? OutputOf({*path, "metadata"}).value_or("") : "";
    auto parsed = ParseXml(text.substr(std::min(text.find("<resource-agent"), text.size())), {});
    if (!parsed) return {};
    all.children.push_back(std::move(*parsed));
  }
  return all;
}

// The values that the property accepts, for a message. Empty: it accepts `value`.
std::string ExpectedValues(const XmlElement& parameter, const std::string& value) {
  std::vector<std::string> values;
  for (const XmlElement* const option : parameter.All("option"))
    values.push_back(option->Get("value"));
  const XmlElement* const content = parameter.Child("content");
  const bool is_truth = content != nullptr && content->Get("type") == "boolean";
  const std::string lower = LowerCase(value);
  if (is_truth) {
    return IsTrueInCib(value) || IsListed(lower, std::array{"false", "no", "off", "n", "0"})
               ? ""
               : "true or false";
  }
  const bool is_number =
      content != nullptr && IsListed(content->Get("type"), std::array{"time", "integer"});
  if (is_number && lower.find_first_of("0123456789") == lower.npos && !lower.ends_with("infinity"))
    return "a number or a duration";
  // Each version of pacemaker accepts this policy, though the newer ones do not list it.
  const bool is_old_policy = parameter.Get("name") == "no-quorum-policy" && lower == "suicide";
  const bool is_known = values.empty() || IsListed(lower, values) || is_old_policy;
  return is_known ? "" : fmt::format("one of {}", fmt::join(values, ", "));
}

// By resource: its actions, with their nodes and timeouts.
using Actions = std::map<std::string, std::set<std::string>>;

// The actions that crm_simulate proposes on fresh nodes. Nothing: it refuses the CIB.
std::optional<Actions> FirstTransition(XmlElement root, const ClusterPlan& plan,
                                       const XmlElement& status) {
  XmlElement fresh = {"status"};
  if (const XmlElement* const tickets = status.Child("tickets")) fresh.children.push_back(*tickets);
  for (const PlannedNode& node : plan.nodes) {
    if (!node.member) continue;
    XmlElement state = {"node_state",
                        {{"id", NodeInCib(root, node.name).Get("id")},
                         {"uname", node.name},
                         {"in_ccm", "true"},
                         {"crmd", "online"},
                         {"join", "member"},
                         {"expected", "member"}}};
    for (const XmlElement* const old : status.All("node_state", "uname", node.name)) {
      if (const XmlElement* const attributes = old->Child("transient_attributes"))
        state.children.push_back(*attributes);
    }
    fresh.children.push_back(std::move(state));
  }
  root.NeededChild("status") = std::move(fresh);
  root.attributes = {{"validate-with", "none"},
                     {"have-quorum", "1"},
                     {"admin_epoch", "0"},
                     {"epoch", "1"},
                     {"num_updates", "0"}};
  const MemoryFile input("cmapsim-cib");
  const MemoryFile copy("cmapsim-copy");
  const MemoryFile graph("cmapsim-graph");
  if (!input.Fill(FormatXml(root))) return std::nullopt;
  // Without --save-output, the tool would put a copy among the machine's shadow CIBs.
  const auto child = Spawn(
      {.words = {FindInPath("crm_simulate", ":/usr/sbin:/sbin").value_or("crm_simulate"), "--quiet",
                 "--run", "--xml-pipe", "--save-output=/dev/fd/2", "--save-graph=/dev/fd/1"},
       .descriptors = {
           {input.fd(), STDIN_FILENO}, {graph.fd(), STDOUT_FILENO}, {copy.fd(), STDERR_FILENO}}});
  if (!child || AwaitEnd(*child) != 0) return std::nullopt;
  const auto transition = ParseXml(graph.Read(), {});
  if (!transition) return std::nullopt;
  Actions actions;
  for (const XmlElement* const operation : transition->All("rsc_op")) {
    const XmlElement* const primitive = operation->Child("primitive");
    const XmlElement* const attributes = operation->Child("attributes");
    if (primitive == nullptr || attributes == nullptr) continue;
    actions[primitive->Get("id")].insert(
        fmt::format("{} on {} within {} ms", operation->Get("operation"), operation->Get("on_node"),
                    attributes->Get("CRM_meta_timeout")));
  }
  return actions;
}

// Notes on each property, and each of its values, that this pacemaker ignores.
std::vector<std::string> NotesOnProperties(const Cib& cib) {
  std::vector<const XmlElement*> pairs;
  for (const XmlElement* const set : cib.root.All("cluster_property_set")) {
    for (const XmlElement* const pair : set->All("nvpair")) {
      const std::string name = pair->Get("name");
      if (name != "last-lrm-refresh") pairs.push_back(pair);
    }
  }
  const XmlElement known = pairs.empty() ? XmlElement() : KnownProperties();
  std::vector<std::string> notes;
  for (const XmlElement* const pair : known.children.empty() ? decltype(pairs)() : pairs) {
    const std::string name = pair->Get("name");
    auto parameters = known.All("parameter", "name", name);
    if (parameters.empty()) parameters = known.All("parameter", "name", NewerNameOf(name));
    const std::string place =
        fmt::format("{}:{}: the installed pacemaker ignores ", cib.file, pair->line);
    if (parameters.empty()) {
      // Make no note on a name with underscores, because agents store their own values under such
      // names, unless it is a misspelling of a known property.
      std::string dashed = name;
      std::ranges::replace(dashed, '_', '-');
      if (dashed == name || !known.All("parameter", "name", dashed).empty())
        notes.push_back(place + "the property " + Quoted(name));
    } else if (const std::string values = ExpectedValues(*parameters[0], pair->Get("value"));
               !values.empty()) {
      notes.push_back(fmt::format("{}the value {} of {}; expected {}", place,
                                  Quoted(pair->Get("value")), name, values));
    }
  }
  return notes;
}

// Notes on the resources that crm_simulate treats differently in `rewritten`, the CIB with
// cmapsim's agents, than in `cib`, if all nodes are online and have run nothing yet.
std::vector<std::string> NotesOnRewriting(const ClusterPlan& plan, const Cib& cib,
                                          const std::string& rewritten) {
  Cib original = {.root = cib.as_written, .status = cib.status};
  AddNodeAttributes(plan, original);
  AddNewerNames(original.root);
  auto before = FirstTransition(original.root, plan, cib.status);
  auto after = FirstTransition(ParseXml(rewritten, {}).value_or(XmlElement()), plan, cib.status);
  if (!before || !after)
    return {
        "crm_simulate failed, so cmapsim cannot check that pacemaker treats the stand-in agents "
        "like the real ones"};
  constexpr size_t kMostNotes = 5;
  std::vector<std::string> notes;
  for (const PlannedResource& resource : plan.resources) {
    const auto only_in = [&](Actions& one, Actions& other) {
      std::vector<std::string> lines;
      std::ranges::set_difference(one[resource.id], other[resource.id], std::back_inserter(lines));
      return lines.empty() ? "nothing" : Few(lines, 2);
    };
    if ((*before)[resource.id] == (*after)[resource.id] || notes.size() == kMostNotes) continue;
    notes.push_back(
        fmt::format("the results for {} may be wrong: with the stand-in agents, pacemaker "
                    "schedules {}, but with the real agents it schedules {}",
                    resource.id, only_in(*after, *before), only_in(*before, *after)));
  }
  return notes;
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
  for (const Need& need : ProgramsNeededBy(plan)) {
    if (const auto path = FindInPath(need.program, kSystemPath)) paths.push_back(*path);
  }
  return paths;
}

ErrorOr<void> CheckPackages(const ClusterPlan& plan) {
  for (const Need& need : ProgramsNeededBy(plan)) {
    if (FindInPath(need.program, kSystemPath)) continue;
    return Error(fmt::format("{} needs {}, which was not found; install the package {}", need.field,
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
        "cmapsim does not start sbd, because a command in `programs` seems to do that; to make "
        "cmapsim start sbd, set `sbd: true`");
  if (const std::string own = cib->root.Get("validate-with");
      own.starts_with("pacemaker-") && own != schema) {
    notes.push_back(fmt::format(
        "the installed pacemaker does not have the schema {}, so it reads the CIB as {}", own,
        schema));
  }
  return notes;
}

}  // namespace cluster
}  // namespace cmapsim
