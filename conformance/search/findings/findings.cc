#include "conformance/search/findings/findings.h"

#include <filesystem>

#include "conformance/search/findings/finding_files.h"
#include "conformance/targets/replay_command.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim::inline search {

std::string FindingFolder::PathOf(const Finding& finding, std::string_view which) const {
  return folder_ + "/" + FileNameOf(target_.name) + "/" + FileNameOf(finding.property) + "." +
         std::string(which) + ".yaml";
}

std::string FindingFolder::Head(const Finding& finding, const std::string& path) const {
  const Observation& seen = finding.failing.seen;
  FindingFacts facts = {{"clause", std::string(seen.clause)}};
  if (!seen.situation.IsUsual()) {
    facts.emplace_back("situation", seen.situation.Sentence() + " [" + seen.situation.Id() + "]");
  }
  facts.emplace_back("outcome", seen.outcome);
  if (!seen.detail.empty()) facts.emplace_back("detail", seen.detail);
  facts.emplace_back("target", target_.name + ", " + target_.library);
  facts.emplace_back("library sha256", target_.library_sha256);
  facts.emplace_back("property", finding.property + ", seed " + std::to_string(seed_) + ", case " +
                                     std::to_string(finding.failing.case_index));
  facts.emplace_back("replay", ReplayCommand(target_, path));
  return FindingHead(facts);
}

ErrorOr<std::string> FindingFolder::WriteTrace(const std::string& plan,
                                               std::string_view trace) const {
  return WriteFindingFile(std::filesystem::path(plan).replace_extension(".trace"), trace);
}

ErrorOr<std::string> FindingFolder::WriteCProgram(const std::string& plan,
                                                  std::string_view text) const {
  return WriteFindingFile(std::filesystem::path(plan).replace_extension(".c"), text);
}

ErrorOr<std::string> FindingFolder::WriteDrawn(const Finding& finding, const Plan& plan) const {
  const std::string which = "case-" + std::to_string(finding.failing.case_index);
  const std::string path = PathOf(finding, which);
  return WriteFindingFile(path, Head(finding, path) + FormatPlan(plan));
}

ErrorOr<std::string> FindingFolder::WriteShrunk(const Finding& finding, const ShrunkPlan& shrunk,
                                                bool reproduced) const {
  const std::string path = PathOf(finding, finding.failing.seen.clause);
  FindingFacts facts = {{"made smaller", std::to_string(shrunk.accepted) + " times, by trying " +
                                             std::to_string(shrunk.tried) + " plans" +
                                             (shrunk.complete ? "" : ", then the time was up")}};
  if (!reproduced)
    facts.emplace_back("note", "it did not fail in this way when it was run once more");
  return WriteFindingFile(path, Head(finding, path) + FindingHead(facts) + FormatPlan(shrunk.plan));
}

}  // namespace cmapsim::search
