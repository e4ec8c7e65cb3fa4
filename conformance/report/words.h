// Words and colours that the reports share.
//
//   VerdictCounts counts;
//   ++counts[Verdict::kPass];
//   CountsInWords(counts, &VerdictName)      // "1 pass"
//   Painted("pass", Verdict::kPass, {.colour = true})
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "conformance/judge/verdict.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {

// How a text report is formatted: colour, width and amount of detail.
struct TextOptions {
  bool colour = false;
  // The widest line; longer ones are wrapped between words. 0: no limit.
  size_t width = 0;
  // Adds to the matrix of error codes each plan that shows a code, and each reason why no plan can.
  bool error_details = false;
  // Shows the situations, and all clauses that lack evidence with all of their parts.
  bool verbose = false;
  std::string directory = {};  // paths below it are shown as relative ones; empty: none are
};

// All verdicts, in the order of reports.
inline constexpr std::array<Verdict, 8> kAllVerdicts = {
    Verdict::kPass,  Verdict::kFail,         Verdict::kExpectedFail, Verdict::kUnexpectedPass,
    Verdict::kFlaky, Verdict::kInconclusive, Verdict::kNotReached,   Verdict::kSkipped};

using VerdictCounts = std::map<Verdict, size_t>;

// "12 pass, 1 fail". `word` names a verdict.
[[nodiscard]] std::string CountsInWords(VerdictCounts counts, const auto& word) {
  std::string text;
  for (const Verdict verdict : kAllVerdicts) {
    if (counts[verdict] == 0) continue;
    AddListed(text, (std::to_string(counts[verdict]) + " ").append(word(verdict)));
  }
  return text;
}

// Gives the text the colour of the verdict. Pad it first: a terminal does not show the codes.
[[nodiscard]] inline std::string Painted(const std::string& text, Verdict verdict,
                                         const TextOptions& options) {
  if (!options.colour) return text;
  const bool unsure = verdict == Verdict::kExpectedFail || verdict == Verdict::kFlaky ||
                      verdict == Verdict::kInconclusive;
  const char* const code = verdict == Verdict::kPass ? "\x1b[32m"
                           : IsFinding(verdict)      ? "\x1b[1;31m"
                           : unsure                  ? "\x1b[33m"
                                                     : "\x1b[2m";
  return code + text + "\x1b[0m";
}

[[nodiscard]] inline std::string InRed(const std::string& text, const TextOptions& options) {
  return options.colour ? "\x1b[31m" + text + "\x1b[0m" : text;
}

}  // namespace report
}  // namespace cmapsim
