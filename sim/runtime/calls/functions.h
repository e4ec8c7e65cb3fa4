// What each wrapped library function does with handles, from the table functions.inc.
//
//   FindWrapped("iter_init")->name      // "cmap_iter_init"
//   FindWrapped("cpg_join")->library    // ClientLibrary::kCpg
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/plan/corosync/library_functions.h"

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

// Handles of different libraries may have the same value.
enum class ClientLibrary : uint8_t { kCmap, kCpg, kQuorum, kVotequorum, kCfg };

struct LibraryNames {
  std::string_view prefix;  // of its functions
  std::string_view file;
};
inline constexpr auto kLibraryNames =
    std::to_array<LibraryNames>({{"cmap_", "libcmap.so.4"},
                                 {"cpg_", "libcpg.so.4"},
                                 {"quorum_", "libquorum.so.5"},
                                 {"votequorum_", "libvotequorum.so.8"},
                                 {"corosync_cfg_", "libcfg.so.7"}});
[[nodiscard]] constexpr std::string_view FileOf(ClientLibrary library) {
  return kLibraryNames[static_cast<size_t>(library)].file;
}
[[nodiscard]] constexpr std::optional<ClientLibrary> LibraryOf(std::string_view function) {
  for (size_t i = 0; i < kLibraryNames.size(); ++i) {
    if (function.starts_with(kLibraryNames[i].prefix)) return static_cast<ClientLibrary>(i);
  }
  return std::nullopt;
}

struct WrappedFunction {
  std::string_view name;
  HandleEffect effect;
  HandleKind kind;

  LibraryFunction id = *FindLibraryFunction(name);
  ClientLibrary library = *LibraryOf(name);
  std::optional<Op> op = OperationOf(name);
  std::string_view word = WordInTrace(name);
  bool dispatches = name.ends_with("_dispatch");
  bool allocates_for_caller = name == "cmap_get_string" || name == "corosync_cfg_ring_status_get";

  [[nodiscard]] constexpr bool Connects() const {
    return effect == HandleEffect::kOpens && kind == HandleKind::kConnection;
  }
  [[nodiscard]] constexpr bool Disconnects() const {
    return effect == HandleEffect::kCloses && kind == HandleKind::kConnection;
  }
};

inline constexpr WrappedFunction kWrappedFunctions[] = {
#define WRAPPED(function, effect, kind, ...) {#function, HandleEffect::effect, HandleKind::kind},
#include "sim/runtime/functions/functions.inc"
};

// Finds a function by its word in a trace. Null: there is none.
[[nodiscard]] constexpr const WrappedFunction* FindWrapped(std::string_view word) {
  for (const WrappedFunction& function : kWrappedFunctions) {
    if (function.word == word) return &function;
  }
  return nullptr;
}

// Why the wrapper aborts a client that sends in two threads at once.
inline constexpr char kConcurrentMulticast[] =
    "concurrent multicast: two threads are inside cpg_mcast_joined on one handle, which corrupts "
    "or loses messages; protect the call with a lock";

}  // namespace runtime
}  // namespace cmapsim
