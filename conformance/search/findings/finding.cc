#include "conformance/search/findings/finding.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <system_error>

#include "sim/core/files/atomic_file.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace search {

bool Finding::AddRuns(int64_t more, size_t their_rank) {
  const bool is_example = runs == 0 || their_rank < rank;
  if (is_example) rank = their_rank;
  runs += more;
  return is_example;
}

const KnownFinding* KnownFindings::Find(const std::string& id, CallingLibrary caller) const {
  for (const KnownFinding& known : list) {
    if (known.id.Matches(id) && known.caller.value_or(caller) == caller) return &known;
  }
  return nullptr;
}

void KnownFindings::AddId(std::string_view id, std::string reason, std::string calling_function) {
  if (!calling_function.empty()) {
    in_functions.push_back({std::string(id), std::move(calling_function), std::move(reason)});
    return;
  }
  std::string escaped;
  for (const char c : id) escaped.append({'\\', c});
  list.insert(list.begin(), {Glob::Checked(escaped), std::move(reason)});
}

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

std::string FileNames::Of(const std::string& text) {
  // A file name may have 255 bytes, including the hash and the extensions.
  constexpr size_t kLongest = 200;
  const std::string name = FileNameOf(text).substr(0, kLongest);
  const bool is_ascii = std::ranges::all_of(text, [](char c) { return isascii(c) != 0; });
  if (is_ascii && name.size() < kLongest && texts_.try_emplace(name, text).first->second == text)
    return name;
  return FileNameOf(name + "-" + Sha256Hex(text).substr(0, 8));
}

std::string AsYamlComment(std::string_view text) {
  std::string comment;
  while (!text.empty()) comment.append("# ").append(TakeTo(text, "\r\n")).append("\n");
  return comment;
}

std::string FindingHead(const FindingFacts& facts) {
  std::string head;
  for (const auto& [label, text] : facts) {
    if (text.empty()) continue;
    head.append("# ").append(label).append(": ");
    for (const char c : text) head += c == '\n' || c == '\r' ? ' ' : c;
    head += '\n';
  }
  return head;
}

std::string WithoutMiddle(std::string_view text, size_t most) {
  if (text.size() <= most) return std::string(text);
  const std::string_view head = text.substr(0, text.rfind('\n', most / 2) + 1);
  const size_t tail = std::min(text.find('\n', text.size() - most / 2), text.size() - 1) + 1;
  return std::string(head) + "... lines " + std::to_string(std::ranges::count(head, '\n') + 1) +
         " to " + std::to_string(std::ranges::count(text.substr(0, tail - 1), '\n') + 1) +
         " are left out ...\n" + std::string(text.substr(tail));
}

ErrorOr<void> WriteFindingFile(const std::string& path, std::string_view text) {
  const std::string directory = std::filesystem::path(path).parent_path();
  if (!MakeDirectories(directory, 0777, /*always=*/0700))
    return Error(NoteWriteError(SystemError(directory + ": cannot create directory").value()));
  return WriteFileAtomically(path, text);
}

}  // namespace search
}  // namespace cmapsim
