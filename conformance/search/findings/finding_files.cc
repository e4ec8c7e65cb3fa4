#include "conformance/search/findings/finding_files.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <system_error>

#include "conformance/search/findings/atomic_file.h"
#include "sim/core/text.h"

namespace cmapsim::inline search {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kIndex = "index.txt";
constexpr size_t kDigits = 12;
// The extensions of the files of findings (findings.h).
constexpr std::array<std::string_view, 3> kOurs = {".yaml", ".trace", ".c"};

bool IsOurs(const fs::path& path) {
  return std::ranges::count(kOurs, path.extension().string()) > 0 || path.filename() == kIndex;
}

}  // namespace

std::string FileNameOf(std::string_view text) {
  std::string name;
  for (const char c : text) {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '.' || c == '_') {
      name += c;
    } else if (!name.empty() && name.back() != '-') {
      name += '-';
    }
  }
  return name;
}

std::string Commented(std::string_view text) {
  std::string comment;
  while (!text.empty()) comment.append("# ").append(TakeTo(text, "\r\n")).append("\n");
  return comment;
}

std::string FindingHead(const FindingFacts& facts) {
  std::string head;
  for (const auto& [label, text] : facts) {
    head.append("# ").append(label).append(": ");
    for (const char c : text) head += c == '\n' || c == '\r' ? ' ' : c;
    head += '\n';
  }
  return head;
}

ErrorOr<std::string> WriteFindingFile(const std::string& path, std::string_view text) {
  const std::string folder = fs::path(path).parent_path();
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) return Error(folder + ": cannot make this folder: " + error.message());
  if (auto written = WriteFileAtomically(path, text); !written) return Error(written.error());
  return path;
}

std::string FindingFolderOf(const std::string& folder, const std::string& library_sha256,
                            uint64_t seed) {
  return folder + "/" + library_sha256.substr(0, kDigits) + "-seed-" + std::to_string(seed);
}

ErrorOr<void> ClearFindings(const std::string& folder) {
  std::error_code error;
  if (!fs::exists(fs::path(folder) / kIndex, error)) return {};
  std::vector<fs::path> old;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder, error)) {
    if (entry.is_regular_file(error) && IsOurs(entry.path())) old.push_back(entry.path());
  }
  for (const fs::path& path : old) {
    if (!fs::remove(path, error) && error) {
      return Error("cannot remove " + path.string() +
                   ", a finding of an earlier check: " + error.message());
    }
  }
  return {};
}

ErrorOr<void> WriteFindingIndex(const std::string& folder, const std::string& head,
                                const std::vector<std::string>& lines) {
  if (lines.empty()) return {};
  std::string text = head + "\n";
  for (const std::string& line : lines) text += line + "\n";
  return WriteFileAtomically(fs::path(folder) / kIndex, text);
}

}  // namespace cmapsim::search
