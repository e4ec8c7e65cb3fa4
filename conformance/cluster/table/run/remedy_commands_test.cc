// Runs the commands of remedies through the real pcs and crm, for generated CIBs. They run on a
// simulated node, because crm writes below /var.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "conformance/cluster/pacemaker/cib.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/run/cluster_run.h"
#include "conformance/cluster/table/remedies/cib_edits.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {
namespace {

class CibGenerator {
 public:
  explicit CibGenerator(uint64_t seed) : random_(seed) {}

  std::string Text() {
    std::string text =
        "<cib crm_feature_set='3.16.1' epoch='1' num_updates='0' admin_epoch='0' "
        "validate-with='pacemaker-3.";
    text += Flip() ? "2'>" : "9'>";
    text += "<configuration><crm_config><cluster_property_set id='";
    text += random_.Below(4) == 0 ? "own'>" : "cib-bootstrap-options'>";
    text += Pairs({{"stonith-enabled", "false"},
                   {"fencing-enabled", "false"},
                   {"stonith-watchdog-timeout", "10s"}});
    text +=
        "</cluster_property_set>" + Maybe(Set("cluster_property_set", {{"stonith-timeout", "9s"}}));
    text +=
        "</crm_config><nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes><resources>";
    const Parameters delays = {{"delay", "5"}, {"pcmk_delay_base", "1s"}, {"ip", "kept"}};
    text += "<template id='board' " + kDevice + ">" + Set("instance_attributes", delays) +
            "</template>";
    text += "<template id='service' " + kAgent + "/>";
    for (const std::string id : {"one", "two", "pdu"}) {
      text += "<primitive id='" + id + "' " + (Flip() ? "template='board'" : kDevice) + ">";
      for (uint64_t sets = (random_.Below(4) + 1) / 2; sets > 0; --sets)
        text += Set("instance_attributes", delays);
      text += "</primitive>";
    }
    text += "<group id='group'>" + Resource("vip") + "</group>";
    text +=
        "<clone id='clone'><meta_attributes id='m'><nvpair id='p' name='promotable' "
        "value='true'/></meta_attributes>" +
        Resource("db") + "</clone></resources><constraints>";
    text += "<rsc_location id='cli-ban-vip' rsc='vip' node='a' score='-INFINITY'/>";
    text += Maybe("<rsc_location id='cli-ban-db' rsc='clone' node='b' score='-INFINITY'/>");
    text += Maybe("<rsc_order id='order' first='clone' then='group'/>") + "</constraints>";
    text +=
        Maybe("<op_defaults>" + Set("meta_attributes", {{"timeout", "40s"}}) + "</op_defaults>");
    return text + "</configuration><status/></cib>";
  }

 private:
  static inline const std::string kDevice = "class='stonith' type='fence_apc_snmp'";
  static inline const std::string kAgent = "class='ocf' provider='pacemaker' type='Stateful'";

  bool Flip() { return random_.Below(2) == 0; }
  std::string Maybe(const std::string& text) { return Flip() ? text : ""; }
  std::string Pairs(const Parameters& pairs) {
    std::string text;
    for (const auto& [name, value] : pairs)
      text += Maybe(fmt::format("<nvpair id='i{}' name='{}' value='{}'/>", ++ids_, name, value));
    return text;
  }
  std::string Set(const std::string& kind, const Parameters& pairs) {
    const std::string inside = Pairs(pairs);
    return inside.empty() ? "" : fmt::format("<{0} id='i{1}'>{2}</{0}>", kind, ++ids_, inside);
  }
  std::string Resource(const std::string& id) {
    std::string inside = Maybe("<op id='" + id + "-s' name='start' interval='0s' timeout='50s'/>");
    inside += Maybe(Maybe("<op id='" + id + "-m' name='monitor' interval='7s' enabled='false'/>"));
    return fmt::format("<primitive id='{}' {}>{}</primitive>", id,
                       random_.Below(3) == 0 ? "template='service'" : kAgent,
                       inside.empty() ? "" : "<operations>" + inside + "</operations>");
  }

