#include "testing/unit/leaks/world_origins.h"

#include <fcntl.h>
#include <gnu/libc-version.h>
#include <poll.h>
#include <sched.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>

#include "sim/injection/counted/world_client.h"
#include "sim/runtime/elf/loaded_file.h"
#include "sim/world/kernel/shared/memory.h"
#include "testing/unit/leaks/origins.h"

// EndOfSpareStack(), or null while a call uses that stack.
extern "C" {
[[gnu::used, gnu::visibility("hidden")]] void* cmapsim_free_stack = nullptr;
}

// AdoptedProcess::after_call. It saves the registers that a system call preserves as a
// ReturningCall, and looks to an unwinder like a function that the system call has called. It
// switches to the spare stack, because that of the thread may be too small for the unwinder.
asm(R"(
.pushsection .text
.hidden CmapsimAfterCall
.globl CmapsimAfterCall
.type CmapsimAfterCall, @function
CmapsimAfterCall:
  .cfi_startproc
  .cfi_def_cfa %rsp, 0
  .cfi_register %rip, %rcx
  lea -128(%rsp), %rsp  # the caller may use its red zone
  .cfi_adjust_cfa_offset 128
  push %rcx
  .cfi_adjust_cfa_offset 8
  .cfi_rel_offset %rip, 0
  pushfq
  .cfi_adjust_cfa_offset 8
  .irp name, r11, rax, r9, r8, r10, rdx, rsi, rdi, rbp
  push %\name
  .cfi_adjust_cfa_offset 8
  .endr
  .cfi_rel_offset %rbp, 0
  mov %rsp, %rbp
  .cfi_def_cfa_register %rbp
  xor %eax, %eax
  xchg %rax, cmapsim_free_stack(%rip)
  test %rax, %rax
  cmovnz %rax, %rsp
  sub $520, %rsp
  and $-16, %rsp
  mov %rax, 512(%rsp)
  fxsave (%rsp)
  lea 8(%rbp), %rdi
  call CmapsimOnReturningCall
  fxrstor (%rsp)
  mov 512(%rsp), %rax
  mov %rbp, %rsp
  .cfi_def_cfa_register %rsp
  add %rax, cmapsim_free_stack(%rip)
  .irp name, rbp, rdi, rsi, rdx, r10, r8, r9, rax, r11
  pop %\name
  .cfi_adjust_cfa_offset -8
  .endr
  popfq
  .cfi_adjust_cfa_offset -8
  pop %rcx
  .cfi_adjust_cfa_offset -8
  .cfi_register %rip, %rcx
  .cfi_restore %rbp
  lea 128(%rsp), %rsp
  .cfi_adjust_cfa_offset -128
  jmp *%rcx
  .cfi_endproc
.size CmapsimAfterCall, . - CmapsimAfterCall
.popsection
)");
extern "C" [[gnu::visibility("hidden")]] void CmapsimAfterCall();

