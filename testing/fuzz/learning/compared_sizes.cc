#include "testing/fuzz/learning/compared_sizes.h"

#include <dlfcn.h>

#include <algorithm>
#include <array>

#include "testing/fuzz/inputs/cluster_actions.h"
#include "testing/fuzz/process/fresh_process.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr uint64_t kNoLength = 0x8d2f'61c4'7a39'b5e1;  // hardly any program compares with it
constexpr size_t kMostComparisons = 256;

constinit uint64_t g_delivered_length = kNoLength;
constinit std::array<const void*, kMostComparisons> g_comparisons = {};  // their return addresses
constinit std::array<uint32_t, kMostComparisons> g_sizes = {};
constinit size_t g_size_count = 0;

[[gnu::noinline]] void RecordComparedSize(const void* comparison, uint64_t size) {
  if (size == 0 || size >= kResizeLimit) return;
  const auto known = std::span(g_comparisons).first(g_size_count);
  const auto index = static_cast<size_t>(std::ranges::find(known, comparison) - known.begin());
  if (index == kMostComparisons) return;
  g_size_count = std::max(g_size_count, index + 1);
  g_comparisons[index] = comparison;
  g_sizes[index] = static_cast<uint32_t>(size);
}

}  // namespace

// clang calls these hooks of libFuzzer at each comparison. The wrappers end with a tail call, so
// libFuzzer sees the program's return address.
// NOLINTBEGIN(bugprone-reserved-identifier,bugprone-macro-parentheses): see allocations.h
#define CMAPSIM_COMPARISON_HOOKS(X)             \
  X(__sanitizer_cov_trace_cmp4, uint32_t)       \
  X(__sanitizer_cov_trace_cmp8, uint64_t)       \
  X(__sanitizer_cov_trace_const_cmp4, uint32_t) \
  X(__sanitizer_cov_trace_const_cmp8, uint64_t)

#define CMAPSIM_WRAP_HOOK(name, Number)                                                  \
  static void (*g_real##name)(Number, Number) = nullptr;                                 \
  extern "C" void __wrap_##name(Number one, Number other) {                              \
    if (one != other && (one == g_delivered_length || other == g_delivered_length))      \
      RecordComparedSize(__builtin_return_address(0), one ^ other ^ g_delivered_length); \
    g_real##name(one, other);                                                            \
  }
CMAPSIM_COMPARISON_HOOKS(CMAPSIM_WRAP_HOOK)

void FindComparisonHooks() {
#define CMAPSIM_FIND_HOOK(name, Number) \
  g_real##name = reinterpret_cast<decltype(g_real##name)>(dlsym(RTLD_DEFAULT, #name));
  CMAPSIM_COMPARISON_HOOKS(CMAPSIM_FIND_HOOK)
}

void WatchSizeComparisons(const LoadedFile& file) {
#define CMAPSIM_HOOK_ROW(name, Number) {#name, Address(&__wrap_##name)},
  if (IsOwnCode(file)) file.Rebind({CMAPSIM_COMPARISON_HOOKS(CMAPSIM_HOOK_ROW)});
}
// NOLINTEND(bugprone-reserved-identifier,bugprone-macro-parentheses)

void SetDeliveredLength(std::optional<size_t> length) {
  g_delivered_length = length.value_or(kNoLength);
}

std::span<const uint32_t> ComparedSizes() { return std::span(g_sizes).first(g_size_count); }

}  // namespace fuzz
}  // namespace cmapsim
