#include "sim/preload/facts/places.h"

#include <dlfcn.h>
#include <unwind.h>

#include <array>
#include <bitset>
#include <charconv>
#include <cstdint>
#include <string_view>

#include "sim/core/fnv.h"
#include "sim/core/text.h"
#include "sim/injection/counted/world_client.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace preload {
namespace {

struct KnownAddress {
  uintptr_t address = 0;
  int64_t site = 0;  // 0: in a library that is passed over
  std::bitset<kLibcCallCount> noted;
};

// The table is static, so that the program's heap is the same as in runs that note no places.
std::array<KnownAddress, 8192> g_addresses;

// Returns a number that does not depend on where the file is loaded.
int64_t SiteAt(uintptr_t address) {
  constexpr std::array<std::string_view, 12> kPassedOver = {
      "libc.so",   "ld-linux",  "libstdc++", "libgcc_s",  "libqb.so",      "libcmap.so",
      "libcfg.so", "libcpg.so", "libquorum", "libffi.so", "libvotequorum", "libcorosync_common"};
  Dl_info info = {};
  Dl_info own = {};
  dladdr(reinterpret_cast<const void*>(&RecordCallSite), &own);
  if (dladdr(reinterpret_cast<const void*>(address - 1), &info) == 0 ||
      info.dli_fbase == own.dli_fbase || info.dli_fname == nullptr) {
    return 0;
  }
  const std::string_view file = BaseNameOf(info.dli_fname);
  if (BeginsWithOneOf(file, kPassedOver)) return 0;
  const uint64_t hash = Fnv(file, address - reinterpret_cast<uintptr_t>(info.dli_fbase));
  return static_cast<int64_t>(hash >> 1 | 1);
}

// Null: the table is too full.
KnownAddress* FindAddress(uintptr_t address) {
  constexpr size_t kTries = 64;
  for (size_t i = 0; i < kTries; ++i) {
    KnownAddress& known = g_addresses[(address + i) % g_addresses.size()];
    if (known.address == 0) known = {address, SiteAt(address), {}};
    if (known.address == address) return &known;
  }
  return nullptr;
}

_Unwind_Reason_Code FindOwnFrame(_Unwind_Context* context, void* found) {
  const uintptr_t address = _Unwind_GetIP(context);
  KnownAddress* const known = address == 0 ? nullptr : FindAddress(address);
  if (known != nullptr && known->site == 0) return _URC_NO_REASON;
  *static_cast<KnownAddress**>(found) = known;
  return _URC_END_OF_STACK;
}

}  // namespace

void RecordCallSite(LibcCall call) {
  const UntimedCalls unnoticed;
  KnownAddress* known = nullptr;
  _Unwind_Backtrace(&FindOwnFrame, static_cast<void*>(&known));
  const auto index = static_cast<size_t>(call);
  if (known == nullptr || known->noted[index] || !RunningThread().of_program) return;
  known->noted[index] = true;

  ProgramState& state = TheProgram();
  const NamedProgram& program = g_world_client->program;
  const auto next = [&state](FaultKind kind) {
    return state.points[static_cast<size_t>(kind)] + 1;
  };
  for (const std::string_view word :
       {std::string_view("place "), {program.name.data()}, {" "}, LibcCallName(call)}) {
    state.Note(word);
  }
  for (const int64_t number :
       {known->site, program.counts[index], IsMainProcessOfProgram() ? state.counts[index] : 0,
        next(FaultKind::kServiceReplyError), next(FaultKind::kServiceAcceptRefuse),
        next(FaultKind::kServiceMulticastRefuse)}) {
    std::array<char, 24> text = {' '};
    state.Note(
        {text.data(), std::to_chars(text.data() + 1, text.data() + text.size(), number).ptr});
  }
  state.Note("\n");
}

}  // namespace preload
}  // namespace cmapsim
