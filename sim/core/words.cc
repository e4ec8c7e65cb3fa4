#include "sim/core/words.h"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <vector>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {
namespace {

constexpr size_t kLongestQuoted = 60;

// No known word is longer, and the time of Distance grows with the product of both lengths.
constexpr size_t kLongestGuess = 64;

// Levenshtein's distance: how many letters to insert, delete or replace. A word that only has two
// neighbours swapped has the distance 1.
size_t Distance(std::string_view left, std::string_view right) {
  const auto at = static_cast<size_t>(std::ranges::mismatch(left, right).in1 - left.begin());
  std::string swapped(left);
  if (at + 1 < left.size()) std::swap(swapped[at], swapped[at + 1]);
  if (swapped != left && swapped == right) return 1;
  std::vector<size_t> row(right.size() + 1);
  std::iota(row.begin(), row.end(), size_t{0});
  for (size_t i = 0; i < left.size(); ++i) {
    size_t diagonal = row[0];
    row[0] = i + 1;
    for (size_t j = 0; j < right.size(); ++j) {
      const size_t replaced = diagonal + (left[i] == right[j] ? 0 : 1);
      diagonal = row[j + 1];
      row[j + 1] = std::min({replaced, row[j] + 1, diagonal + 1});
    }
  }
  return row.back();
}

// Whether `candidate` has all parts of `word`, in the same order: service.process.kill has those of
// service.kill, and CS_ERR_TRY_AGAIN has those of TRY_AGAIN.
bool HasAllPartsOf(std::string_view candidate, std::string_view word) {
  constexpr std::string_view kSeparators = "._-";
  while (!word.empty()) {
    const std::string_view part = TakeTo(word, kSeparators);
    bool found = false;
    while (!found && !candidate.empty()) found = TakeTo(candidate, kSeparators) == part;
    if (!found) return false;
  }
  return true;
}

// The shortest known word that has all parts of `word`.
std::optional<std::string_view> ShortestWordWithAllPartsOf(
    std::string_view word, std::span<const std::string_view> known) {
  constexpr size_t kShortestPart = 3;
  std::optional<std::string_view> found;
  if (word.size() < kShortestPart) return found;
  for (const std::string_view candidate : known) {
    const bool shorter = !found || candidate.size() < found->size();
    if (shorter && HasAllPartsOf(candidate, word)) found = candidate;
  }
  return found;
}

}  // namespace

std::optional<std::string_view> NearestWord(std::string_view word,
                                            std::span<const std::string_view> known) {
  if (word.size() > kLongestGuess) return std::nullopt;
  const auto same_letter = [](char a, char b) { return (a | ' ') == (b | ' '); };
  for (const std::string_view candidate : known) {
    if (std::ranges::equal(word, candidate, same_letter)) return candidate;
  }
  std::optional<std::string_view> nearest;
  size_t nearest_distance = std::max<size_t>(word.size() / 3, 1) + 1;
  for (const std::string_view candidate : known) {
    const size_t distance = Distance(word, candidate);
    if (distance >= nearest_distance || distance >= candidate.size()) continue;
    nearest = candidate;
    nearest_distance = distance;
  }
  return nearest ? nearest : ShortestWordWithAllPartsOf(word, known);
}

std::string Suggestion(std::string_view word, std::span<const std::string_view> known) {
  if (const auto nearest = NearestWord(word, known)) {
    return "did you mean \"" + std::string(*nearest) + "\"?";
  }
  // Shorten a long list, because hundreds of words are not readable.
  constexpr size_t kMostListed = 60;
  constexpr size_t kListedOfMore = 12;
  if (known.size() <= kMostListed) return "expected one of " + JoinWords(known);
  return "expected one of " + JoinWords(known.first(kListedOfMore)) + " and " +
         std::to_string(known.size() - kListedOfMore) + " more";
}

std::string JoinWords(std::span<const std::string_view> words) {
  std::string text;
  for (const std::string_view word : words) {
    if (!text.empty()) text += ", ";
    text += word;
  }
  return text;
}

std::string Quoted(std::string_view text) {
  std::string quoted = "\"";
  for (const char& c : text.substr(0, kLongestQuoted)) {
    if (c == ' ' || (c > ' ' && c <= '~')) {
      quoted += c;
    } else {
      AppendEscaped({&c, 1}, quoted);
    }
  }
  if (text.size() > kLongestQuoted) quoted += "...";
  return quoted + '"';
}

}  // namespace core
}  // namespace cmapsim
