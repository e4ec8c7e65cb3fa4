#include "testing/unit/sanitizers.h"

#include <dlfcn.h>
#include <pthread.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

#include "sim/core/error_or.h"
#include "sim/core/process/files.h"
#include "sim/injection/counted/world_client.h"
#include "testing/unit/leaks/leaked_memory.h"
#include "testing/unit/refusal.h"

// ThreadSanitizer's fstat calls our __fxstat, so that must call our own fstat.
__asm__(".protected fstat");

namespace cmapsim {
inline namespace unit {
namespace {

constexpr cmapsim_program kPlainProgram = {};
const cmapsim_program* g_program = &kPlainProgram;

Dl_info FileWith(const void* address) {
  Dl_info file = {};
  dladdr(address, &file);
  return file;
}

std::string OptionsIn(const char* variable) {
  const char* const given = std::getenv(variable);
  return given == nullptr ? "" : given;
}

// A sanitizer reads its options only when the program starts. Returns only if it fails.
void ExecuteWithOptions(const char* variable, const std::string& options) {
  setenv(variable, options.c_str(), 1);
  execv(reinterpret_cast<const char*>(getauxval(AT_EXECFN)), g_program->argv);
}

// The hook ----------------------------------------------------------------------------------------

// In memory that the process of a body shares with the test program.
struct HookedOutput {
  size_t size;
  std::array<char, 256 << 10> text;
};
HookedOutput* g_hooked_output = nullptr;
HookedOutput* g_output_of_death_tests = nullptr;

// Null if there is no memory.
HookedOutput* MapHookedOutput() {
  void* const memory = mmap(nullptr, sizeof(HookedOutput), PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  return memory == MAP_FAILED ? nullptr : static_cast<HookedOutput*>(memory);
}

std::string TakeTextOf(HookedOutput& output) {
  // Check the size, because a faulty body may overwrite it.
  const size_t size = std::exchange(output.size, 0);
  return {output.text.data(), std::min(size, output.text.size())};
}

HookedOutput* OutputOfThisProcess() {
  const bool is_death_test = g_output_of_death_tests != nullptr && g_program->is_death_test();
  return is_death_test ? g_output_of_death_tests : g_hooked_output;
}

// ThreadSanitizer ---------------------------------------------------------------------------------

// Has the descriptor of the suppressions while the program executes itself again.
constexpr const char* kSuppressionsFd = "CMAPSIM_TSAN_SUPPRESSIONS";
// A sleep at the exit of a body's process would let its other threads go on. An allocator that
// releases memory reads the clock while it holds a lock, and that call would be counted.
constexpr const char* kOwnOptions =
    ":atexit_sleep_ms=0:allocator_release_to_os_interval_ms=-1:suppressions=/proc/self/fd/";

thread_local bool t_is_test_thread = false;

// The content of the file that the last option `suppressions` names, or nothing.
std::string UsersSuppressions(const std::string& options) {
  const std::filesystem::path path = SanitizerOption(options, "suppressions");
  if (path.empty()) return {};
  if (const auto text = ReadWhole(path)) return *text;
  std::error_code error;  // the sanitizer also looks beside the program
  const auto program = std::filesystem::read_symlink("/proc/self/exe", error);
  return ReadWhole(program.parent_path() / path).value_or("");
}

// The sanitizer must ignore the calls of this library. Otherwise it reports races on our data,
// which the scheduler protects, and takes our requests to the service for synchronisation. That
// needs a suppression, and the sanitizer reads only one such file, when it starts.
[[noreturn]] void ExecuteWithSuppression(const std::string& options) {
  const auto defaults = g_program->tsan_default_options;
  const std::filesystem::path library = FileWith(&kPlainProgram).dli_fname;
  const std::string text =
      "called_from_lib:" + library.filename().string() + "\n" +
      UsersSuppressions((defaults == nullptr ? "" : defaults()) + (":" + options)) + "\n";
  const int fd = memfd_create("cmapsim-suppressions", 0);
  if (fd >= 0 && write(fd, text.data(), text.size()) == std::ssize(text)) {
    const std::string number = std::to_string(fd);
    setenv(kSuppressionsFd, number.c_str(), 1);
    ExecuteWithOptions("TSAN_OPTIONS", options + kOwnOptions + number);
  }
  RefuseTests(SystemError("cannot pass suppressions to ThreadSanitizer").value());
}

void PrepareThreadSanitizer() {
  const std::string options = OptionsIn("TSAN_OPTIONS");
  const char* const fd = std::getenv(kSuppressionsFd);
  if (fd == nullptr) ExecuteWithSuppression(options);
  // The programs that tests start get the user's options.
  close(std::atoi(fd));
  unsetenv(kSuppressionsFd);
  setenv("TSAN_OPTIONS", options.substr(0, options.rfind(kOwnOptions)).c_str(), 1);
  // The first pthread_create also starts a periodic thread of the sanitizer. Keep it out of worlds.
  pthread_t thread = {};
  void* (*const nothing)(void*) = [](void* none) { return none; };
  if (pthread_create(&thread, nullptr, nothing, nullptr) == 0) pthread_join(thread, nullptr);
}

}  // namespace

void PrepareSanitizers(const cmapsim_program* program) {
  g_program = program;
  if (program->is_death_test != nullptr) g_output_of_death_tests = MapHookedOutput();
  if (program->lsan_check == nullptr && program->tsan_acquire == nullptr) return;
  if (FileWith(dlsym(RTLD_DEFAULT, "malloc")).dli_fbase == FileWith(&kPlainProgram).dli_fbase) {
    RefuseTests(
        "the sanitizer runtime was loaded after cmapsim's library, so it would miss defects; link "
        "the program itself with -fsanitize, and start it without --env=CMAPSIM_TESTS=1");
  }
  if (program->tsan_acquire != nullptr) PrepareThreadSanitizer();
  WatchAllocationsOfProgram(program);
}

bool HasThreadSanitizer() { return g_program->tsan_acquire != nullptr; }

std::string SanitizerOption(const std::string& options, const std::string& name) {
  constexpr std::string_view kSeparators = " ,:\n\t\r";
  size_t at = options.rfind(name + "=");
  while (at != options.npos && at > 0 && kSeparators.find(options[at - 1]) == kSeparators.npos)
    at = options.rfind(name + "=", at - 1);
  if (at == options.npos) return {};
  const std::string value = options.substr(at + name.size() + 1);
  return value.starts_with('"') || value.starts_with('\'')
             ? value.substr(1, value.find(value[0], 1) - 1)
             : value.substr(0, value.find_first_of(kSeparators));
}

bool HookSanitizerOutput() {
  g_hooked_output = MapHookedOutput();
  if (g_hooked_output == nullptr) return false;
  reinterpret_cast<void (*)(const char*)>(dlsym(RTLD_DEFAULT, "__sanitizer_on_print"))("\n");
  return !TakeHookedOutput().empty();
}

std::string TakeHookedOutput() { return TakeTextOf(*g_hooked_output); }

void RemoveReportsOfDeathTests(std::vector<SanitizerReport>& reports) {
  if (g_output_of_death_tests == nullptr) return;
  for (const SanitizerReport& expected : SanitizerReportsIn(TakeTextOf(*g_output_of_death_tests))) {
    const auto same = std::ranges::find(reports, expected.summary, &SanitizerReport::summary);
    if (same != reports.end()) reports.erase(same);
  }
}

void ExitThroughSanitizers(int status) {
  if (g_program->exit != nullptr) g_program->exit(status);
  _exit(status);
}

void MarkTestThread() {
  if (g_program->tsan_acquire == nullptr) return;
  t_is_test_thread = true;
  g_world_client->around_call = &SynchronizeTestThread;
  SynchronizeTestThread();
}

void SynchronizeTestThread() {
  static char turn = 0;
  if (!t_is_test_thread) return;
  g_program->tsan_acquire(&turn);
  g_program->tsan_release(&turn);
}

}  // namespace unit
}  // namespace cmapsim

// The program's hook calls this (testing/sanitizer_hook.c).
extern "C" [[gnu::visibility("default")]] void cmapsim_take_sanitizer_output(const char* text) {
  cmapsim::HookedOutput* const output = cmapsim::OutputOfThisProcess();
  while (output != nullptr && *text != '\0' && output->size < output->text.size())
    output->text[output->size++] = *text++;
}

// For a runtime that only a library of the program loads: the program then exports no hook.
// NOLINTNEXTLINE(bugprone-reserved-identifier): the sanitizers choose the name
extern "C" [[gnu::visibility("default")]] void __sanitizer_on_print(const char* text) {
  cmapsim_take_sanitizer_output(text);
}
