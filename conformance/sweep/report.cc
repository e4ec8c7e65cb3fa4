#include "conformance/sweep/report.h"

#include <fmt/format.h>

#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace sweep {
namespace {

// Returns "EACCES" for "host.open.errno EACCES".
std::string ErrorsOf(const SweptFinding& found) {
  std::string text;
  for (const Fault& fault : found.plan.faults) {
    const std::string whole = FaultText(fault);
    const std::string name = FaultName(fault);
    if (whole.size() > name.size()) AddListed(text, whole.substr(name.size() + 1), "+");
  }
  return text;
}

std::string FormatGroup(const std::string& name, const std::vector<const SweptFinding*>& group) {
  int64_t runs = 0;
  std::string errors;
  for (const SweptFinding* found : group) {
    runs += found->runs;
    errors += " " + ErrorsOf(*found);
  }
  const SweptFinding& first = *group.front();
  std::string text = "finding: " + name + " (" + Count(runs, "time") + ")\n";
  if (errors.size() > group.size()) text += "  with" + errors + "\n";
  text += "  " + first.scenario + ": " + first.detail + "\n";
  if (first.path.empty())
    return text + "  the plan could not be saved, so it is shown here:\n" +
           FormatGeneratedPlan(first.plan);
  return text + "  " + first.path + "\n  debug: " + first.debug + "\n";
}

// A finding with two faults is known if it is known for one of them.
const KnownFinding* FindKnown(const std::string& signature, const SweptFinding& found,
                              const KnownFindings& known) {
  const std::vector<Fault>& faults = found.plan.faults;
  const KnownFinding* entry = known.Find(signature, found.caller);
  if (entry != nullptr || faults.size() < 2) return entry;
  const std::string both = FaultsText(faults);
  const size_t at = signature.find(both);
  if (at == std::string::npos) return nullptr;
  for (const Fault& fault : faults) {
    std::string of_one = signature;
    of_one.replace(at, both.size(), FaultText(fault));
    entry = known.Find(of_one, found.caller);
    if (entry != nullptr) return entry;
  }
  return nullptr;
}

}  // namespace

std::string FormatSweepCounts(const std::string& what, const SweepCounts& counts, bool is_sample) {
  std::string text =
      fmt::format("{}: {} planned; {} of {} hit; injected successfully in {} of {}", what,
                  counts.faults, counts.points_taken, Count(counts.points, "fault point"),
                  counts.taken, Count(counts.runs, "run"));
  if (counts.left_out > 0)
    text += "; " + Count(counts.left_out, "fault") + " skipped because of hangs";
  if (counts.repeated > 0)
    text += "; " + Count(counts.repeated, "repeated point") + " skipped (see --every-point)";
  if (counts.ended_early > 0) {
    text += "; " + Count(counts.ended_early, "fault") +
            " not paired with a second fault, because the run did not finish";
  }
  if (counts.of_one > 0)
    text += "; " + Count(counts.of_one, "finding") + " needed only one of the two faults";
  if (counts.not_judged > 0) text += "; " + Count(counts.not_judged, "run") + " not judged";
  if (!counts.Complete() || counts.not_judged > 0) return text + ": NOT COMPLETE\n";
  return text + (is_sample ? ": a sample\n" : ": complete\n");
}

std::string WithoutErrors(const SweptFinding& found) {
  std::string group = found.id;
  for (const Fault& fault : found.plan.faults) {
    const std::string whole = FaultText(fault);
    const size_t at = group.find(whole);
    if (at != std::string::npos) group.replace(at, whole.size(), FaultName(fault));
  }
  return group;
}

void MarkKnown(LibrarySweepReport& report, const KnownFindings& known) {
  for (auto& [id, found] : report.found) {
    const KnownFinding* entry = FindKnown(id, found, known);
    if (entry == nullptr) continue;
    found.known = entry->reason;
    found.known_as = entry->id.text();
  }
}

ErrorOr<void> WriteFindings(LibrarySweepReport& report, const std::string& directory,
                            const TargetInfo& target) {
  FileNames names;
  for (auto& [id, found] : report.found) {
    if (!found.known.empty()) continue;
    const std::string path = directory + "/" + names.Of(id) + ".yaml";
    found.debug = DebugCommand(target, path,
                               id.starts_with("crash")     ? "crash"
                               : found.plan.faults.empty() ? "auto"
                                                           : "fault");
    const std::string head = FindingHead({{"finding", id},
                                          {"detail", found.detail},
                                          {"scenario", found.scenario},
                                          {"library", target.library},
                                          {"library sha256", target.library_sha256},
                                          {"debug", found.debug},
                                          {"replay", ReplayCommand(target, path)}});
    if (auto written = WriteFindingFile(path, head + FormatGeneratedPlan(found.plan)); !written) {
      return written;
    }
    found.path = path;
  }
  return {};
}

std::string FormatSweep(const LibrarySweepReport& report) {
  std::map<std::string, int64_t> known;  // the number of runs for each known finding
  std::map<std::string, std::vector<const SweptFinding*>> groups;
  for (const auto& [id, found] : report.found) {
    if (found.known.empty()) {
      groups[WithoutErrors(found)].push_back(&found);
    } else {
      known[found.known_as] += found.runs;
    }
  }
  std::string text = "call or fault                   points    faults\n";
  for (const auto& [name, counts] : report.classes) {
    text += fmt::format("  {:<27} {:>8} {:>9}\n", name, counts.points, counts.faults);
  }
  text += FormatSweepCounts("single faults", report.singles);
  if (report.pairs.faults > 0) text += FormatSweepCounts("fault pairs", report.pairs);
  SweepCounts all = report.singles;
  all.Add(report.pairs);
  for (const std::string& one : all.not_taken) text += "not injected: " + one + "\n";
  for (const auto& [entry, runs] : known) {
    text += "known: " + entry + " (" + Count(runs, "time") + ")\n";
  }
  for (const auto& [name, group] : groups) text += FormatGroup(name, group);
  return text;
}

}  // namespace sweep
}  // namespace cmapsim
