#include "conformance/search/findings/finding_directory.h"

#include <filesystem>
#include <system_error>

#include "conformance/targets/replay_command.h"
#include "sim/core/files/atomic_file.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kIndex = "index.txt";
constexpr size_t kDigits = 12;

// Whether FindingDirectory wrote this plan. A copy under another name is the user's.
bool IsPlanOfACheck(const fs::path& path) {
  constexpr std::string_view kHead = "# clause: ";
  if (path.extension() != ".yaml") return false;
  const std::string line = FirstLineOf(path);
  return line.starts_with(kHead) && path.stem().string().ends_with("." + line.substr(kHead.size()));
}

}  // namespace

ErrorOr<void> FindingDirectory::Write(CaseFinding& finding, const std::string& text) const {
  const std::string path = directory_ + "/" + FileNameOf(target_.name) + "/" +
                           FileNameOf(finding.property) + "." + finding.id + ".yaml";
  const Observation& seen = finding.failing.seen;
  FindingFacts facts = {{"clause", finding.id}};
  if (!seen.situation.IsUsual()) {
    facts.emplace_back("situation", seen.situation.Sentence() + " [" + seen.situation.Id() + "]");
  }
  facts.emplace_back("outcome", seen.outcome);
  if (!seen.detail.empty()) facts.emplace_back("detail", seen.detail);
  facts.emplace_back("target", target_.name + ", " + target_.library);
  if (target_.real_time) facts.emplace_back("found", "in real time, so another run may differ");
  facts.emplace_back("library sha256", target_.library_sha256);
  facts.emplace_back("property", finding.property + ", seed " + std::to_string(seed_) + ", case " +
                                     std::to_string(finding.failing.case_index));
  facts.emplace_back("debug", DebugCommand(target_, path, "clause=" + finding.id));
  facts.emplace_back("replay", ReplayCommand(target_, path));
  auto written = WriteFindingFile(path, FindingHead(facts) + text);
  if (written) finding.path = path;
  return written;
}

ErrorOr<void> FindingDirectory::WriteGenerated(CaseFinding& finding, const Plan& plan) const {
  return Write(finding, FormatGeneratedPlan(plan));
}

ErrorOr<void> FindingDirectory::WriteShrunk(CaseFinding& finding, const ShrunkPlan& shrunk) const {
  FindingFacts facts = {{"shrunk", Count(shrunk.accepted, "time") + ", after trying " +
                                       Count(shrunk.tried, "plan") +
                                       (shrunk.complete ? "" : "; stopped at the time limit")}};
  facts.emplace_back("note", finding.note);
  return Write(finding, FindingHead(facts) + FormatGeneratedPlan(shrunk.plan));
}

ErrorOr<void> WriteBeside(const Finding& finding, std::string_view extension,
                          std::string_view text) {
  return WriteFindingFile(fs::path(finding.path).replace_extension(extension), text);
}

std::string FindingDirectoryOf(const std::string& directory, const std::string& library_sha256,
                               uint64_t seed) {
  return directory + "/" + library_sha256.substr(0, kDigits) + "-seed-" + std::to_string(seed);
}

ErrorOr<void> ClearFindings(const std::string& directory) {
  std::error_code error;
  if (!fs::exists(fs::path(directory) / kIndex, error)) return {};
  std::vector<fs::path> old = {fs::path(directory) / kIndex};
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(directory, error)) {
    if (!entry.is_regular_file(error) || !IsPlanOfACheck(entry.path())) continue;
    for (const char* const extension : {".yaml", ".trace", ".c"})
      old.push_back(fs::path(entry.path()).replace_extension(extension));
  }
  for (const fs::path& path : old) {
    if (!fs::remove(path, error) && error) {
      return Error("cannot remove " + path.string() +
                   " (a finding from an earlier check): " + error.message());
    }
  }
  return {};
}

ErrorOr<void> WriteFindingIndex(const std::string& directory, const std::string& head,
                                const std::vector<std::string>& lines) {
  if (lines.empty()) return {};
  std::string text = head + "\n";
  for (const std::string& line : lines) text += line + "\n";
  return WriteFileAtomically(fs::path(directory) / kIndex, text);
}

}  // namespace search
}  // namespace cmapsim
