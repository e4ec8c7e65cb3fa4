#include "conformance/cluster/plan/units.h"

#include <fmt/format.h>

#include <bit>
#include <cstdlib>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/pacemaker/pacemaker_parse.h"
#include "conformance/cluster/plan/plan_fields.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/spec/versions.h"
#include "sim/cluster/plan/client_calls.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// One text of calls, or a list of them.
std::string ReadCalls(const YamlNode& node) {
  std::string calls;
  const bool is_list = node.kind == YamlNode::Kind::kList && !node.children.empty();
  for (const YamlNode& one : is_list ? std::span(node.children) : std::span(&node, 1)) {
    const std::string text = ReadText(one, "a function and its arguments");
    if (const auto parsed = ParseCalls(text); !parsed) Fail(one, parsed.error());
    calls += (calls.empty() ? "" : "\n") + text;
  }
  if (calls.size() > kLongestText)
    FailExpected(node, "a list of calls that is at most 65536 bytes long");
  return calls;
}

// "0.5%" as 5000 of a million.
int64_t ReadShare(const YamlNode& node) {
  constexpr std::string_view kForm = "a percentage from 0% to 100%, such as 0.5%";
  constexpr size_t kDigits = 4;
  std::string_view text = ReadScalar(node, kForm);
  if (text == "0") return 0;
  if (!text.ends_with('%')) FailExpected(node, kForm);
  text.remove_suffix(1);
  const std::string whole(TakeTo(text, "."));
  if (whole.empty() || text.size() > kDigits) FailExpected(node, kForm);
  const auto share =
      ParseNumber<uint32_t>(whole + std::string(text) + std::string(kDigits - text.size(), '0'));
  if (!share || *share > 1'000'000) FailExpected(node, kForm);
  return *share;
}

int64_t ReadRate(const YamlNode& node) {
  constexpr std::string_view kForm = "a rate in bits per second, such as 500kbit or 10Mbit";
  constexpr std::pair<std::string_view, int64_t> kUnits[] = {
      {"kbit", 1'000}, {"Mbit", 1'000'000}, {"mbit", 1'000'000}, {"Gbit", 1'000'000'000}};
  const std::string_view text = ReadScalar(node, kForm);
  for (const auto& [unit, bits] : kUnits) {
    if (!text.ends_with(unit)) continue;
    const auto number = ParseNumber<uint32_t>(text.substr(0, text.size() - unit.size()));
    if (number && *number > 0) return *number * bits;
  }
  FailExpected(node, kForm);
}

Nanos ReadJump(const YamlNode& node) {
  YamlNode plain = node;
  const bool back = node.text.starts_with('-');
  if (back || node.text.starts_with('+')) plain.text.erase(0, 1);
  return back ? -ReadTime(plain) : ReadTime(plain);
}

Nanos ReadInstant(const YamlNode& node, PlanReading& reading) {
  const Nanos instant = ReadTime(node);
  if (instant < reading.earliest) {
    Fail(node,
         "this time is earlier than that of the previous step; times are relative to when the "
         "cluster formed, so use " +
             FormatDuration(reading.earliest) +
             " or later, or use `wait` for a delay after the previous step");
  }
  return reading.earliest = instant;
}

std::string ShareText(int64_t share) {
  std::string text = fmt::format("{}.{:04}", share / 10'000, share % 10'000);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text + "%";
}

// For a function that needs nothing of the plan.
auto IgnoringPlan(auto function) {
  return [function](const auto& value, const auto& /*plan*/) { return function(value); };
}

std::string ZeroOrPattern(std::string_view pattern) {
  return fmt::format(R"({{"anyOf": [{{"const": 0}}, {{"type": "string", "pattern": "^({})$"}}]}})",
                     pattern);
}

// YAML reads the command `true` as a boolean.
constexpr char kTextsSchema[] =
    R"({"type": ["string", "boolean", "array"], "items": {"type": ["string", "boolean"]}})";

}  // namespace

std::string FormatScalar(std::string_view text) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '-' || c == '/';
  };
  const bool plain = !text.empty() && std::ranges::all_of(text, is_plain);
  if (plain && text[0] != '-' && text[0] != '.' && text != "null") return std::string(text);
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '\n') {
      quoted += "\\n";
    } else if (static_cast<unsigned char>(c) < ' ' || c == '\x7f') {
      quoted += fmt::format("\\x{:02x}", static_cast<int>(c));
    } else {
      if (c == '"' || c == '\\') quoted += '\\';
      quoted += c;
    }
  }
  return quoted + '"';
}

