#include "sim/api/fuzz/search/counters.h"

#include <algorithm>
#include <cstring>
#include <set>
#include <string>

#include "sim/api/fuzz/engine.h"
#include "sim/api/fuzz/refusal.h"
#include "sim/api/fuzz/search/evidence.h"
#include "sim/host/injection/caller.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): libgcc's; the last of the bases is the function
extern "C" const uint32_t* _Unwind_Find_FDE(const void* address, std::array<char*, 3>* bases);

namespace cmapsim {
inline namespace fuzz {
namespace {

// The address that the four bytes at `at` of an instruction of x86-64 give, relative to their end.
const char* RelativeTarget(const char* at) {
  int32_t offset = 0;
  std::memcpy(&offset, at, sizeof offset);
  return at + sizeof offset + offset;
}

// The function that has reached libcmap may have done so by a jump, as its last act.
const char* CallerOf(const LoadedFile& file, const char* return_address) {
  const char* const call = return_address - 5;
  const char* const callee = RelativeTarget(call + 1);
  if (*call != '\xe8' || !file.Contains(callee)) return call;
  // An entry of the PLT is an indirect jump, behind at most endbr64 and a prefix.
  const bool is_import = std::string_view(callee, 7).find("\xff\x25") != std::string_view::npos;
  return is_import ? call : callee;
}

// Without a table for unwinding, the code before that address must stand for the function.
std::span<const char> FunctionAt(const LoadedFile& file, const char* address) {
  constexpr int kLongFunction = 1 << 14;
  std::array<char*, 3> bases = {};
  if (const uint32_t* const entry = _Unwind_Find_FDE(address, &bases)) return {bases[2], entry[3]};
  const char* begin = address - kLongFunction;
  while (!file.Contains(begin)) ++begin;
  return {begin, address + 1};
}

// libFuzzer gets a table that has the address of each function with counters, and then a 1.
bool IsInTableOfLibFuzzer(const LoadedFile& file, std::span<const char> function) {
  return std::ranges::any_of(file.Segments(), [function](Memory segment) {
    const auto words = WordsOf(segment);
    return std::ranges::adjacent_find(words, [function](char* address, char* flags) {
             return reinterpret_cast<uintptr_t>(flags) == 1 && address >= function.data() &&
                    address < function.data() + function.size();
           }) != words.end();
  });
}

// AFL++ has no table. The function loads the address of the counters, directly or through the GOT.
bool UsesCountersOfAfl(const LoadedFile& file, std::span<const char> function) {
  const char* const variable = reinterpret_cast<char*>(TheEngine().afl_counters);
  for (size_t i = 0; i + sizeof(uint32_t) <= function.size(); ++i) {
    uint32_t absolute = 0;
    std::memcpy(&absolute, &function[i], sizeof absolute);
    const char* const target = RelativeTarget(&function[i]);
    if (target == variable || absolute == reinterpret_cast<uintptr_t>(variable)) return true;
    const auto slot = WordsOf(MemoryOf(target, sizeof(char*)));
    if (!slot.empty() && file.Contains(target) && slot[0] == variable) return true;
  }
  return false;
}

}  // namespace

void NoteCaller(const void* return_address) {
  static auto& known = *new std::set<const void*>;
  if (TheEvidence().has_counters || !SharesEvidence() || !InClient()) return;
  const HarnessScope harness;
  if (!known.insert(return_address).second) return;
  for (const LoadedFile& file : LoadedFile::All()) {
    if (!file.Contains(return_address)) continue;
    const auto function =
        FunctionAt(file, CallerOf(file, static_cast<const char*>(return_address)));
    // A jump from another file cannot be followed.
    if (file.ImportsOne("cmap_") &&
        (TheEngine().afl_counters != nullptr ? UsesCountersOfAfl(file, function)
                                             : IsInTableOfLibFuzzer(file, function)))
      TheEvidence().has_counters = true;
  }
}

void NoteLibrariesWithoutCounters() {
  const char* const sign =
      TheEngine().afl_counters != nullptr ? "__afl_area_ptr" : "__sanitizer_cov_pcs_init";
  for (const LoadedFile& file : LoadedFile::All()) {
    if (*file.path() == '\0' || !file.ImportsOne("cmap_") || file.ImportsOne(sign)) continue;
    Say("note: " + std::string(file.path()) +
        " calls libcmap and has no coverage counters, so the search is blind to its code; build it "
        "with cmapsim-cc");
  }
}

}  // namespace fuzz
}  // namespace cmapsim
