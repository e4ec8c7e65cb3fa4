// The names of the functions of corosync's libraries that the faults `libcmap.call.*` can hit.
//
//   NameOf(*FindLibraryFunction("cpg_join")) == "cpg_join"
//   OperationOf("cmap_get") == Op::kGet
#pragma once

#include <cstddef>
#include <iterator>
#include <optional>
#include <string_view>

#include "sim/plan/fault.h"
#include "sim/plan/operations.h"
#include "sim/plan/plan_fields.h"

namespace cmapsim {
inline namespace plan {

inline constexpr std::string_view kLibraryFunctionNames[] = {
#define WRAPPED(function, ...) #function,
#include "sim/runtime/functions/functions.inc"
};

[[nodiscard]] constexpr std::string_view NameOf(LibraryFunction function) {
  return kLibraryFunctionNames[static_cast<size_t>(function)];
}

[[nodiscard]] constexpr std::optional<LibraryFunction> FindLibraryFunction(std::string_view name) {
  for (size_t i = 0; i < std::size(kLibraryFunctionNames); ++i) {
    if (kLibraryFunctionNames[i] == name) return static_cast<LibraryFunction>(i);
  }
  return std::nullopt;
}

// The word for a call in a trace: "get" for cmap_get, and "cpg_join" for cpg_join.
[[nodiscard]] constexpr std::string_view WordInTrace(std::string_view function) {
  constexpr std::string_view kPrefix = "cmap_";
  return function.starts_with(kPrefix) ? function.substr(kPrefix.size()) : function;
}

// Only the functions of libcmap are also operations of plans.
[[nodiscard]] constexpr std::optional<Op> OperationOf(std::string_view function) {
  for (size_t i = 0; i < kOperations.size(); ++i) {
    if (kOperations[i].name == WordInTrace(function)) return static_cast<Op>(i);
  }
  return std::nullopt;
}

[[nodiscard]] inline bool TakesKey(LibraryFunction function) {
  const std::optional<Op> op = OperationOf(NameOf(function));
  return op && (FieldsOf(*op, Actor::kClient).takes & Bit(StepField::kKey)) != 0;
}

}  // namespace plan
}  // namespace cmapsim
