// Makes a wrapping function of each row of functions.inc.
//
//   CMAPSIM_DEFINE(function, parameters) {    // as the definition of the macro WRAPPED
//     return CMAPSIM_WRAP(binding, real_function, function, parameters, __VA_ARGS__);
//   }
//
// `binding` is a CallWrapper with two more functions, which may use any type for `saved`:
//
//   auto saved = binding.BeforeLibrary(call);
//   binding.AfterLibrary(call, result, saved);
#pragma once

#include <corosync/cmap.h>

#include <cstdint>

#include "sim/injection/definitions.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"
#include "sim/runtime/calls/cmap_callbacks.h"
#include "sim/runtime/calls/cmap_fields.h"
#include "sim/runtime/calls/other_callbacks.h"
#include "sim/runtime/calls/other_fields.h"
#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace runtime {

template <LibraryFunction kId>
inline constexpr const WrappedFunction& kWrapped = kWrappedFunctions[static_cast<size_t>(kId)];

// It is inlined, so that users see only one frame of cmapsim between their code and the library.
[[gnu::always_inline]] inline cs_error_t WrapCall(auto& binding, LibraryCall call, const auto& real,
                                                  const auto& inputs, const auto& outputs,
                                                  const auto& wrap_callbacks) {
  binding.Begin(call);
  const ClientLibrary library = call.function.library;
  if (CallLine line(binding, '>', call.number, library); line)
    inputs(line.Word(call.function.word));
  if (call.is_of_client) wrap_callbacks(call);
  const OnlySender sender(binding, call);
  binding.EnterLibrary(call);
  const auto saved = binding.BeforeLibrary(call);
  const cs_error_t result = call.injected != 0 ? call.injected : real();
  binding.RecordHandles(call, result);
  binding.AfterLibrary(call, result, saved);
  binding.LeaveLibrary(call);
  if (CallLine line(binding, '<', call.number, library); line) {
    line.Word(CsErrorName(result));
    if (result == CS_OK) outputs(line);
  }
  binding.End(call);
  return result;
}

}  // namespace runtime
}  // namespace cmapsim

// NOLINTBEGIN(bugprone-macro-parentheses): lists of names, and statements
#define CMAPSIM_FIELDS(fields)           \
  [&]([[maybe_unused]] CallLine& line) { \
    using enum HandleKind;               \
    fields;                              \
  }

#define CMAPSIM_WRAPPED(function) kWrapped<*FindLibraryFunction(#function)>

// The arguments from `parameters` on are the columns of a row.
#define CMAPSIM_WRAP(binding, real, function, parameters, arguments, inputs, outputs, ...)    \
  WrapCall(                                                                                   \
      binding,                                                                                \
      {CMAPSIM_WRAPPED(function), CallArguments{CMAPSIM_LIST arguments},                      \
       __builtin_return_address(0), reinterpret_cast<uintptr_t>(__builtin_frame_address(0))}, \
      [&] { return real parameters; }, CMAPSIM_FIELDS(inputs), CMAPSIM_FIELDS(outputs),       \
      [&]([[maybe_unused]] LibraryCall& call) { __VA_ARGS__; })
// NOLINTEND(bugprone-macro-parentheses)
