#include "sim/program/calls/program_stdio.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <ext/stdio_sync_filebuf.h>
#include <istream>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/caller.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/program/outside/real_processes.h"

namespace cmapsim::inline program {
namespace {

FILE* g_input = nullptr;

// Runs as client code, so this is the interposed read. While it waits, time passes and other tasks
// run.
ssize_t ReadInput(void* /*cookie*/, char* out, size_t size) {
  return read(STDIN_FILENO, out, size);
}

int SeekInput(void* /*cookie*/, off64_t* offset, int whence) {
  const off64_t at = lseek(STDIN_FILENO, *offset, whence);
  if (at < 0) return -1;
  *offset = at;
  return 0;
}

int CloseInput(void* /*cookie*/) { return close(STDIN_FILENO); }

// Redirects the program's std::cin or std::wcin, because this library has its own copy of the C++
// library. A stream that is not constructed yet will use the new `stdin` anyway.
template <typename Character>
void ReadFrom(FILE* input, const char* stream_name) {
  void* const place = dlsym(RTLD_DEFAULT, stream_name);
  if (place == nullptr || *static_cast<void**>(place) == nullptr) return;
  auto* const stream = static_cast<std::basic_istream<Character>*>(place);
  // Never destroyed: exit handlers may read.
  stream->rdbuf(new __gnu_cxx::stdio_sync_filebuf<Character>(input));
}

// While it exists, the caller ignores SIGINT and SIGQUIT and blocks SIGCHLD, as system(3) demands.
class ShellSignals {
 public:
  ShellSignals() {
    struct sigaction ignore = {};
    ignore.sa_handler = SIG_IGN;
    sigaction(SIGINT, &ignore, &interrupt_);
    sigaction(SIGQUIT, &ignore, &quit_);
    sigset_t child;
    sigemptyset(&child);
    sigaddset(&child, SIGCHLD);
    pthread_sigmask(SIG_BLOCK, &child, &mask_);
  }
  ~ShellSignals() {
    sigaction(SIGINT, &interrupt_, nullptr);
    sigaction(SIGQUIT, &quit_, nullptr);
    pthread_sigmask(SIG_SETMASK, &mask_, nullptr);
  }
  ShellSignals(const ShellSignals&) = delete;
  ShellSignals& operator=(const ShellSignals&) = delete;

  // Gives the shell the signal settings that the caller had before.
  void SetFor(posix_spawnattr_t& attributes) const {
    sigset_t standard;
    sigemptyset(&standard);
    if (interrupt_.sa_handler != SIG_IGN) sigaddset(&standard, SIGINT);
    if (quit_.sa_handler != SIG_IGN) sigaddset(&standard, SIGQUIT);
    posix_spawnattr_setsigdefault(&attributes, &standard);
    posix_spawnattr_setsigmask(&attributes, &mask_);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK);
  }

 private:
  struct sigaction interrupt_ = {};
  struct sigaction quit_ = {};
  sigset_t mask_ = {};
};

int RunShell(const char* command) {
  const ShellSignals signals;
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  signals.SetFor(attributes);
  char shell[] = "sh";
  char option[] = "-c";
  char* const arguments[] = {shell, option, const_cast<char*>(command), nullptr};
  pid_t child = -1;
  int status = 127 << 8;  // as if the shell had exited with 127
  const int error = posix_spawn(&child, "/bin/sh", nullptr, &attributes, arguments, environ);
  posix_spawnattr_destroy(&attributes);
  if (error != 0) {
    errno = error;
    return status;
  }
  pid_t ended = -1;
  while ((ended = waitpid(child, &status, 0)) < 0 && errno == EINTR) {
  }
  return ended == child ? status : -1;
}

}  // namespace

void ReadInputOnHost() {
  cookie_io_functions_t functions = {};
  functions.read = ReadInput;
  functions.seek = SeekInput;
  functions.close = CloseInput;
  FILE* const input = fopencookie(nullptr, "r", functions);
  if (input == nullptr) return;
  // As in the C library, reading from a terminal first flushes the output.
  if (isatty(STDIN_FILENO) != 0) setvbuf(input, nullptr, _IOLBF, BUFSIZ);
  stdin = g_input = input;
  ReadFrom<char>(input, "_ZSt3cin");
  ReadFrom<wchar_t>(input, "_ZSt4wcin");
}

}  // namespace cmapsim::program

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int fileno(FILE* file) noexcept {
  static const decltype(&::fileno) real = NextFunction{"fileno"};
  return file != nullptr && file == g_input ? STDIN_FILENO : real(file);
}

int fileno_unlocked(FILE* file) noexcept { return fileno(file); }

// Interposed because the C library opens the file inside, where no interposed call sees the path.
FILE* fopen(const char* path, const char* mode) {
  static const decltype(&::fopen) real = NextFunction{"fopen"};
  if (InProgram() && mode != nullptr && mode[0] != 'r') {
    CurrentHost()->program()->files().BeforeWrite(AT_FDCWD, path, mode[0] == 'w');
  }
  return real(path, mode);
}

FILE* fopen64(const char* path, const char* mode) { return fopen(path, mode); }

int system(const char* command) {
  static const decltype(&::system) real = NextFunction{"system"};
  return InProgram() && command != nullptr ? RunShell(command) : real(command);
}

// The C library waits for the shell's output itself. Virtual time stands still during that wait.
FILE* popen(const char* command, const char* mode) {
  static const decltype(&::popen) real = NextFunction{"popen"};
  if (InProgram()) {
    SetClient(Caller::kNone);
    Program& program = *CurrentHost()->program();
    program.files().GiveToKernel();
    static_cast<RealProcesses&>(program.outside()).NoteOthers();
    SetClient(Caller::kVirtual);
  }
  return real(command, mode);
}

}  // extern "C"