std::string FormatScalars(std::vector<std::string> texts) {
  for (std::string& text : texts) text = FormatScalar(text);
  return fmt::format("[{}]", fmt::join(texts, ", "));
}

std::string FormatNodeList(const ClusterPlan& plan, NodeSet nodes) {
  return FormatScalars(plan.NamesOf(nodes));
}

namespace units {

void CheckOwnPath(const YamlNode& node, const std::string& path) {
  if (path.starts_with("/run/") && path.size() > 5 && path[5] != '/') return;
  Fail(node, Quoted(path) + " is not below /run; expected a path such as /run/app.pid");
}

Unit<int64_t> Number(const std::string& form, int least, int most) {
  return {form, fmt::format(R"({{"type": "integer", "minimum": {}, "maximum": {}}})", least, most),
          [=](auto& node, auto&) { return ReadNumber<int>(node, least, most); },
          [](int64_t number, auto&) { return std::to_string(number); }};
}

Unit<int64_t> Choice(std::string_view what, std::span<const std::string_view> words) {
  return {fmt::format("{}", fmt::join(words, " or ")),
          fmt::format(R"({{"enum": ["{}"]}})", fmt::join(words, R"(", ")")),
          [=](auto& node, auto&) { return ReadChoice(node, what, words); },
          [=](size_t index, auto&) { return std::string(words[index]); }};
}

Unit<int64_t> Ring() {
  Unit<int64_t> unit = Number("N", 0, kMostPlannedRings - 1);
  unit.read = [](const YamlNode& node, const PlanReading& reading) {
    const ClusterPlan& plan = reading.plan;
    return ReadNumber<int>(node, 0,
                           (plan.configuration.empty() ? plan.rings : kMostPlannedRings) - 1);
  };
  return unit;
}

Unit<int64_t> Share() {
  return {"PERCENT", ZeroOrPattern("[0-9]{1,3}([.][0-9]{0,4})?%"), IgnoringPlan(ReadShare),
          IgnoringPlan(ShareText)};
}

Unit<int64_t> Rate() {
  return {"RATE", R"({"type": "string", "pattern": "^[0-9]+[kmMG]bit$"})", IgnoringPlan(ReadRate),
          [](int64_t bits, auto&) { return std::to_string(bits / 1000) + "kbit"; }};
}

Unit<Nanos> Duration() {
  return {"DURATION", ZeroOrPattern(std::string("0|") + kDurationPattern), IgnoringPlan(ReadTime),
          IgnoringPlan(FormatDuration)};
}

Unit<Nanos> Instant() { return {"DURATION", Duration().schema, ReadInstant, Duration().format}; }

Unit<Nanos> Jump() {
  return {"DURATION", ZeroOrPattern(std::string("[-+]?") + kDurationPattern),
          IgnoringPlan(ReadJump),
          [](Nanos by, auto&) { return (by < 0 ? "-" : "") + FormatDuration(std::abs(by)); }};
}

Unit<bool> Truth() {
  return {"true or false", R"({"type": "boolean"})", IgnoringPlan(ReadBool),
          [](bool truth, auto&) { return truth ? "true" : "false"; }};
}

Unit<uint64_t> Seed() {
  return {"N", R"({"type": "integer", "minimum": 0})",
          [](auto& node, auto&) { return ReadNumber<uint64_t>(node); },
          [](uint64_t seed, auto&) { return std::to_string(seed); }};
}

Unit<NodeSet> Nodes(Among among) {
  const auto read = [among](const YamlNode& node, const PlanReading& reading) {
    const ClusterPlan& plan = reading.plan;
    bool takes_hosts = among == Among::kAll;
    if (among == Among::kTargets) {
      const StepRow& row = plan.steps.back().row();
      takes_hosts = row.changes_network() || row.target == StepRow::kMachine;
    }
    return ReadNodeSet(plan, node, takes_hosts ? plan.all() : plan.members());
  };
  const auto format = [](NodeSet nodes, const ClusterPlan& plan) {
    if (!std::has_single_bit(nodes)) return nodes == 0 ? "all" : FormatNodeList(plan, nodes);
    return FormatScalar(plan.NameOf(std::countr_zero(nodes)));
  };
  return {"NODES", R"({"$ref": "#/definitions/nodes"})", read, format};
}

Unit<std::string> Text(const std::string& form, std::string_view what) {
  return {form, R"({"type": ["string", "number", "boolean"]})",
          [what](auto& node, auto&) { return ReadText(node, what); }, IgnoringPlan(FormatScalar)};
}

Unit<std::string> Sections() {
  return {"SECTIONS",
          R"({"type": ["string", "object", "array"], "minProperties": 1, "minItems": 1})",
          [](auto& node, auto& in) {
            return ReadSections(node, in.text, !in.plan.steps.empty(), in.source.settings);
          },
          IgnoringPlan(FormatScalar)};
}

Unit<std::string> Calls() {
  return {"CALLS", kTextsSchema, IgnoringPlan(ReadCalls), IgnoringPlan(FormatScalar)};
}

Unit<std::string> Group() {
  const auto read = [](const YamlNode& node) {
    std::string name = ReadText(node, "the name of a CPG group");
    if (const std::string_view right = ExpectedOfGroupName(name); !right.empty())
      FailExpected(node, right);
    return name;
  };
  return {"NAME", R"({"type": ["string", "number"]})", IgnoringPlan(read),
          IgnoringPlan(FormatScalar)};
}

Unit<std::string> Part() {
  return {"NAME", R"({"type": "string"})",
          [](auto& node, auto& in) { return ReadPart(node, in.plan); }, IgnoringPlan(FormatScalar)};
}

Unit<std::string> Operation() {
  return {"OPERATION", R"({"type": "string"})",
          [](auto& node, auto& in) {
            return ReadOperationOf(in.plan.steps.back().part, node, in.plan);
          },
          [](const std::string& name, auto&) { return name; }};
}

Unit<std::vector<std::string>> Texts(std::string_view what, TextCheck* check) {
  const auto read = [=](const YamlNode& node) {
    std::vector<std::string> texts = ReadTexts(&node, what);
    for (size_t i = 0; check != nullptr && i < texts.size(); ++i)
      check(node.children.empty() ? node : node.children[i], texts[i]);
    return texts;
  };
  return {"TEXTS", kTextsSchema, IgnoringPlan(read), IgnoringPlan(FormatScalars)};
}

Unit<std::vector<std::string>> Releases() {
  const auto read = [](const YamlNode& node) {
    std::vector<std::string> versions;
    for (const std::string& text : ReadTexts(&node, "a release")) {
      const YamlNode& place = node.children.empty() ? node : node.children[versions.size()];
      std::string_view version = text;
      if (TakeTo(version, " ") != "corosync" || !IsVersion(version))
        Fail(place,
             Quoted(text) + " is not a valid release; expected a value such as `corosync 3.1.7`");
      versions.emplace_back(version);
    }
    return versions;
  };
  const auto format = [](std::vector<std::string> versions) {
    for (std::string& version : versions) version.insert(0, "corosync ");
    return FormatScalars(std::move(versions));
  };
  return {"TEXTS", kTextsSchema, IgnoringPlan(read), IgnoringPlan(format)};
}

Unit<std::vector<ClusterGlob>> Globs() {
  const auto read = [](const YamlNode& node, const PlanReading& reading) {
    std::vector<ClusterGlob> globs;
    for (const std::string& text : ReadTexts(&node, "a clause")) {
      const YamlNode& place = node.children.empty() ? node : node.children[globs.size()];
      if (globs.emplace_back(ReadClusterGlob(text)).selects_rows) {
        if (const auto parsed = Glob::Parse(text); !parsed) Fail(place, parsed.error());
      } else if (const auto known = CheckIdGlob(text, &reading.plan); !known) {
        Fail(place, known.error());
      }
    }
    return globs;
  };
  const auto format = [](const std::vector<ClusterGlob>& globs) {
    std::vector<std::string> texts(globs.size());
    std::ranges::transform(globs, texts.begin(), &ClusterGlob::text);
    return FormatScalars(std::move(texts));
  };
  return {"TEXTS", kTextsSchema, read, IgnoringPlan(format)};
}

}  // namespace units
}  // namespace cluster
}  // namespace cmapsim
