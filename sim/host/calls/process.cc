// What a library does with its process: random numbers, the log, fork, exec and exit.
#include <algorithm>
#include <array>
#include <charconv>

#include "sim/host/calls/carry_out.h"
#include "sim/host/files/pipe.h"
#include "sim/host/memory/stack_memory.h"

namespace cmapsim {
inline namespace host {
namespace {

[[noreturn]] void Exit(int status, void (*real)(int)) {
  if (!InClient()) real(status);
  std::array<char, 4> text;
  g_host->End(EndingKind::kExit,
              {text.data(), std::to_chars(text.begin(), text.end(), status & 0xff).ptr});
}

// Implements execl(3) by execv(3). It allocates nothing, because a child of fork may call it.
template <typename WithList>
int ExecWithArguments(WithList with_list, const char* path, const char* first, va_list& others) {
  std::array<const char*, 256> words = {first};
  for (size_t i = 1; words[i - 1] != nullptr; ++i) {
    if (i == words.size()) return FailWithErrno(E2BIG);
    words[i] = va_arg(others, const char*);
  }
  return with_list(path, const_cast<char* const*>(words.data()));
}

}  // namespace

long RandomNumber(VirtualHost& host) {
  if (!host.seeded_random()) return static_cast<long>(host.client_random().Next() & RAND_MAX);
  int32_t number = 0;
  random_r(&host.seeded_random()->data, &number);
  return number;
}

void SeedRandom(VirtualHost& host, unsigned seed) {
  auto& [data, state] = host.seeded_random().emplace(VirtualHost::SeededRandom{});
  initstate_r(seed, reinterpret_cast<char*>(state.data()), sizeof state, &data);
}

ssize_t RandomBytes(VirtualHost& host, void* out, size_t size) {
  // A world also takes one number for each byte, so a run gets the same bytes there.
  std::generate_n(static_cast<uint8_t*>(out), size,
                  [&] { return static_cast<uint8_t>(host.client_random().Next()); });
  return static_cast<ssize_t>(size);
}

}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// The child is a real process, and does not count as client code (injection/forked_children.h).
pid_t fork() noexcept {
  if (!InClient()) return Real().fork();
  if (g_host->has_idle_machine())
    return g_host->fuzz_hooks().forks(__builtin_return_address(0), std::nullopt);
  // Virtual descriptors are not shared with the child. A client that has a pipe probably wants to
  // share it, so it needs a world.
  const auto is_pipe = [](const auto& file) { return file && file->template As<PipeEnd>(); };
  if (g_host->code() == ClientCode::kFuzzTarget ||
      std::ranges::any_of(g_host->descriptors().all(), is_pipe)) {
    g_host->NeedWorld("fork");
  }
  HostCall call(LibcCall::fork);
  if (call.injected.error != 0) return static_cast<pid_t>(call.Return(0, -call.injected.error));
  if (TraceWriter* const line = call.host.lines().Line("fork")) line->End();
  PrefaultNearStack();
  const pid_t child = Real().fork();
  return child == 0 ? 0 : static_cast<pid_t>(call.Leave(child < 0 ? -errno : child));
}

int execl(const char* path, const char* first, ...) noexcept {
  va_list others;
  va_start(others, first);
  const int result = ExecWithArguments(execv, path, first, others);
  va_end(others);
  return result;
}

int execle(const char* path, const char* first, ...) noexcept {
  va_list others;
  va_start(others, first);
  const auto with_variables = [&others](const char* file, char* const* words) {
    return execve(file, words, va_arg(others, char* const*));
  };
  const int result = ExecWithArguments(with_variables, path, first, others);
  va_end(others);
  return result;
}

int execlp(const char* file, const char* first, ...) noexcept {
  va_list others;
  va_start(others, first);
  const int result = ExecWithArguments(execvp, file, first, others);
  va_end(others);
  return result;
}

// The case of a property has its own process, so it runs its exit handlers as in a world.
void exit(int status) noexcept {
  if (InClient() && g_host->must_be_exact()) Real().exit(status);
  Exit(status, Real().exit);
}
void quick_exit(int status) noexcept {
  if (InClient() && g_host->must_be_exact()) Real().quick_exit(status);
  Exit(status, Real().quick_exit);
}
void _exit(int status) { Exit(status, Real()._exit); }

// These do nothing whoever calls them, because the harness does not use the system's log.
void syslog(int, const char*, ...) {}
void __syslog_chk(int, int, const char*, ...) {}
void __vsyslog_chk(int, int, const char*, va_list) {}

}  // extern "C"