  Random random_;
  int ids_ = 0;
};

// One line for each element with a meaning, without what the tools choose themselves: most ids,
// empty sets, and the spelling of roles.
void AddNormalisedLines(XmlElement element, std::string path, std::multiset<std::string>& lines) {
  if (element.name != "primitive" && element.name != "template") element.Remove("id");
  if (const std::string role = element.Get("role"); !role.empty())
    element.Set("role", IsPromotedRole(role) ? "Promoted" : "Unpromoted");
  std::ranges::sort(element.attributes);
  path += "/" + element.name;
  for (const auto& [name, value] : element.attributes) path += fmt::format(" {}={}", name, value);
  if (!element.attributes.empty()) lines.insert(path);
  for (const XmlElement& child : element.children) AddNormalisedLines(child, path, lines);
}

std::string MeaningOf(const XmlElement& cib) {
  std::multiset<std::string> lines;
  AddNormalisedLines(*cib.Child("configuration"), "", lines);
  return fmt::format("{}", fmt::join(lines, "\n"));
}

// The meaning of the changed CIB, or else what a failing command has printed.
std::string AfterCommands(const std::string& cib, const std::vector<std::string>& commands) {
  ClusterPlan plan =
      ParseClusterPlan(
          "{cmapsim: 1, nodes: 1, talk: none, steps: [{run: sh /etc/edit, status: 0}]}", "", {})
          .value();
  plan.files.push_back({"/etc/cib.xml", cib});
  plan.files.push_back(
      {.path = "/usr/sbin/fence_apc_snmp",
       .content = "#!/bin/sh\nfence_cmapsim -o metadata | sed 's/name=\"host\"/name=\"ip\"/'\n",
       .mode = 0755});
  plan.files.push_back({"/etc/edit", fmt::format(R"(export CIB_file=/etc/cib.xml
    pcs() {{ command pcs -f $CIB_file "$@"; }}
    if (set -x; {}) >/etc/said 2>&1; then xmllint --format $CIB_file; else cat /etc/said; fi)",
                                                 fmt::join(commands, " && "))});
  const auto run = RunCluster(plan, FindBuilds({}).value());
  if (!run) return run.error();
  std::string text;
  for (const ClusterEvent& event : run->trace.events) {
    if (const auto* const output = event.If<ev::Output>()) text += output->line + "\n";
  }
  return ParseXml(text, "").map(&MeaningOf).value_or(text);
}

std::string DelayOf(const XmlElement& root, const std::string& device, const std::string& name) {
  const Cib cib = ParseCib(FormatXml(root), "").value();
  const std::string delay =
      ValueInSets(*cib.root.All("primitive", "id", device).at(0), "instance_attributes", name);
  return delay.empty() ? "0" : delay;
}

TEST(RemedyCommands, ChangeTheDevicesConcernedAndNoOther) {
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    const XmlElement before = ParseXml(CibGenerator(seed).Text(), "").value();
    CibEdits edits(before);
    edits.SetParameter("delay", {{"one", "10"}, {"two", seed % 2 == 0 ? "10" : ""}});
    EXPECT_EQ(DelayOf(edits.root(), "one", "delay"), "10") << seed;
    EXPECT_EQ(DelayOf(edits.root(), "two", "delay"), seed % 2 == 0 ? "10" : "0") << seed;
    EXPECT_EQ(DelayOf(edits.root(), "pdu", "delay"), DelayOf(before, "pdu", "delay")) << seed;
  }
}

// The commands take seconds, so each seed has a third of the edits.
TEST(RemedyCommands, MakeTheEditThatWasTried) {
  const uint64_t first = 100 * static_cast<uint64_t>(GTEST_FLAG_GET(random_seed));
  for (uint64_t seed = first; seed < first + 3; ++seed) {
    const std::string cib = CibGenerator(seed).Text();
    CibEdits edits(ParseXml(cib, "").value());
    if (seed % 3 == 0) {
      edits.SetParameter("pcmk_delay_base", {{"one", "a:10s"}, {"two", ""}});
      edits.SetParameter("delay", {{"one", ""}, {"two", ""}});
      edits.RemoveConstraint("cli-ban-vip");
    } else if (seed % 3 == 1) {
      edits.SetProperty("stonith-enabled", "true");
      edits.SetProperty("stonith-timeout", "90s");
      edits.SetProperty("stonith-watchdog-timeout", "30s");
    } else {
      edits.AddMonitor("vip", "", 10);
      edits.AddMonitor("db", "Promoted", 11);
      edits.AddLevels(
          {{"a",
            {"one", edits.AddDevice("pdu", "fence_apc_snmp",
                                    {{"ip", "ADDRESS"}, {"pcmk_host_map", "a:1;b:2"}})}}});
    }
    for (const auto& commands : std::set{edits.pcs(), edits.crm()}) {
      EXPECT_EQ(AfterCommands(cib, commands), MeaningOf(edits.root()))
          << fmt::format("seed {}:\n{}", seed, fmt::join(commands, "\n"));
    }
  }
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
