#include "conformance/programs/runs/lines.h"

#include <algorithm>
#include <cctype>

#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kTableMax = size_t{4} << 20;  // cells of the table of a diff

bool IsIgnored(const std::string& line, const IgnoredLines& ignored) {
  return std::ranges::any_of(ignored.patterns, [&](const Pattern& one) { return one.IsIn(line); });
}

std::vector<std::string> ComparedLines(std::string_view text, const IgnoredLines& ignored) {
  std::vector<std::string> lines = SplitLines(text);
  std::erase_if(lines, [&](const std::string& line) { return IsIgnored(line, ignored); });
  for (std::string& line : lines) line = ignored.Masked(line);
  return lines;
}

bool IsLetterOrDigit(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

// Returns the size of the number at the beginning of `rest`: digits, 0x and hexadecimal digits, or
// the name of a day or month. 0: there is no number.
size_t NumberSize(std::string_view rest, bool after_word) {
  const auto digits = [&](size_t from, std::string_view set) {
    return std::min(rest.find_first_not_of(set, from), rest.size());
  };
  if (rest.starts_with("0x")) return digits(2, "0123456789abcdefABCDEF");
  if (std::isdigit(static_cast<unsigned char>(rest.front())) != 0) return digits(0, "0123456789");
  constexpr std::string_view kNames =
      "Sun Mon Tue Wed Thu Fri Sat Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ";
  constexpr size_t kSize = 3;
  if (after_word || rest.size() < kSize || (rest.size() > kSize && IsLetterOrDigit(rest[kSize])))
    return 0;
  return kNames.find(std::string(rest.substr(0, kSize)) + " ") == kNames.npos ? 0 : kSize;
}

struct DiffLine {
  char mark;
  const std::string* text;
};

// Finds the unchanged lines by the longest common subsequence.
std::vector<DiffLine> DiffMiddle(const std::vector<std::string>& a,
                                 const std::vector<std::string>& b, size_t begin, size_t end_a,
                                 size_t end_b) {
  std::vector<DiffLine> diff;
  const size_t rows = end_a - begin;
  const size_t columns = end_b - begin;
  const bool aligned = (rows + 1) * (columns + 1) <= kTableMax;
  std::vector<uint32_t> longest(aligned ? (rows + 1) * (columns + 1) : 0);
  const auto at = [&](size_t i, size_t j) -> uint32_t& { return longest[i * (columns + 1) + j]; };
  for (size_t i = aligned ? rows : 0; i-- > 0;) {
    for (size_t j = columns; j-- > 0;) {
      at(i, j) = a[begin + i] == b[begin + j] ? at(i + 1, j + 1) + 1
                                              : std::max(at(i + 1, j), at(i, j + 1));
    }
  }
  size_t i = 0;
  size_t j = 0;
  while (i < rows || j < columns) {
    if (aligned && i < rows && j < columns && a[begin + i] == b[begin + j]) {
      diff.push_back({' ', &a[begin + i++]});
      ++j;
    } else if (i < rows && (!aligned || j == columns || at(i + 1, j) >= at(i, j + 1))) {
      diff.push_back({'-', &a[begin + i++]});
    } else {
      diff.push_back({'+', &b[begin + j++]});
    }
  }
  return diff;
}

}  // namespace

LineShape ShapeOf(std::string_view line) {
  LineShape shape;
  bool after_word = false;
  while (!line.empty()) {
    const size_t size = NumberSize(line, after_word);
    if (size > 0) shape.numbers.push_back(line.substr(0, size));
    shape.text += size > 0 ? '#' : line.front();
    after_word = size == 0 && IsLetterOrDigit(line.front());
    line.remove_prefix(std::max<size_t>(size, 1));
  }
  return shape;
}

