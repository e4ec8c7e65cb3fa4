#include "testing/fuzz/search/counters.h"

#include <dlfcn.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <set>
#include <string>

#include "sim/injection/caller.h"
#include "sim/runtime/calls/functions.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/search/evidence.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): libgcc's; the last of the bases is the function
extern "C" const uint32_t* _Unwind_Find_FDE(const void* address, std::array<char*, 3>* bases);

namespace cmapsim {
inline namespace fuzz {
namespace {

// The address that the four bytes at `at` of an instruction of x86-64 give, relative to their end.
const char* TargetOfRelativeOffset(const char* at) {
  int32_t offset = 0;
  std::memcpy(&offset, at, sizeof offset);
  return at + sizeof offset + offset;
}

// Returns an address in the function that has called libcmap. If that was a tail call, the return
// address belongs to its caller, so the target of the call instruction there is taken instead.
const char* CallerOf(const LoadedFile& file, const char* return_address) {
  const char* const call = return_address - 5;
  const char* const callee = TargetOfRelativeOffset(call + 1);
  if (*call != '\xe8' || !file.Contains(callee)) return call;
  // Recognise a PLT entry by its indirect jump, which follows at most endbr64 and a prefix.
  const bool is_import = std::string_view(callee, 7).find("\xff\x25") != std::string_view::npos;
  return is_import ? call : callee;
}

// Returns the code of the function that contains the address. It is empty if the function has no
// unwind table; cmapsim-cc gives each function one.
std::span<const char> FunctionAt(const char* address) {
  std::array<char*, 3> bases = {};
  if (const uint32_t* const entry = _Unwind_Find_FDE(address, &bases)) return {bases[2], entry[3]};
  return {};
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

// AFL++ has no such table, so this looks for an instruction that loads the address of its counters,
// directly or through the GOT.
bool UsesCountersOfAfl(const LoadedFile& file, std::span<const char> function) {
  const char* const variable = reinterpret_cast<char*>(TheEngine().afl_counters);
  for (size_t i = 0; i + sizeof(uint32_t) <= function.size(); ++i) {
    uint32_t absolute = 0;
    std::memcpy(&absolute, &function[i], sizeof absolute);
    const char* const target = TargetOfRelativeOffset(&function[i]);
    if (target == variable || absolute == reinterpret_cast<uintptr_t>(variable)) return true;
    const auto slot = WordsOf(MemoryOf(target, sizeof(char*)));
    if (!slot.empty() && file.Contains(target) && slot[0] == variable) return true;
  }
  return false;
}

// The executable, whose path is empty, always counts as having coverage counters.
bool HasCounters(const LoadedFile& file) {
  return *file.path() == '\0' ||
         file.HasImportWithPrefix(TheEngine().afl_counters != nullptr ? "__afl_area_ptr"
                                                                      : "__sanitizer_cov_pcs_init");
}

// "./program+0x1a2b", as addr2line takes it.
std::string FileAndOffsetOf(const char* code) {
  const LoadedFile file = LoadedFile::Containing(code).value_or(LoadedFile::Program());
  std::array<char, 24> offset;
  std::snprintf(offset.data(), offset.size(), "+%#zx",
                reinterpret_cast<uintptr_t>(code) - file.base());
  return std::string(*file.path() == '\0' ? program_invocation_name : file.path()) + offset.data();
}

bool CallsCorosync(const LoadedFile& file) {
  return std::ranges::any_of(kLibraryNames, [&file](const LibraryNames& library) {
    return file.HasImportWithPrefix(library.prefix);
  });
}

}  // namespace

void RecordWhetherCallerHasCounters(const void* return_address) {
  static auto& known = *new std::set<const void*>;
  Evidence& all = TheEvidence();
  if (!SharesEvidence() || !InClient()) return;
  // Stop examining callers once the evidence cannot change. Under AFL++ no note is printed for a
  // call without counters, and each forked process would examine the same calls again.
  if (all.has_counters && (all.has_blind_call || TheEngine().is_under_afl)) return;
  const HarnessScope harness;
  if (!known.insert(return_address).second) return;
  for (const LoadedFile& file : LoadedFile::All()) {
    // Skip a file that does not import corosync's functions: the real caller has then made a tail
    // call from another file, and cannot be identified.
    if (!file.Contains(return_address) || !CallsCorosync(file) || !HasCounters(file)) continue;
    const char* const caller = CallerOf(file, static_cast<const char*>(return_address));
    if (TheEngine().afl_counters != nullptr ? UsesCountersOfAfl(file, FunctionAt(caller))
                                            : IsInTableOfLibFuzzer(file, FunctionAt(caller))) {
      all.has_counters = true;
    } else if (!all.has_blind_call.exchange(true)) {
      all.blind_call.Set(FileAndOffsetOf(caller));
    }
  }
}

void ReportLibrariesWithoutCounters() {
  for (const LoadedFile& file : LoadedFile::All()) {
    if (!CallsCorosync(file) || HasCounters(file)) continue;
    Say("note: " + std::string(file.path()) +
        " calls corosync but has no coverage instrumentation, so the fuzzer gets no feedback from "
        "it; build it with cmapsim-cc");
  }
}

}  // namespace fuzz
}  // namespace cmapsim
