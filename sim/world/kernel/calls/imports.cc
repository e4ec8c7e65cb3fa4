#include "sim/world/kernel/calls/imports.h"

#include <elf.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <span>
#include <string_view>
#include <utility>

#include "sim/world/kernel/calls/zeros.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {
namespace {

struct LoadedObject {
  uint64_t begin;
  uint64_t end;

  [[nodiscard]] bool Has(uint64_t address) const { return begin <= address && address < end; }
};
// The loaded objects that BindObject has not patched yet. A free entry is all zeros.
std::array<LoadedObject, 128> unbound_objects;
LoadedObject libc_object;
int (*try_spin_lock)(void* lock);

// libqb's log thread writes while it holds a spin lock, and so can lose its turn. A thread that
// waited for that lock without a system call would keep the turn for ever.
int YieldingSpinLock(void* lock) {
  while (try_spin_lock(lock) != 0) YieldAsProgram();
  return 0;
}

// Of libqb, whose messages begin with their id.
long (*send_and_receive)(void* connection, const iovec* request, uint32_t parts, void* response,
                         size_t size, int32_t timeout);

// libcpg repeats a join or a leave at once while the last one is under way. It and the daemon would
// only answer each other, so time would never move, and the token never come.
// So each retry takes 10 ms. This works only if libcpg is linked with BIND_NOW, as Debian's is.
long SendRequestAndPauseIfBusy(void* connection, const iovec* request, uint32_t parts,
                               void* response, size_t size, int32_t timeout) {
  constexpr int32_t kLeave = 1;  // the id of a leave request; that of a join is 0
  constexpr size_t kPlaceOfError = 4;
  constexpr int32_t kErrBusy = 10;
  // Forward other requests by a tail call, so that this function stays out of their call stacks.
  if (*static_cast<const int32_t*>(request->iov_base) > kLeave)
    return send_and_receive(connection, request, parts, response, size, timeout);
  const long result = send_and_receive(connection, request, parts, response, size, timeout);
  if (result > 0 && static_cast<const int32_t*>(response)[kPlaceOfError] == kErrBusy)
    WorkAsProgram(10 * kMillisecond);
  return result;
}

using DynamicValues = std::array<uint64_t, DT_NUM>;

// The object's dynamic section, indexed by tag. glibc has turned its offsets into addresses.
DynamicValues DynamicValuesOf(uint64_t base) {
  DynamicValues values = {};
  const auto& header = *reinterpret_cast<const Elf64_Ehdr*>(base);
  if (std::memcmp(header.e_ident, ELFMAG, SELFMAG) != 0 || header.e_type != ET_DYN) return values;
  const std::span segments(reinterpret_cast<const Elf64_Phdr*>(base + header.e_phoff),
                           header.e_phnum);
  const auto dynamic = std::ranges::find(segments, Elf64_Word{PT_DYNAMIC}, &Elf64_Phdr::p_type);
  if (dynamic == segments.end()) return values;
  for (const auto* entry = reinterpret_cast<const Elf64_Dyn*>(base + dynamic->p_vaddr);
       entry->d_tag != DT_NULL; ++entry) {
    if (entry->d_tag < DT_NUM) values[static_cast<size_t>(entry->d_tag)] = entry->d_un.d_val;
  }
  return values;
}

void BindObject(const LoadedObject& object) {
  const DynamicValues values = DynamicValuesOf(object.begin);
  if (!object.Has(values[DT_STRTAB])) return;
  const auto* const names = reinterpret_cast<const char*>(values[DT_STRTAB]);
  const std::string_view library = names + values[DT_SONAME];
  // The C library is relocated before its users, so `libc_object` is set before they need it.
  if (library == "libc.so.6") {
    libc_object = object;
    return;
  }
  const bool is_libqb = library.starts_with("libqb.so");
  const bool is_bound = (values[DT_FLAGS] & DF_BIND_NOW) != 0;
  if (!(is_bound || is_libqb) || !object.Has(values[DT_JMPREL])) return;
  const auto* const symbols = reinterpret_cast<const Elf64_Sym*>(values[DT_SYMTAB]);
  for (const Elf64_Rela& call : std::span(reinterpret_cast<const Elf64_Rela*>(values[DT_JMPREL]),
                                          values[DT_PLTRELSZ] / sizeof(Elf64_Rela))) {
    const char* const name = names + symbols[ELF64_R_SYM(call.r_info)].st_name;
    auto& slot = *reinterpret_cast<uint64_t*>(object.begin + call.r_offset);
    if ((*name == 'm' || *name == 'c') && is_bound && libc_object.Has(slot))
      BindLazyZeros(name, slot);
    if (*name == 'q' && library.starts_with("libcpg.so") &&
        name == std::string_view("qb_ipcc_sendv_recv")) {
      send_and_receive = reinterpret_cast<decltype(send_and_receive)>(slot);
      slot = reinterpret_cast<uint64_t>(&SendRequestAndPauseIfBusy);
    }
    if (*name != 'p' || !is_libqb) continue;
    // libqb also imports pthread_spin_trylock, which YieldingSpinLock needs.
    const std::string_view function = name;
    if (function == "pthread_spin_trylock") try_spin_lock = reinterpret_cast<int (*)(void*)>(slot);
    if (function == "pthread_spin_lock") slot = reinterpret_cast<uint64_t>(&YieldingSpinLock);
  }
}

}  // namespace

void NoteLoadedObject(uint64_t begin, uint64_t size) {
  if (!TheConfig().lazy_zeros) return;
  auto* const free = std::ranges::find(unbound_objects, uint64_t{0}, &LoadedObject::end);
  if (free != unbound_objects.end()) *free = {begin, begin + size};
}

void ReplaceImports(uint64_t address) {
  if (!TheConfig().lazy_zeros) return;
  auto* const object = std::ranges::find_if(
      unbound_objects, [&](const LoadedObject& one) { return one.Has(address); });
  if (object != unbound_objects.end()) BindObject(std::exchange(*object, {}));
}

}  // namespace kernel
}  // namespace cmapsim
