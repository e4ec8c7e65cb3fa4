#include "sim/core/match/pattern.h"

#include <array>

namespace cmapsim {
inline namespace core {

ErrorOr<Pattern> Pattern::Parse(const std::string& text, Case letters) {
  auto compiled = std::make_unique<regex_t>();
  const int flags = REG_EXTENDED | (letters == Case::kIgnored ? REG_ICASE : 0);
  if (const int error = regcomp(compiled.get(), text.c_str(), flags); error != 0) {
    std::array<char, 128> reason = {};
    regerror(error, compiled.get(), reason.data(), reason.size());
    return Error(reason.data());
  }
  const auto release = [](regex_t* regex) {
    regfree(regex);
    delete regex;
  };
  return Pattern(std::shared_ptr<const regex_t>(compiled.release(), release));
}

std::string Pattern::FirstIn(const std::string& text) const {
  const regmatch_t found = Find(text);
  if (found.rm_so < 0) return {};
  return text.substr(static_cast<size_t>(found.rm_so),
                     static_cast<size_t>(found.rm_eo - found.rm_so));
}

// With REG_STARTEND the text may contain NULs.
regmatch_t Pattern::Find(const std::string& text) const {
  regmatch_t match = {0, static_cast<regoff_t>(text.size())};
  const bool found = regexec(compiled_.get(), text.c_str(), 1, &match, REG_STARTEND) == 0;
  return found ? match : regmatch_t{-1, -1};
}

}  // namespace core
}  // namespace cmapsim
