#include "sim/world/kernel/calls/shortcuts.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"

// R11 has the place of the program's `syscall`. The registers are pushed as in a gregset_t. The
// kernel is built for SSE2, so it changes no others than XMM0 to XMM15. The control words of the
// floating-point units are for a thread that goes on from a snapshot or a checkpoint.
asm(R"(
.text
1:
  jmp *%r11  # the stack for shortcuts is in use
.globl CmapsimShortcut
CmapsimShortcut:
  mov %gs:8, %rcx
  jrcxz 1b
  xchg %rcx, %rsp
  movq $0, %gs:8
  pushfq
  .irp name, r11, rcx, rcx, rax, rdx, rbx, rbp, rsi, rdi, r15, r14, r13, r12, r11, r10, r9, r8
  push %\name
  .endr
  mov %rsp, %rdi
  sub $272, %rsp
  .irp n, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15
  movaps %xmm\n, 16 * \n(%rsp)
  .endr
  stmxcsr 256(%rsp)
  fnstcw 260(%rsp)
  call CmapsimOnShortcut
  fldcw 260(%rsp)
  ldmxcsr 256(%rsp)
  .irp n, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15
  movaps 16 * \n(%rsp), %xmm\n
  .endr
  add $272, %rsp
  .irp name, r8, r9, r10, r11, r12, r13, r14, r15, rdi, rsi, rbp, rbx, rdx, rax, rcx
  pop %\name
  .endr
  lea 24(%rsp), %rcx
  mov %rcx, %gs:8
  mov 16(%rsp), %r11
  push %r11
  popfq
  mov 8(%rsp), %rcx
  mov (%rsp), %rsp
  jmp *%rcx
)");

