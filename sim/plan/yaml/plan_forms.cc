#include "sim/plan/yaml/plan_forms.h"

#include <poll.h>

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <vector>

#include "sim/core/lists.h"
#include "sim/core/match/glob.h"
#include "sim/core/words.h"
#include "sim/plan/corosync/library_functions.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace plan {
namespace form {
namespace {

constexpr std::string_view kReventWords[] = {"IN", "OUT", "ERR", "HUP", "NVAL"};
constexpr int32_t kReventBits[] = {POLLIN, POLLOUT, POLLERR, POLLHUP, POLLNVAL};

// "[IN, HUP]": the word of each bit that is in the mask.
std::string ListOfBits(int32_t mask, std::span<const int32_t> bits,
                       std::span<const std::string_view> words) {
  std::vector<std::string_view> found;
  for (size_t i = 0; i < bits.size(); ++i) {
    if ((mask & bits[i]) != 0) found.push_back(words[i]);
  }
  return "[" + JoinWords(found) + "]";
}

bool IsLetterOrDigit(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// Whether `key` needs no quotes in YAML: it has no special character and is not null.
bool IsPlainKey(std::string_view key) {
  if (key.empty() || key == "null" || key == "Null" || key == "NULL") return false;
  if (!IsLetterOrDigit(key.front()) && key.front() != '_' && key.front() != '/') return false;
  for (const char c : key) {
    if (!IsLetterOrDigit(c) && c != '.' && c != '_' && c != '/' && c != '-') return false;
  }
  return true;
}

std::span<const std::string_view> CsErrorNames() {
  constexpr int kLast = 100;  // the greatest cs_error_t
  static const std::vector<std::string> names = [] {
    std::vector<std::string> all;
    for (int i = 1; i <= kLast; ++i) {
      if (std::string name = CsErrorName(i); name.starts_with("CS_"))
        all.push_back(std::move(name));
    }
    return all;
  }();
  static const std::vector<std::string_view> views(names.begin(), names.end());
  return views;
}

}  // namespace

std::string Handle::Text(uint64_t handle) {
  char digits[16];
  return "0x" + std::string(digits, std::to_chars(digits, std::end(digits), handle, 16).ptr);
}

Word Word::OrNumber() const {
  Word word = *this;
  word.or_number = true;
  return word;
}

int32_t Word::Read(const YamlNode& node) const {
  if (node.kind != YamlNode::Kind::kScalar) {
    if (!expected.empty()) FailExpected(node, expected);
    FailExpected(node, JoinWords(words) + (or_number ? " or a number" : ""));
  }
  if (const auto number = ParseAnyNumber<int32_t>(node.text); number && or_number) return *number;
  const auto found = FindWord(node.text, words);
  if (!found) FailUnknown(node, what, node.text, words);
  return first + static_cast<int32_t>(*found);
}

bool Null::Read(const YamlNode& node) {
  if (!IsNull(node)) FailExpected(node, "null");
  return true;
}

bool Joined::Read(const YamlNode& node) {
  static constexpr std::string_view kWords[] = {"joined", "left"};
  return Word("status", kWords).Read(node) == 0;
}

Nanos Timeout::Read(const YamlNode& node) {
  constexpr Nanos kLongest = Nanos{0x7fffffff} * kMillisecond;  // poll(2) takes an int
  constexpr std::string_view kExpected =
      "\"forever\", or a whole number of milliseconds up to 2147483647ms";
  const std::string_view text = ReadScalar(node, kExpected);
  if (text == "forever") return -1;
  const auto timeout_ns = ParseDuration(text);
  if (!timeout_ns || *timeout_ns % kMillisecond != 0 || *timeout_ns > kLongest) {
    FailExpected(node, kExpected);
  }
  return *timeout_ns;
}

Nanos Jump::Read(const YamlNode& node) {
  constexpr std::string_view kExpected =
      "a non-zero duration, such as 1h to jump forward or -1h to jump back";
  std::string_view text = ReadScalar(node, kExpected);
  const bool back = text.starts_with('-');
  if (back) text.remove_prefix(1);
  const auto jump_ns = ParseDuration(text);
  if (!jump_ns || *jump_ns == 0) FailExpected(node, kExpected);
  return back ? -*jump_ns : *jump_ns;
}

std::string Jump::Text(Nanos jump_ns) {
  return (jump_ns < 0 ? "-" : "") + FormatDuration(std::abs(jump_ns));
}

// YAML does not change text in single quotes. The escape \xNN is our own; ReadKey decodes it.
std::string Key::Text(std::string_view key) {
  if (IsPlainKey(key)) return std::string(key);
  std::string text = "'";
  for (const char& c : key) {
    if (c == '\'') {
      text += "\\x27";
    } else if (c == ' ') {
      text += c;
    } else {
      AppendEscaped({&c, 1}, text);
    }
  }
  return text + '\'';
}

std::string Name::Read(const YamlNode& node) const {
  const std::string expected = "1 to " + std::to_string(longest) + " characters";
  auto name = Unescape(ReadScalar(node, expected));
  if (!name || name->empty() || name->size() > longest || name->find('\0') != name->npos) {
    FailExpected(node, expected);
  }
  return *std::move(name);
}

std::string Bytes::Read(const YamlNode& node) const {
  const std::string expected =
      "text of at most " + Count(longest, "byte") + ", in which every backslash starts \\xNN";
  auto bytes = Unescape(ReadScalar(node, expected));
  if (!bytes || bytes->size() > longest) FailExpected(node, expected);
  return *std::move(bytes);
}

plan::Partitions Partitions::Read(const YamlNode& node) {
  constexpr std::string_view kExpected =
      "a list of node ids for each partition, as in [[2], [1, 3]]";
  const std::vector<YamlNode>& lists = ReadList(node, kExpected);
  const bool is_single = !lists.empty() && lists.front().kind == YamlNode::Kind::kScalar;
  plan::Partitions partitions;
  for (const YamlNode& list : is_single ? std::span(&node, 1) : std::span(lists)) {
    std::vector<uint32_t>& ids = partitions.emplace_back();
    for (const YamlNode& id : ReadList(list, kExpected)) ids.push_back(ReadNumber<uint32_t>(id, 1));
  }
  if (std::string problem = ProblemOfPartitions(partitions); !problem.empty())
    Fail(node, std::move(problem));
  return partitions;
}

std::string Partitions::Text(const plan::Partitions& partitions) {
  std::string text;
  for (const std::vector<uint32_t>& nodes : partitions) {
    std::string ids;
    for (const uint32_t node : nodes) AddListed(ids, std::to_string(node));
    AddListed(text, "[" + ids + "]");
  }
  return "[" + text + "]";
}

Word Function() {
  return {"function", kLibraryFunctionNames, 0,
          "the name of a function of corosync's libraries, such as cmap_dispatch or cpg_join"};
}

KeyPattern Pattern::Read(const YamlNode& node) {
  constexpr std::string_view kExpected =
      "a shell pattern of 1 to 255 printable ASCII characters, such as 'nodelist.*'";
  const std::string_view text = ReadScalar(node, kExpected);
  KeyPattern pattern = {};
  if (text.empty() || text.size() >= pattern.size() ||
      std::ranges::any_of(text, [](char c) { return c < ' ' || c > '~'; })) {
    FailExpected(node, kExpected);
  }
  if (const auto glob = Glob::Parse(text); !glob) Fail(node, Quoted(text) + ": " + glob.error());
  text.copy(pattern.data(), text.size());
  return pattern;
}

std::string Pattern::Text(const KeyPattern& pattern) {
  std::string text = "'";
  for (const char c : std::string_view(pattern.data())) text.append(c == '\'' ? 2 : 1, c);
  return text + '\'';
}

int32_t TrackMask::Read(const YamlNode& node) {
  static constexpr std::string_view kByBit[] = {"delete", "modify", "add", "prefix"};
  if (node.kind == YamlNode::Kind::kScalar) {
    if (const auto number = ParseAnyNumber<int32_t>(node.text)) return *number;
  }
  int32_t mask = 0;
  for (const YamlNode& child : ReadList(node, "a list of " + JoinWords(kByBit) + ", or a number")) {
    const int32_t bit = 1 << Word("event", kByBit).Read(child);
    if (mask & bit) Fail(child, "duplicate event " + Quoted(child.text));
    mask |= bit;
  }
  return mask;
}

std::string TrackMask::Text(int32_t mask) {
  static constexpr int32_t kBits[] = {kTrackAdd, kTrackDelete, kTrackModify, kTrackPrefix};
  static constexpr std::string_view kWords[] = {"add", "delete", "modify", "prefix"};
  if (mask & ~(kTrackAdd | kTrackDelete | kTrackModify | kTrackPrefix)) return std::to_string(mask);
  return ListOfBits(mask, kBits, kWords);
}

int32_t Revents::Read(const YamlNode& node) {
  const Word event("poll event", kReventWords, 0, "one of IN, OUT, ERR, HUP and NVAL");
  int32_t revents = 0;
  for (const YamlNode& child : ReadList(node, "a list of IN, OUT, ERR, HUP and NVAL")) {
    revents |= kReventBits[event.Read(child)];
  }
  return revents;
}

std::string Revents::Text(int32_t revents) {
  return ListOfBits(revents, kReventBits, kReventWords);
}

int32_t Errno::Read(const YamlNode& node) {
  const std::string_view word = ReadScalar(node, "the name of an errno, such as EINTR");
  const auto error = ParseErrno(word);
  if (!error) FailUnknown(node, "errno", word, ErrnoNames());
  return *error;
}

int32_t ErrorCode::Read(const YamlNode& node) {
  const std::string_view word = ReadScalar(node, "the name of a CS_ERR_ code, or a number");
  if (const auto number = ParseAnyNumber<int32_t>(word)) return *number;
  const auto error = ParseCsError(word);
  if (!error) FailUnknown(node, "error", word, CsErrorNames());
  return *error;
}

std::string ErrorCode::Text(int32_t error) { return CsErrorName(error); }

}  // namespace form
}  // namespace plan
}  // namespace cmapsim
