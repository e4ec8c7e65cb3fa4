#include "conformance/spec/versions.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <cstring>

namespace cmapsim {
inline namespace spec {
namespace {

constexpr std::string_view kTo = "..";

bool IsDigit(char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; }

// Returns {3, 1, 7} for "3.1.7-1+deb12u2". Empty: the text does not begin with a number.
std::vector<uint64_t> NumbersOf(std::string_view version) {
  std::vector<uint64_t> numbers;
  version = BareVersion(version);
  while (!version.empty() && IsDigit(version.front())) {
    uint64_t number = 0;
    while (!version.empty() && IsDigit(version.front())) {
      number = number * 10 + static_cast<uint64_t>(version.front() - '0');
      version.remove_prefix(1);
    }
    numbers.push_back(number);
    if (version.empty() || version.front() != '.') break;
    version.remove_prefix(1);
  }
  return numbers;
}

bool IsBuildOf(std::string_view build, std::string_view version) {
  build = BareVersion(build);
  version = BareVersion(version);
  if (!build.starts_with(version)) return false;
  if (build.size() == version.size()) return true;
  const char next = build[version.size()];
  return next != '.' && !IsDigit(next);
}

}  // namespace

std::string_view BareVersion(std::string_view version) {
  if (version.size() > 2 && IsDigit(version[0]) && version[1] == ':') version.remove_prefix(2);
  const bool marked = version.starts_with('v') || version.starts_with('V');
  return marked && version.size() > 1 && IsDigit(version[1]) ? version.substr(1) : version;
}

bool IsVersion(std::string_view text) {
  text = BareVersion(text);
  const auto is_word = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; };
  const auto may_stand = [&](char c) { return is_word(c) || std::strchr(".-+~_^", c) != nullptr; };
  if (text.empty() || !IsDigit(text.front()) || !is_word(text.back()) ||
      !std::all_of(text.begin(), text.end(), may_stand) || text.find(kTo) != text.npos ||
      text.ends_with(".x") || text.ends_with(".X")) {
    return false;
  }
  // After a dash, accept only a package revision (3.1.7-1.1), which has fewer numbers.
  const size_t dash = text.find('-');
  return dash == text.npos ||
         NumbersOf(text.substr(dash + 1)).size() < std::max<size_t>(NumbersOf(text).size(), 2);
}

bool AreVersions(std::string_view text) {
  const size_t to = text.find(kTo);
  if (to == text.npos) return IsVersion(text);
  const std::string_view first = text.substr(0, to);
  const std::string_view last = text.substr(to + kTo.size());
  return IsVersion(first) && IsVersion(last) && IsAtLeast(last, first);
}

bool IncludesVersion(const std::vector<std::string>& versions, std::string_view build) {
  if (build.empty()) return false;
  return std::any_of(versions.begin(), versions.end(), [build](std::string_view one) {
    const size_t to = one.find(kTo);
    if (to == one.npos) return IsBuildOf(build, one);
    return IsAtLeast(build, one.substr(0, to)) && IsAtLeast(one.substr(to + kTo.size()), build);
  });
}

bool IsAtLeast(std::string_view build, std::string_view version) {
  const std::vector<uint64_t> numbers = NumbersOf(build);
  return !numbers.empty() && numbers >= NumbersOf(version);
}

std::string VersionWords(const std::vector<std::string>& versions) {
  std::string words;
  for (const std::string& one : versions) {
    if (!words.empty()) words += ", ";
    const size_t to = one.find(kTo);
    words += to == one.npos ? one : one.substr(0, to) + " to " + one.substr(to + kTo.size());
  }
  return words;
}

}  // namespace spec
}  // namespace cmapsim
