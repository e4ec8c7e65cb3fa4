// What each wrapped library function does with handles, from the table functions.inc.
//
//   FindWrapped(Op::kIterInit)->name      // "cmap_iter_init"
//   FindWrapped(Op::kIterInit)->effect    // HandleEffect::kOpens
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace runtime {

enum class HandleKind : uint8_t { kConnection, kIterator, kTracker };

// How traces and reports name a handle of one kind.
struct HandleWords {
  std::string_view noun;
  std::string_view field;
  std::string_view prefix;  // of its number, as in handle=h1
};
inline constexpr auto kHandleWords = std::to_array<HandleWords>(
    {{"connection", "handle", "h"}, {"iterator", "iter", "i"}, {"tracker", "track", "k"}});
[[nodiscard]] constexpr const HandleWords& WordsFor(HandleKind kind) {
  return kHandleWords[static_cast<size_t>(kind)];
}

enum class HandleEffect : uint8_t { kUses, kOpens, kCloses };

struct WrappedFunction {
  Op op;
  std::string_view name;
  HandleEffect effect;
  HandleKind kind;

  [[nodiscard]] constexpr bool Connects() const {
    return effect == HandleEffect::kOpens && kind == HandleKind::kConnection;
  }
  [[nodiscard]] constexpr bool Disconnects() const {
    return effect == HandleEffect::kCloses && kind == HandleKind::kConnection;
  }
};

inline constexpr WrappedFunction kWrappedFunctions[] = {
#define WRAPPED(function, op, effect, kind, ...) \
  {Op::op, #function, HandleEffect::effect, HandleKind::kind},
#include "sim/runtime/calls/functions.inc"
};

// Null if the operation is no wrapped function.
[[nodiscard]] constexpr const WrappedFunction* FindWrapped(Op op) {
  for (const WrappedFunction& function : kWrappedFunctions) {
    if (function.op == op) return &function;
  }
  return nullptr;
}

}  // namespace runtime
}  // namespace cmapsim
