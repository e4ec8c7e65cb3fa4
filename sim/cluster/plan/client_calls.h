// The text of a step `call`: functions of corosync's libraries, which one process calls in turn.
//
//   ParseCalls("cpg_join app -> CS_OK; cpg_dispatch 1s")->size() == 2
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace plan {

// One parsed call of a library function, with the answer that the plan expects.
struct ClientCall {
  std::string function;
  std::vector<std::string> arguments = {};
  // Words that its answer must have. "a|b" takes either.
  std::vector<std::string> expected = {};

  [[nodiscard]] uint32_t number(size_t argument) const;
  // The key of CMAP that it sets or deletes. Empty: there is none.
  [[nodiscard]] std::string_view changed_key() const;
  // The function and its arguments.
  [[nodiscard]] std::string text() const;
};

// The names of all functions that a step `call` can call.
[[nodiscard]] std::vector<std::string> CallFunctions();

// Checks the name of a CPG group. Returns what was expected, such as "one word"; empty if valid.
[[nodiscard]] std::string_view ExpectedOfGroupName(std::string_view name);

// Parses the text into its calls. A semicolon or the end of a line ends a call.
[[nodiscard]] ErrorOr<std::vector<ClientCall>> ParseCalls(std::string_view text);
// Like ParseCalls, for a text that is known to be valid.
[[nodiscard]] std::vector<ClientCall> CallsIn(std::string_view text);
// Whether any call in the text has an expected answer ("-> CS_OK").
[[nodiscard]] bool ExpectsAnswers(std::string_view text);
// The same calls without their expected answers.
[[nodiscard]] std::string WithoutExpectations(std::string_view text);

}  // namespace plan
}  // namespace cmapsim
