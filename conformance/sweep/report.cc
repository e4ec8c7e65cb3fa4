#include "conformance/sweep/report.h"

#include <fmt/format.h>

#include <utility>

#include "conformance/search/findings/finding_files.h"
#include "conformance/search/lists.h"
#include "conformance/targets/replay_command.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim::inline sweep {
namespace {

std::string FormatClasses(const UnitReport& report) {
  std::string text;
  for (const auto& [name, counts] : report.classes) {
    text += fmt::format("  {:<27} {:>8} {:>9}\n", name, counts.points, counts.faults);
  }
  return text;
}

// Groups signatures that differ only in their error, by the signature without the error.
using Groups = std::map<std::string, std::vector<std::string>>;

Groups GroupByError(const UnitReport& report, const SweepVerdict& verdict) {
  Groups groups;
  for (const std::string& signature : verdict.fresh) {
    std::string group = signature;
    for (const Fault& fault : report.found.at(signature).plan.faults) {
      const std::string whole = FaultText(fault);
      const size_t at = group.find(whole);
      if (at != std::string::npos) group.replace(at, whole.size(), FaultName(fault));
    }
    groups[group].push_back(signature);
  }
  return groups;
}

// Returns "EACCES" for "host.open.errno EACCES".
std::string ErrorsOf(const Found& found) {
  std::string text;
  for (const Fault& fault : found.plan.faults) {
    const std::string whole = FaultText(fault);
    const std::string name = FaultName(fault);
    if (whole.size() > name.size()) AddListed(text, whole.substr(name.size() + 1), "+");
  }
  return text;
}

std::string FormatGroup(const std::string& group, const std::vector<std::string>& signatures,
                        const UnitReport& report, const std::map<std::string, std::string>& paths) {
  int64_t count = 0;
  std::string errors;
  for (const std::string& signature : signatures) {
    const Found& found = report.found.at(signature);
    count += found.count;
    errors += " " + ErrorsOf(found);
  }
  const Found& first = report.found.at(signatures.front());
  std::string text = "finding: " + group + " (" + Count(count, "time") + ")\n";
  if (errors.size() > signatures.size()) text += "  with" + errors + "\n";
  text += "  " + first.scenario + ": " + first.detail + "\n";
  const auto path = paths.find(signatures.front());
  return path == paths.end() ? text : text + "  " + path->second + "\n";
}

// A finding with two faults is known if it is known for one of them.
const KnownFinding* FindKnown(const std::string& signature, const std::vector<Fault>& faults,
                              const KnownFindings& known) {
  const KnownFinding* entry = known.Find(signature);
  if (entry != nullptr || faults.size() < 2) return entry;
  const std::string both = FaultsText(faults);
  const size_t at = signature.find(both);
  if (at == std::string::npos) return nullptr;
  for (const Fault& fault : faults) {
    std::string of_one = signature;
    of_one.replace(at, both.size(), FaultText(fault));
    entry = known.Find(of_one);
    if (entry != nullptr) return entry;
  }
  return nullptr;
}

}  // namespace

std::string FormatSweepCounts(const std::string& what, const SweepCounts& counts) {
  std::string text = fmt::format(
      "{}: {} points, {} of them taken; {} faults, {} runs, in {} of them all faults struck", what,
      counts.points, counts.points_taken, counts.faults, counts.runs, counts.taken);
  const std::pair<int64_t, const char*> remarks[] = {
      {counts.left_out, "; {} left out because of hangs"},
      {counts.repeated, "; {} more points repeat these and are left out (--every-point)"},
      {counts.ended_early, "; after {} first faults nothing came any more"},
      {counts.of_one, "; {} findings that one makes alone"}};
  for (const auto& [count, remark] : remarks) {
    if (count > 0) text += fmt::format(fmt::runtime(remark), count);
  }
  return text + (counts.Complete() ? ": complete\n" : ": NOT COMPLETE\n");
}

SweepVerdict WeighSweep(const UnitReport& report, const KnownFindings& known) {
  SweepVerdict verdict;
  for (const auto& [signature, found] : report.found) {
    const KnownFinding* entry = FindKnown(signature, found.plan.faults, known);
    if (entry == nullptr) {
      verdict.fresh.push_back(signature);
    } else {
      verdict.known[entry->signature.text()] += found.count;
    }
  }
  return verdict;
}

ErrorOr<std::map<std::string, std::string>> WriteFindings(const UnitReport& report,
                                                          const SweepVerdict& verdict,
                                                          const std::string& folder,
                                                          const TargetInfo& target) {
  std::map<std::string, std::string> paths;
  for (const std::string& signature : verdict.fresh) {
    const Found& found = report.found.at(signature);
    const std::string path = folder + "/sweep/" + FileNameOf(signature) + ".yaml";
    const std::string head = FindingHead({{"finding", signature},
                                          {"detail", found.detail},
                                          {"scenario", found.scenario},
                                          {"library", target.library},
                                          {"library sha256", target.library_sha256},
                                          {"replay", ReplayCommand(target, path)}});
    if (auto written = WriteFindingFile(path, head + FormatPlan(found.plan)); !written) {
      return Error(written.error());
    }
    paths.emplace(signature, path);
  }
  return paths;
}

std::string FormatSweep(const UnitReport& report, const SweepVerdict& verdict,
                        const std::map<std::string, std::string>& paths) {
  std::string text = "call or fault                   points    faults\n";
  text += FormatClasses(report);
  text += FormatSweepCounts("one at a time", report.singles);
  if (report.pairs.faults > 0) text += FormatSweepCounts("two at a time", report.pairs);
  SweepCounts all = report.singles;
  all.Add(report.pairs);
  for (const std::string& one : all.not_taken) text += "not taken: " + one + "\n";
  for (const auto& [entry, count] : verdict.known) {
    text += "known: " + entry + " (" + Count(count, "time") + ")\n";
  }
  const Groups groups = GroupByError(report, verdict);
  for (const auto& [group, signatures] : groups) {
    text += FormatGroup(group, signatures, report, paths);
  }
  if (verdict.Good(report)) return text + "no finding\n";
  if (groups.empty()) return text + "not complete; no finding until then\n";
  return text + Count(groups.size(), "finding") + " in " + Count(verdict.fresh.size(), "plan") +
         "\n";
}

}  // namespace cmapsim::sweep
