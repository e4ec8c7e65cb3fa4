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

[[nodiscard]] std::vector<std::string> CallFunctions();

// What the name of a CPG group should have been. Empty: it is right.
[[nodiscard]] std::string_view MistakeOfGroup(std::string_view name);

// A semicolon or the end of a line ends a call.
[[nodiscard]] ErrorOr<std::vector<ClientCall>> ParseCalls(std::string_view text);
// Of a text that ParseCalls has accepted.
[[nodiscard]] std::vector<ClientCall> CallsIn(std::string_view text);
[[nodiscard]] bool ExpectsAnswers(std::string_view text);
[[nodiscard]] std::string WithoutExpectations(std::string_view text);

}  // namespace plan
}  // namespace cmapsim