std::vector<std::string> VaryingNumbers::Learn(std::string_view a, std::string_view b,
                                               const VaryingNumbers* except) {
  // Compare the nth line of a shape with the nth line of the same shape in the other text.
  const std::vector<std::string> others = SplitLines(b);
  std::map<std::string, std::vector<LineShape>> of_b;
  for (const std::string& line : others) {
    LineShape shape = ShapeOf(line);
    of_b[shape.text].push_back(std::move(shape));
  }
  std::map<std::string, size_t> met;
  std::vector<std::string> learned;
  for (const std::string& line : SplitLines(a)) {
    const LineShape shape = ShapeOf(line);
    const std::vector<LineShape>& same = of_b[shape.text];
    const size_t nth = met[shape.text]++;
    if (nth >= same.size()) continue;
    for (size_t i = 0; i < shape.numbers.size(); ++i) {
      if (shape.numbers[i] == same[nth].numbers[i]) continue;
      if (except != nullptr && except->Has(shape.text, i)) continue;
      std::set<size_t>& varying = varying_[shape.text];
      if (varying.empty()) learned.push_back(line);
      varying.insert(i);
    }
  }
  return learned;
}

std::string VaryingNumbers::Masked(const std::string& line) const {
  if (varying_.empty()) return line;
  const LineShape shape = ShapeOf(line);
  const auto varying = varying_.find(shape.text);
  if (varying == varying_.end()) return line;
  std::string masked;
  const char* rest = line.data();
  for (size_t i = 0; i < shape.numbers.size(); ++i) {
    const std::string_view number = shape.numbers[i];
    masked.append(rest, number.data());
    masked += varying->second.count(i) != 0 ? std::string_view("#") : number;
    rest = number.data() + number.size();
  }
  return masked.append(rest, line.data() + line.size());
}

LineCounts CountLines(std::string_view text, const IgnoredLines& ignored) {
  LineCounts counts;
  for (std::string& line : ComparedLines(text, ignored)) ++counts[std::move(line)];
  return counts;
}

std::vector<std::string> MissingLines(const LineCounts& whole, const LineCounts& part) {
  std::vector<std::string> lacking;
  for (const auto& [line, count] : whole) {
    for (int64_t i = CountOf(part, line); i < count; ++i) lacking.push_back(line);
  }
  return lacking;
}

std::vector<std::string> LinesNotIn(const LineCounts& lines, const LineCounts& one,
                                    const LineCounts& other) {
  std::vector<std::string> rest;
  for (const auto& [line, count] : lines) {
    if (!one.contains(line) && !other.contains(line)) rest.push_back(line);
  }
  return rest;
}

std::string FirstDifference(std::string_view a, std::string_view b, const IgnoredLines& ignored) {
  const auto of_a = ComparedLines(a, ignored);
  const auto of_b = ComparedLines(b, ignored);
  for (size_t i = 0; i < std::max(of_a.size(), of_b.size()); ++i) {
    const std::string first = i < of_a.size() ? '"' + of_a[i] + '"' : "nothing";
    const std::string second = i < of_b.size() ? '"' + of_b[i] + '"' : "nothing";
    if (first != second) return std::string(first).append(" where another printed ").append(second);
  }
  return {};
}

std::string QuotedLine(const std::string& line) {
  constexpr size_t kMost = 100;
  std::string text = "\"";
  text.append(line, 0, kMost);
  if (line.size() > kMost) text += "...";
  text += '"';
  return text;
}

std::string QuotedLines(const std::vector<std::string>& lines) {
  std::string text = QuotedLine(lines.front());
  if (lines.size() > 1) text += " and " + Count(lines.size() - 1, "more line");
  return text;
}

std::string DiffOf(std::string_view before, std::string_view after) {
  const auto a = SplitLines(before);
  const auto b = SplitLines(after);
  const auto begin = static_cast<size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  size_t end_a = a.size();
  size_t end_b = b.size();
  while (end_a > begin && end_b > begin && a[end_a - 1] == b[end_b - 1]) {
    --end_a;
    --end_b;
  }
  std::string text;
  if (begin > 0) text += " " + a[begin - 1] + "\n";
  for (const DiffLine& line : DiffMiddle(a, b, begin, end_a, end_b)) {
    text += line.mark + *line.text + "\n";
  }
  if (end_a < a.size()) text += " " + a[end_a] + "\n";
  return text;
}

}  // namespace programs
}  // namespace cmapsim
