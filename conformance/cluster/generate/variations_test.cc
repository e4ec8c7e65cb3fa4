// Plans as text, and those that searches make.
#include "conformance/cluster/generate/variations.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>

#include "conformance/cluster/pacemaker/cib_for_test.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/plan/units.h"
#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {
namespace {

ClusterPlan Parsed(const std::string& text) {
  const auto plan = ParseClusterPlan(text, "a.yaml", {});
  EXPECT_TRUE(plan) << plan.error() << "\n" << text;
  return plan.value_or(ClusterPlan());
}

TEST(VariedPlan, MovesAllStepsAlikeAndCanBeSaved) {
  const ClusterPlan plan = Parsed(
      "cmapsim: 1\nnodes: [a, b, {name: c, later: true}]\n"
      "steps: [{cut: a}, {wait: 1s, heal: all}, {after: 5s, kill: b}]\n");
  EXPECT_EQ(VariedPlan(plan, {}, 0), plan);
  std::set<Nanos> moments;
  std::set<NodeSet> firsts;
  for (int64_t run = 1; run <= 8; ++run) {
    const ClusterPlan varied = VariedPlan(plan, {}, run);
    EXPECT_EQ(Parsed(FormatClusterPlan(varied)), varied);
    EXPECT_EQ(varied.steps[1], plan.steps[1]);
    EXPECT_EQ(varied.steps[2].after - varied.steps[0].after, 5 * kSecond);
    moments.insert(varied.steps[0].after);
    firsts.insert(varied.first);
  }
  EXPECT_EQ(moments.size(), 8U);
  EXPECT_EQ(firsts, (std::set<NodeSet>{Only(0), Only(1)}));
}

TEST(VariedPlan, WaitsForTheMonitorsOfServicesOnly) {
  const auto latest = [](const std::string& agent) {
    ClusterPlan plan = Parsed("cmapsim: 1\nnodes: 2\nsteps: [{cut: node1}]\n");
    plan.resources.push_back({.id = "r", .agent = agent, .monitor = 50 * kSecond});
    Nanos most = 0;
    for (int64_t run = 1; run <= 20; ++run)
      most = std::max(most, VariedPlan(plan, {}, run).steps[0].after);
    return most;
  };
  EXPECT_GT(latest("ocf:heartbeat:IPaddr2"), 30 * kSecond);
  EXPECT_LT(latest("stonith:fence_ipmilan"), 10 * kSecond);
}

TEST(ClusterPlans, ReadBackAsTheyAreWritten) {
  const ClusterPlan odd = Parsed(R"(
cmapsim: 1
nodes: [Alpha, {name: "null", later: true, listed: false, build: other, programs: "a: 'b', #c"}, b]
hosts: [{name: h, programs: [x, "y\n\"z\"\\ \t ä"]}]
corosync: "  totem {\n\ttoken: 9\n}"
ordered: true
loss: 0.25%
keys: [{key: "a:b", value: "uint8:7"}]
oracles: "true"
once: /run/a
allow: group.gap/*
steps:
  - {after: 1s, when: cpg, at: Alpha, nth: 2, wait: 1us, rate: 2Mbit, on: Alpha, from: h}
  - {cut: [[Alpha], ["null"], h]}
  - {clock: all, by: -1h}
  - {add: "null"}
  - {call: ["cpg_join g -> CS_OK", sleep 1s], on: b}
  - {rejoin: b, by: cpg_leave}
  - {leave: "g:1", process: 8, by: cpg_finalize}
  - {reload: {totem.token: ~}}
  - {run: "~", prints: "null", status: 3}
until: 9s)");
  EXPECT_EQ(odd.loss, 2500);
  EXPECT_EQ(Parsed(FormatClusterPlan(odd)), odd);
  for (const EmbeddedText& text : kCheckedClusters) {
    ClusterPlan plan = Parsed(std::string(text.text));
    std::ranges::sort(plan.files, {}, &PlannedFile::path);  // the formatter's order
    EXPECT_EQ(Parsed(FormatClusterPlan(plan)), plan) << text.name;
  }
}

// A value of the field as the formatter writes it, and not its default.
std::string AnyValue(const NamedField& field, Random& random) {
  static const std::map<std::string, std::vector<std::string>> kValues = {
      {"NODES", {"a", "c", "[a, b]"}},
      {"DURATION", {"1ns", "1500ms", "7h"}},
      {"N", {"2", "7"}},
      {"BYTES", {"68", "65535"}},
      {"PERCENT", {"0.0001%", "12.5%", "100%"}},
      {"RATE", {"1kbit", "2000kbit"}},
      {"SECTIONS", {R"("totem {\ntoken: 9\n}\n")"}},
      {"COMMAND", {"date", R"("a: {b}, \"c\"\n#")"}},
      {"TEXT", {R"("null")", "7"}},
      {"CALLS", {R"("cpg_join g -> CS_OK\nsleep 1s")"}},
      {"NAME", {"vip"}},
      {"true or false", {"true"}},
      {"OPERATION", {"stop", "migrate_to"}}};
  const std::string form =
      units::VisitField(field.field, [](auto unit, auto) { return unit.form; });
  if (!kValues.contains(form)) return form.substr(form.rfind(' ') + 1);  // the last of its words
  return kValues.at(form)[random.Below(kValues.at(form).size())];
}

TEST(ClusterPlans, KeepEachFieldOfEachKindOfStep) {
  const std::string head = "cmapsim: 1\nnodes: [a, b, c]\nrings: 8\ntalk: much\ncib: " +
                           FileWith("steps.xml", CibWith(Primitive("vip"))) +
                           "\nprograms: [t, u, v, w, x, y, z]\nsteps:\n  - ";
  Random random(1);
  for (size_t i = 0; i < 30 * StepRows().size(); ++i) {
    const StepRow& row = StepRows()[i % StepRows().size()];
    std::vector<NamedField> fields(std::begin(kMomentFields), std::end(kMomentFields));
    fields.insert(fields.end(), row.fields.begin(), row.fields.end());
    std::set<ClusterField> given;
    std::string step;
    for (const NamedField& one : fields) {
      const bool lacks_other =
          one.field == ClusterField::others
              ? !given.contains(ClusterField::nodes)
              : (one.name == "at" || one.name == "nth") && !given.contains(ClusterField::when);
      if (lacks_other || one.field == ClusterField::rounds ||
          (!one.is_needed && random.Below(2) == 0) || !given.insert(one.field).second)
        continue;
      step += (step.empty() ? "{" : ", ") + std::string(one.name) + ": " + AnyValue(one, random);
    }
    step += "}\n";
    const ClusterPlan plan = Parsed(head + step);
    const std::string text = FormatClusterPlan(plan);
    ASSERT_EQ(Parsed(text), plan) << step;
    ASSERT_EQ(DecodeScenario(EncodeScenario({plan, {}, {}, {}})).plan.steps, plan.steps) << step;
    // The text may differ for a command without nodes, which gets the first node by default.
    ASSERT_TRUE(text.ends_with(step) ||
                (plan.steps.at(0).has(StepRow::kIsCommand) && !given.contains(ClusterField::nodes)))
        << step << text;
  }
}

TEST(ClusterPlans, WriteOutTheRoundsSinceTheLastMeasure) {
  const std::string head = "cmapsim: 1\nnodes: [a, b]\nsteps: [{after: 1s, say: 1}, {measure: a}, ";
  EXPECT_EQ(Parsed(head + "{cut: a}, {measure: b, rounds: 2}]"),
            Parsed(head + "{cut: a}, {measure: b}, {cut: a}, {measure: b}]"));
  const auto refusal = [&](const std::string& steps) {
    const auto plan = ParseClusterPlan(head + steps, "p", {});
    return plan ? "" : plan.error();
  };
  EXPECT_TRUE(refusal("{after: 2s, cut: a}, {measure: b, rounds: 2}]").ends_with("use `wait`"));
  EXPECT_TRUE(refusal("{cut: a}, {measure: b, rounds: 1000}]").ends_with("the limit is 2000"));
}

TEST(ClusterPlans, HaveAtMost64Nodes) {
  const ClusterPlan plan = Parsed("cmapsim: 1\nnodes: 64\nsteps: [{cut: [node33, node64]}]");
  EXPECT_EQ(plan.all(), ~NodeSet{0});
  EXPECT_EQ(plan.steps.at(0).nodes, Only(32) | Only(63));
  EXPECT_EQ(Parsed(FormatClusterPlan(plan)), plan);
  for (const std::string more : {"nodes: 65", "nodes: 64\nhosts: [h]"}) {
    const auto refused = ParseClusterPlan("cmapsim: 1\n" + more, "a.yaml", {});
    ASSERT_FALSE(refused) << more;
    EXPECT_NE(refused.error().find("64"), std::string::npos) << refused.error();
  }
}

TEST(ClusterPlans, MistakesHaveTheirPlaceAndTheRightForm) {
  const std::pair<std::string, std::string> mistakes[] = {
      {"steps: [{kill: gama}]", R"(3:16: unknown node "gama"; did you mean "gamma"?)"},
      {"steps: [{after: 5s, heal: all}, {after: 3s, heal: all}]",
       "3:41: this time is earlier than that of the previous step"},
      {"steps: [{wait: 5s, heal: all}]\nuntil: 3s",
       "4:8: this time is earlier than that of the previous step"},
      {"steps: [{kill: beta, for: 1s}]", "3:22: `kill` has no field `for`; expected `kill: NODES`"},
      {"steps: [{freez: beta, for: 1s}]", R"(did you mean "freeze"?)"},
      {"steps: [{freeze: beta, fro: 1s}]", R"(did you mean "for"?)"},
      {"steps: [{wehn: gather, cut: beta}]", R"(did you mean "when"?)"},
      {"steps: [{run: x, print: y}]", R"(did you mean "prints"?)"},
      {"steps: [{kill: beta, wat: 1s}]", R"(did you mean "wait"?)"},
      {"steps: [{kill: beta, wail: 1s}]", R"(did you mean "wait"?)"},
      {"steps: [{kill: beta, fo: 1s}]", "3:22: `kill` has no field `fo`; expected `kill: NODES`"},
      {"steps: [{freeze: beta}]", "3:9: `freeze` needs the field `for`; expected `freeze: NODES`"},
      {"steps:\n- heal:", "4:3: `heal` needs a value after `heal:`; expected `heal: NODES`"},
      {"allow:\n- quorum.split\n- quorum.spilt", "5:3: "},
      {"steps: [{at: 5s, kill: beta}]",
       "3:10: `at` can only be used with `when`; to give a time, use `after`"},
      {"steps: [{kill: beta, stop: beta}]", "3:9: this step has several actions (kill, stop)"},
      {"steps: [{cut: [beta, gamma]}]", "3:15: this cut puts all nodes in the same partition"},
      {"steps: [{when: recover, cut: beta}]", R"(did you mean "recovery"?)"},
      {"steps: [{call: [cpg_finalize, cpg_jion g]}]", R"(3:31: unknown function "cpg_jion"; did)"},
      {"steps: [{call: cpg_join}]", "expected cpg_join GROUP"},
      {"steps: [{call: votequorum_getinfo beta}]",
       R"("beta" is not a valid NODEID; expected a number)"},
      {"steps: [{call: cpg_finalize ->}]", "missing result after ->"},
      {"steps: [{join: cmapsim}]", "reserved for the `talk` traffic"},
      {"steps:\n- reload:\n    totem.token:",
       R"(a value for "token", or `null` to remove the setting)"},
      {"corosync:\n  totem.token:", R"(a value for "token")"},
      {"loss: 0.5", "a percentage from 0% to 100%"},
      {"corosync: 'totem { token: 1 }'", "each on a separate line"},
      {"allow: quorum.spilt", R"(did you mean "quorum.split"?)"},
      {"allow: quorum.split/unfencd", "3:8: unknown id"},
      {"once: /tmp/a", "is not below /run"},
      {"hosts: [h]\nsteps: [{stop: h}]", R"(4:16: "h" is a host without corosync)"},
      {"corosync: |\n  # x\n  token: 9", "5:1: the setting \"token\" is not in a section"},
      {"corosync: {two_node: 1}", "write something like `quorum.two_node: 1`"},
      {"keys: [{key: größe, value: 'uint8:1'}]", "3:14: corosync does not accept the key"},
      {"keys: [{key: ab, value: 'uint8:1'}]", "3:14: corosync does not accept the key"},
      {"files: {app.conf: x}", R"(3:9: "app.conf" is not a valid path on a node)"},
      {"files: {/proc/version: x}", R"(3:9: "/proc/version" is in a kernel file system)"},
      {"files: {/etc/corosync/corosync.conf: x}", "3:9: cmapsim generates this file"},
      {"files: {/etc/app: {from: /missing}}", "3:26: /missing: not a file"},
      {"files: {/a: {text: x, mode: 999}}", R"(3:29: invalid value "999"; expected an octal mode)"},
      {"files: {/etc/app: {mode: 600}}", "3:19: expected either `text` or `from`"},
      {"files: [/etc/app]", "3:8: a list is not allowed here; expected a map from paths"},
      {"oracles: [{name: a, run: x}, {name: a, run: y}]", "3:37: duplicate oracle name"},
      {"programs: [x, y]\nsteps: [{kill_program: 3}]", "4:24: no such program"},
      {"hosts: [beta]", R"(3:9: duplicate node name "beta")"}};
  for (const auto& [text, message] : mistakes) {
    const auto plan = ParseClusterPlan("cmapsim: 1\nnodes: [beta, gamma]\n" + text, "a.yaml", {});
    ASSERT_FALSE(plan) << text;
    EXPECT_NE(plan.error().find(message), std::string::npos) << plan.error();
  }
}

// A finding is repeated from its text: that must be the plan that ran.
TEST(GeneratedClusters, AreTheirTextsAndHaveEveryFault) {
  std::set<Verb> verbs;
  std::string settings;
  int ordered = 0;
  for (uint64_t seed = 0; seed < 400; ++seed) {
    const ClusterPlan plan = GenerateClusterPlan(seed, {.has_other = seed % 2 == 0});
    ASSERT_EQ(Parsed(FormatClusterPlan(plan)), plan) << FormatClusterPlan(plan);
    const ClusterRules rules = RulesOf(plan, plan.corosync);
    const auto sets_crypto = [](const ClusterStep& step) {
      return step.sections.find("crypto_") != std::string::npos;
    };
    EXPECT_EQ(rules.uneven_keys.empty(), std::ranges::none_of(plan.steps, sets_crypto));
    const bool relists = std::ranges::any_of(plan.steps, &ClusterStep::changes_nodelist);
    const std::string text = FormatClusterPlan(plan);
    EXPECT_TRUE(rules.may_split.empty() || plan.size() == 2 || relists ||
                text.find("expected_votes") != text.npos)
        << text;
    settings += text;
    for (const ClusterStep& step : plan.steps) verbs.insert(step.verb);
    ordered += plan.ordered ? 1 : 0;
  }
  for (const char* const setting :
       {"crypto_cipher: aes256", "quorum_votes: 3", "model: cmapsim", "by: cpg_leave",
        "corosync_cfg_kill_node", "votequorum_setvotes", "token: null", "by: cpg_finalize",
        "process: 2", "link_mode: rr", "knet_link_priority: 10"}) {
    EXPECT_NE(settings.find(setting), std::string::npos) << setting;
  }
  EXPECT_GT(ordered, 300);
  EXPECT_LT(ordered, 400);
  for (const StepRow& row : StepRows()) {
    const bool is_generated = row.target != StepRow::kPart && row.name() != "run" &&
                              row.name() != "reset" && row.name() != "measure" &&
                              row.name() != "bad_reload" && !row.name().starts_with("kill_");
    EXPECT_EQ(verbs.contains(row.verb), is_generated) << row.name();
  }
}

TEST(GeneratedClusters, LetSeveralNodesSendMessagesInPartsAtOnce) {
  const auto mingles = [](const ClusterStep& step) {
    return step.message_bytes > (1 << 20) && std::popcount(step.nodes) > 1;
  };
  int64_t count = 0;
  for (uint64_t seed = 0; seed < 180; ++seed)
    count += std::ranges::count_if(GenerateClusterPlan(seed, {}).steps, mingles);
  EXPECT_GT(count, 2);
}

TEST(GeneratedClusters, HaveACipherIfTheBuildNeedsOne) {
  for (uint64_t seed = 0; seed < 200; ++seed) {
    const ClusterPlan plan = GenerateClusterPlan(seed, {.has_udpu = false, .needs_cipher = true});
    EXPECT_EQ(plan.corosync.find("cipher: none"), std::string::npos) << seed;
  }
}

TEST(GeneratedClusters, KeepTheUsersClusterAndSteps) {
  for (const std::string nodes : {"1", "3\nhosts: [h]\ntalk: none"}) {
    const ClusterPlan base =
        Parsed("cmapsim: 1\nnodes: " + nodes + "\nsteps: [{after: 9s, run: x}]");
    for (uint64_t seed = 0; seed < 100; ++seed) {
      const ClusterPlan plan =
          GenerateClusterPlan(seed, {.base = base, .timing = RulesOf(base, "").timing});
      EXPECT_EQ(plan.nodes, base.nodes);
      EXPECT_EQ(plan.steps.at(0), base.steps[0]);
      ASSERT_EQ(Parsed(FormatClusterPlan(plan)), plan) << FormatClusterPlan(plan);
    }
  }
}

TEST(GeneratedClusters, KeepTheUsersEndAndHaveOnlyTheChosenFaults) {
  const ClusterPlan base = Parsed("cmapsim: 1\nnodes: 3\nprograms: [x, y]\nuntil: 90s");
  for (const Verb chosen : {Verb::kKillCorosync, Verb::kKillProgram, Verb::kCut}) {
    GeneratorOptions options = {.base = base, .timing = RulesOf(base, "").timing};
    std::ranges::remove_copy(kGeneratedFaults, std::back_inserter(options.left_out), chosen);
    for (uint64_t seed = 0; seed < 30; ++seed) {
      const ClusterPlan plan = GenerateClusterPlan(seed, options);
      const std::string text = FormatClusterPlan(plan);
      ASSERT_EQ(Parsed(text), plan) << text;
      EXPECT_EQ(plan.until, base.until);
      for (const Verb fault : kGeneratedFaults)
        EXPECT_EQ(std::ranges::count(plan.steps, fault, &ClusterStep::verb) > 0, fault == chosen)
            << text;
    }
  }
}

TEST(SweptClusters, HaveEachFaultAtEachPhase) {
  const ClusterPlan plan =
      Parsed("cmapsim: 1\nnodes: [a, b]\nsteps: [{cut: a}, {after: 9s, heal: all}]");
  const auto plans = SweptPlans(plan, {{},
                                       {{{1, 0}, ev::Phase{Phase::kGather}},
                                        {{2}, ev::Step{0}},
                                        {{3}, ev::Step{1}},
                                        {{4, 1}, ev::Phase{Phase::kCpg}},
                                        {{5, 1}, ev::Phase{Phase::kCpg}}}});
  ASSERT_EQ(plans.size(), 4U);
  EXPECT_TRUE(FormatClusterPlan(plans[2]).ends_with(
      "heal: all}\n  - {when: cpg, at: b, nth: 2, cut: a}\n"));
}

TEST(SmallerClusters, KeepOnlyWhatShowsTheFinding) {
  const ClusterPlan plan = Parsed(R"(
cmapsim: 1
nodes: 5
corosync: "totem {\ntoken: 9\n}\nquorum {\nwait_for_all: 1\n}"
jitter: 1ms
ordered: true
talk: much
steps: [{wait: 1s, cut: node1}, {wait: 2100ms, kill: [node1, node2]}, {heal: all}, {stop: node5}])");
  const ClusterPlan small = ShrinkClusterPlan(plan, 100, [](const ClusterPlan& one) {
    const auto kills = [](const auto& step) {
      return step.verb == Verb::kKill && Has(step.nodes, 1);
    };
    return one.corosync.find("wait_for_all") != std::string::npos &&
           std::ranges::any_of(one.steps, kills);
  });
  EXPECT_EQ(FormatClusterPlan(small),
            "cmapsim: 1\nnodes: [node1, node2]\ncorosync: |\n  quorum {\n  wait_for_all: 1\n  }\n"
            "steps:\n  - {wait: 3s, kill: node2}\n");
}

TEST(RulesOf, TakesACoefficientOfZero) {
  const ClusterPlan plan = ParseClusterPlan("cmapsim: 1\nnodes: 4", "plan", {}).value();
  EXPECT_EQ(RulesOf(plan, "").timing.token, 4300 * kMillisecond);
  EXPECT_EQ(RulesOf(plan, "totem {\ntoken_coefficient: 0\n}\n").timing.token, 3 * kSecond);
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
