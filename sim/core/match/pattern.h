// An extended regular expression, as grep -E takes it.
//
//   const auto limit = Pattern::Parse("limit [0-9]+");   // or the reason why it is wrong
//   limit->IsIn("the limit 7 is reached")                // true
//   limit->FirstIn("the limit 7 is reached")             // "limit 7"
//
// It wraps regcomp(3). Each file that uses <regex> takes seconds to compile.
#pragma once

#include <regex.h>

#include <memory>
#include <string>
#include <utility>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace core {

class Pattern {
 public:
  enum class Case { kMatters, kIgnored };
  [[nodiscard]] static ErrorOr<Pattern> Parse(const std::string& text,
                                              Case letters = Case::kMatters);

  [[nodiscard]] bool IsIn(const std::string& text) const { return Find(text).rm_so >= 0; }
  // The first part of the text that matches. Empty if there is none.
  [[nodiscard]] std::string FirstIn(const std::string& text) const;

 private:
  explicit Pattern(std::shared_ptr<const regex_t> compiled) : compiled_(std::move(compiled)) {}
  [[nodiscard]] regmatch_t Find(const std::string& text) const;

  std::shared_ptr<const regex_t> compiled_;
};

}  // namespace core
}  // namespace cmapsim