namespace cmapsim {
inline namespace unit {
namespace {

struct ReturningCall {
  std::array<long, 6> arguments;
  long result;
  long number;
  long flags;
  const char* volatile return_address;

  template <typename T>
  [[nodiscard]] T* Pointer(size_t i) const {
    return reinterpret_cast<T*>(arguments[i]);  // NOLINT(performance-no-int-to-ptr)
  }
};

struct CreatingCall {
  long number;
  std::string_view name;  // for the user
};
// clang-format off
constexpr CreatingCall kCreatingCalls[] = {
    {SYS_open, "open"}, {SYS_openat, "open"}, {SYS_creat, "open"},
    {SYS_dup, "dup"}, {SYS_dup2, "dup2"}, {SYS_dup3, "dup3"}, {SYS_fcntl, "fcntl"},
    {SYS_pipe, "pipe"}, {SYS_pipe2, "pipe"}, {SYS_socket, "socket"}, {SYS_socketpair, "socketpair"},
    {SYS_accept, "accept"}, {SYS_accept4, "accept"}, {SYS_recvmsg, "recvmsg"},
    {SYS_eventfd, "eventfd"}, {SYS_eventfd2, "eventfd"},
    {SYS_epoll_create, "epoll_create"}, {SYS_epoll_create1, "epoll_create"},
    {SYS_signalfd, "signalfd"}, {SYS_signalfd4, "signalfd"}, {SYS_timerfd_create, "timerfd_create"},
    {SYS_inotify_init, "inotify_init"}, {SYS_inotify_init1, "inotify_init"},
    {SYS_memfd_create, "memfd_create"}, {SYS_mq_open, "mq_open"}, {SYS_pidfd_open, "pidfd_open"},
    {SYS_clone, "pthread_create"}};
// clang-format on

// A test may replace a descriptor that it has inherited, as when it reopens a log. That is no leak.
// Numbers beyond the usual limit on descriptors are taken for new ones.
std::array<pollfd, 1024> g_inherited;
Memory g_code_of_c_library;

// One poll(2) tests all numbers.
void ListInheritedDescriptors() {
  const UntimedCalls unnoticed;
  for (int fd = 0; pollfd & each : g_inherited) each = {fd++, 0, POLLNVAL};
  poll(g_inherited.data(),
       std::min<nfds_t>(g_inherited.size(), static_cast<nfds_t>(getdtablesize())), 0);
}

bool IsInherited(int fd) {
  return fd < std::ssize(g_inherited) && g_inherited[static_cast<size_t>(fd)].revents != POLLNVAL;
}

void ForEachReceivedDescriptor(msghdr* message, const auto& take) {
  for (cmsghdr* head = CMSG_FIRSTHDR(message); head != nullptr; head = CMSG_NXTHDR(message, head)) {
    if (head->cmsg_level != SOL_SOCKET || head->cmsg_type != SCM_RIGHTS) continue;
    for (size_t at = 0; CMSG_LEN(at) < head->cmsg_len; at += sizeof(int)) {
      int fd = 0;
      std::memcpy(&fd, CMSG_DATA(head) + at, sizeof fd);
      take(fd);
    }
  }
}

void ForEachNewDescriptor(const ReturningCall& call, const auto& take) {
  const auto result = static_cast<int>(call.result);
  const auto first = static_cast<int>(call.arguments[0]);
  const auto second = static_cast<int>(call.arguments[1]);
  switch (call.number) {
    case SYS_pipe:
    case SYS_pipe2:
    case SYS_socketpair: {
      const int* const pair = call.Pointer<int>(call.number == SYS_socketpair ? 3 : 0);
      take(pair[0]);
      return take(pair[1]);
    }
    case SYS_recvmsg:
      return ForEachReceivedDescriptor(call.Pointer<msghdr>(1), take);
    case SYS_fcntl:
      if (second == F_DUPFD || second == F_DUPFD_CLOEXEC) take(result);
      return;
    case SYS_signalfd:
    case SYS_signalfd4:
    case SYS_dup2:
    case SYS_dup3:
      if (result != first) take(result);
      return;
    default:
      return take(result);
  }
}

void RecordThread(ReturningCall& call, std::string_view name) {
  // glibc's description of the frame of clone(2) ends before the instruction `syscall`.
  constexpr int kSyscallSize = 2;
  const char* const after = call.return_address;
  call.return_address = after - kSyscallSize;
  RecordOrigin(Resource::kThread, static_cast<int>(call.result), name);
  call.return_address = after;
}

}  // namespace

extern "C" [[gnu::used, gnu::visibility("hidden")]] void CmapsimOnReturningCall(void* saved) {
  auto& call = *static_cast<ReturningCall*>(saved);
  if (g_test_engine == nullptr) return;
  const int error = errno;
  const auto name = std::ranges::find(kCreatingCalls, call.number, &CreatingCall::number)->name;
  // A sanitizer bypasses the C library, and may hold locks that unwinding would need.
  const bool is_of_sanitizer =
      g_sanitizer_calls != nullptr && !LiesIn(call.return_address, g_code_of_c_library);
  if (call.number != SYS_clone) {
    ForEachNewDescriptor(call, [&](int fd) {
      InClient() && !is_of_sanitizer && !IsInherited(fd)
          ? RecordOrigin(Resource::kDescriptor, fd, name)
          : ForgetOrigin(fd);
    });
  } else if ((call.arguments[0] & CLONE_THREAD) != 0 && !is_of_sanitizer) {
    RecordThread(call, name);
  }
  errno = error;
}

void WatchCreatingSystemCalls() {
  ListInheritedDescriptors();
  cmapsim_free_stack = EndOfSpareStack();
  if (g_sanitizer_calls != nullptr) {
    const void* const code = Address(&gnu_get_libc_version);
    if (const auto file = LoadedFile::Containing(code)) g_code_of_c_library = file->SegmentAt(code);
  }
  for (const CreatingCall& call : kCreatingCalls)
    TheAdopted().watched_calls[static_cast<size_t>(call.number)] = true;
  TheAdopted().after_call = &CmapsimAfterCall;
}

}  // namespace unit
}  // namespace cmapsim
