#include "conformance/search/findings/finding_directory.h"

#include <array>
#include <filesystem>
#include <system_error>

#include "conformance/targets/replay_command.h"
#include "sim/core/files/atomic_file.h"
#include "sim/core/lists.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kIndex = "index.txt";
constexpr size_t kDigits = 12;
constexpr std::array<std::string_view, 3> kOurs = {".yaml", ".trace", ".c"};

bool IsFileOfACheck(const fs::path& path) {
  return IsListed(path.extension().string(), kOurs) || path.filename() == kIndex;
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
  return Write(finding, FormatPlan(plan));
}

ErrorOr<void> FindingDirectory::WriteShrunk(CaseFinding& finding, const ShrunkPlan& shrunk) const {
  FindingFacts facts = {{"shrunk", Count(shrunk.accepted, "time") + ", by trying " +
                                       Count(shrunk.tried, "plan") +
                                       (shrunk.complete ? "" : ", then the time was up")}};
  facts.emplace_back("note", finding.note);
  return Write(finding, FindingHead(facts) + FormatPlan(shrunk.plan));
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
  std::vector<fs::path> old;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(directory, error)) {
    if (entry.is_regular_file(error) && IsFileOfACheck(entry.path())) old.push_back(entry.path());
  }
  for (const fs::path& path : old) {
    if (!fs::remove(path, error) && error) {
      return Error("cannot remove " + path.string() +
                   ", a finding of an earlier check: " + error.message());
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
