// Texts that are compiled in (see embed.bzl).
//
//   for (const EmbeddedText& text : kErrorPlanTexts) Parse(text.text, text.name);
#pragma once

#include <cstdio>
#include <cstdlib>
#include <span>
#include <string_view>
#include <utility>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace spec {

// A file that is compiled into the program.
struct EmbeddedText {
  std::string_view name;  // of the file, without its directory
  std::string_view text;
};
using EmbeddedTexts = std::span<const EmbeddedText>;

// Returns the description of a plan: its first line, "# ...". Empty: the first line is no comment.
[[nodiscard]] constexpr std::string_view FirstComment(std::string_view text) {
  if (!text.starts_with("# ")) return {};
  return text.substr(2, text.find('\n') - 2);
}

// Unwraps the result of parsing a compiled-in text. An error is a defect of cmapsim, and aborts.
template <typename T>
[[nodiscard]] T Embedded(ErrorOr<T> read) {
  if (read) return std::move(*read);
  std::fprintf(stderr, "internal error: cannot parse a built-in file: %s\n", read.error().c_str());
  std::abort();
}

}  // namespace spec
}  // namespace cmapsim
