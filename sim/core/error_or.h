// What a function returns that may fail: a value, or an error.
//
//   ErrorOr<Plan> ParsePlan(std::string_view text, std::string_view file_name);
//   ...
//   if (!known) return Error(AtPlace(file_name, 7, 12, "unknown operation dispatsh"));
//   if (!opened) return Error(opened.error());      // handed on
//
// An error is a text for people. It says where it is, what is wrong there, what was expected, and
// what to do. Nothing throws, and no empty text stands for success.
#pragma once

#include <cerrno>
#include <cstring>
#include <string>
#include <tl/expected.hpp>
#include <utility>

namespace cmapsim {
inline namespace core {

template <typename T>
using ErrorOr = tl::expected<T, std::string>;

// The failed result of a function that returns ErrorOr.
[[nodiscard]] inline tl::unexpected<std::string> Error(std::string text) {
  return tl::unexpected<std::string>(std::move(text));
}

// An error with the text "WHAT: " and the description of the current errno.
[[nodiscard]] inline tl::unexpected<std::string> SystemError(const std::string& what) {
  return Error(what + ": " + std::strerror(errno));
}

}  // namespace core
}  // namespace cmapsim