namespace cmapsim {
inline namespace kernel {
namespace {

static_assert(offsetof(OwnThread, shortcut_stack) == 8);
extern "C" void CmapsimShortcut();

// A call site is patched after this many calls: patching costs about what so many shortcuts save.
constexpr uint8_t kOften = 16;
// A shortcut that must run signal handlers traps with this call: security(2), which Linux lacks.
constexpr long kFinishCall = 185;

struct Shortcuts {
  using Code = std::array<char, 32>;
  static constexpr size_t kCounters = 4093;

  std::array<uint8_t, kCounters> calls;  // by a hash of the call site; sites may collide
  uint16_t made;
  alignas(kPage) std::array<Code, (kShortcutsSize - kPage) / sizeof(Code)> code;
};
Shortcuts* shortcuts = nullptr;

struct Unfinished {
  Call call;
  long result;
};
// One for all threads: no other thread runs between a shortcut and its kFinishCall.
std::optional<Unfinished> unfinished;

bool NeedsFrame(long number) {
  // Of the calls with a signal mask, only this one is frequent.
  if (number == SYS_ppoll && IsHelper(Me())) return false;
  constexpr std::array kCalls = {SYS_clone,        SYS_fork,          SYS_vfork,
                                 SYS_ppoll,        SYS_pselect6,      SYS_epoll_pwait,
                                 SYS_epoll_pwait2, SYS_rt_sigsuspend, SYS_rt_sigtimedwait};
  return std::ranges::find(kCalls, number) != kCalls.end();
}

class Assembler {
 public:
  Assembler(char* scratch, uint64_t address) : storage_(scratch), address_(address) {}

  Assembler& operator<<(std::string_view bytes) {
    size_ += bytes.copy(storage_ + size_, bytes.size());
    return *this;
  }
  template <typename Number>
  Assembler& Add(Number number) {
    return *this << std::string_view(reinterpret_cast<const char*>(&number), sizeof number);
  }
  // Appends a 32-bit offset relative to RIP, which must be the last part of the instruction.
  Assembler& DistanceTo(uint64_t target) {
    return Add(static_cast<int32_t>(target - (address_ + size_ + sizeof(int32_t))));
  }
  [[nodiscard]] std::string_view bytes() const { return {storage_, size_}; }

 private:
  char* storage_;
  uint64_t address_;
  size_t size_ = 0;
};

// The tail of `code` that begins with `mov $NUMBER, %eax`. Empty if that instruction is not there.
std::string_view CodeFromCallNumberLoad(std::string_view code, const Call& call) {
  std::array<char, 5> scratch;
  const std::string_view mov =
      (Assembler(scratch.data(), 0) << "\xb8").Add(static_cast<uint32_t>(call.number)).bytes();
  // Between the mov and the syscall, glibc may put `xor $NUMBER, %sil` (for futexes) or two
  // instructions (in posix_fallocate).
  constexpr size_t kXor = 4;
  constexpr std::string_view kOfAllocate = "\x48\x89\xf2\x31\xf6";  // mov %rsi,%rdx; xor %esi,%esi
  size_t between = code.ends_with(kOfAllocate) ? kOfAllocate.size() : 0;
  if (code.substr(code.size() - kXor).starts_with("\x40\x80\xf6")) between = kXor;
  const size_t at = code.size() - between - mov.size();
  // After the prefix 0x41, the same bytes are the end of `mov $NUMBER, %r8d`.
  const bool is_other = code[at - 1] == '\x41' && call.Int(4) == call.number;
  return !is_other && code.substr(at).starts_with(mov) ? code.substr(at) : std::string_view();
}

// Patches through /proc/self/mem, which leaves the code's mapping as it is. Linux may refuse.
void MakeShortcut(const Call& call, uint64_t place) {
  const long memory = Syscall(SYS_open, "/proc/self/mem", O_RDWR | O_CLOEXEC);
  std::array<char, 11> before = {};
  Syscall(SYS_pread64, memory, before.data(), before.size(), place - before.size());
  const std::string_view moved = CodeFromCallNumberLoad({before.data(), before.size()}, call);
  if (!moved.empty()) {
    char* const code = shortcuts->code[shortcuts->made++].data();
    Assembler shortcut(code, reinterpret_cast<uint64_t>(code));
    (shortcut << moved << "\x4c\x8d\x1d").DistanceTo(place);       // lea PLACE(%rip), %r11
    (shortcut << "\x48\xb9").Add(&CmapsimShortcut) << "\xff\xe1";  // mov $..., %rcx; jmp *%rcx
    std::array<char, 5> jump;
    const uint64_t begin = place - moved.size();
    (Assembler(jump.data(), begin) << "\xe9").DistanceTo(reinterpret_cast<uint64_t>(code));
    Syscall(SYS_pwrite64, memory, jump.data(), jump.size(), begin);
  }
  Syscall(SYS_close, memory);
}

extern "C" [[gnu::used]] void CmapsimOnShortcut(greg_t* registers) {
  Call call = CallOf(static_cast<int>(registers[REG_RAX]), registers);
  if (NeedsFrame(call.number)) return;
  // The stacks of a program's findings show the address behind the call, as after a trap: earlier
  // runs decide which calls have shortcuts. Stacks in stored traces keep the call's own address.
  const greg_t instruction = registers[REG_RIP];
  if (TheProgram().takes_notes && Me().of_program) registers[REG_RIP] += kCallSize;
  // A call runs with signals blocked, as in the handler of kCallSignal. If it can, it blocks late.
  OwnThread& own = Own();
  own.lets_signals_in = true;
  call.blocks_late = NeedsNoMask(call);
  if (!call.blocks_late) {
    BlockSignalsNow();
    call.blocked = own.blocked;
  }
  const long result = Execute(call);
  const bool has_signals = HasSignalsToRun(call);
  if (has_signals) BlockSignalsNow();
  if (std::exchange(call.blocks_late, false)) call.blocked = own.blocked;
  registers[REG_RIP] = has_signals ? instruction : instruction + kCallSize;
  if (has_signals) {
    unfinished = {call, result};
    registers[REG_RAX] = kFinishCall;
    call.blocked = ~kOwnSignals;
  } else {
    registers[REG_RAX] = result;
  }
  if (std::exchange(own.lets_signals_in, false)) return;
  Syscall(SYS_rt_sigprocmask, SIG_SETMASK, &call.blocked, nullptr, kMaskSize);
}

}  // namespace

void MapShortcuts() {
  if (Syscall(SYS_mmap, kShortcutsAddress, kShortcutsSize, PROT_READ | PROT_WRITE | PROT_EXEC,
              MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0) > 0) {
    shortcuts = reinterpret_cast<Shortcuts*>(kShortcutsAddress);
  }
}

void CountAndPatchCallSite(const Call& call) {
  const auto place = static_cast<uint64_t>(call.context->uc_mcontext.gregs[REG_RIP] - kCallSize);
  if (shortcuts == nullptr || place - kShortcutsAddress > INT32_MAX || NeedsFrame(call.number)) {
    return;
  }
  // The counter wraps around, so other call sites that share it are patched later.
  const uint8_t calls = ++shortcuts->calls[place % Shortcuts::kCounters];
  // Patch early for a thread that a snapshot has saved, because it repeats its calls in each run.
  const bool is_due = calls == kOften || (Me().saved && calls == 2);
  if (is_due && shortcuts->made < shortcuts->code.size()) MakeShortcut(call, place);
}

bool ResumeUnfinishedCall(Call& call, long& result) {
  if (call.number != kFinishCall || !unfinished) return false;
  unfinished->call.context = call.context;
  call = unfinished->call;
  result = unfinished->result;
  unfinished.reset();
  return true;
}

}  // namespace kernel
}  // namespace cmapsim
