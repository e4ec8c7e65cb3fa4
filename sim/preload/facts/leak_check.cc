#include "sim/preload/facts/leak_check.h"

#include <dlfcn.h>
#include <link.h>
#include <unistd.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/machine/memory_file.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/injection/caller.h"
#include "sim/preload/allocator.h"
#include "sim/runtime/elf/file_symbols.h"

// NOLINTBEGIN(bugprone-reserved-identifier,performance-no-int-to-ptr): null without the sanitizer
extern "C" [[gnu::weak]] int __lsan_do_recoverable_leak_check();
extern "C" [[gnu::weak]] void __sanitizer_set_report_fd(void* fd);

namespace cmapsim {
inline namespace preload {
namespace {

std::string ReportOfLeaks() {
  int (*check)() = &__lsan_do_recoverable_leak_check;
  void (*report_to)(void*) = &__sanitizer_set_report_fd;
  if (check == nullptr && HasOwnAllocator()) {  // gcc's -static-libasan exports neither function
    const FileSymbols program(LoadedFile::Program());
    check =
        reinterpret_cast<int (*)()>(program.Function("__lsan_do_recoverable_leak_check").data());
    report_to =
        reinterpret_cast<void (*)(void*)>(program.Function("__sanitizer_set_report_fd").data());
  }
  if (check == nullptr || report_to == nullptr) return {};
  const MemoryFile report("cmapsim-leaks");
  if (report.fd() < 0) return {};
  report_to(reinterpret_cast<void*>(intptr_t{report.fd()}));
  const bool has_leaks = check() != 0;
  report_to(reinterpret_cast<void*>(intptr_t{STDERR_FILENO}));
  return has_leaks ? report.Read() : "";
}

// Turns "0x55d0c11a9 in show client.c:9" into "\t0x11a9 /path/program".
std::string FrameOfLeak(std::string_view text) {
  const auto address = ParseNumber<uintptr_t>(TakeTo(text, " ").substr(2), 16).value_or(0);
  Dl_info file = {};
  Dl_info own = {};
  void* loaded = nullptr;
  dladdr(reinterpret_cast<void*>(&FrameOfLeak), &own);
  if (dladdr1(reinterpret_cast<void*>(address), &file, &loaded, RTLD_DL_LINKMAP) == 0 ||
      file.dli_fbase == own.dli_fbase)
    return {};
  char offset[24];
  std::snprintf(offset, sizeof offset, "\t0x%lx ",
                address - reinterpret_cast<uintptr_t>(file.dli_fbase));
  const std::string path = static_cast<link_map*>(loaded)->l_name;
  return offset + (path.empty() ? OwnExecutable() : path);
}

}  // namespace

void WriteLeaks(void (*write)(std::string_view line)) {
  const HarnessScope harness;
  const std::string report = ReportOfLeaks();
  std::string leak;
  for (std::string_view lines = report; !lines.empty();) {
    std::string_view line = Trimmed(TakeTo(lines, "\n"));
    // "Direct leak of 24 byte(s) in 1 object(s) allocated from:", and below it the frames.
    if (line.find(" leak of ") != line.npos && line.ends_with("allocated from:")) {
      const std::vector<std::string_view> words = SplitAt(line, ' ');
      if (words.size() > 6) leak = "leaked " + std::string(words[3]) + " " + std::string(words[6]);
    } else if (!leak.empty() && line.starts_with('#')) {
      if (TakeTo(line, " ") != "#0" && line.starts_with("0x")) leak += FrameOfLeak(line);
    } else if (!leak.empty()) {
      write(std::exchange(leak, {}) + "\n");
    }
  }
}

void ReallocateForSanitizer(char*& text) {
  if (&__lsan_do_recoverable_leak_check == nullptr) return;
  const HarnessScope harness;
  const size_t size = std::strlen(text) + 1;
  if (void* const copy = std::malloc(size))
    std::free(std::exchange(text, static_cast<char*>(std::memcpy(copy, text, size))));
}

}  // namespace preload
}  // namespace cmapsim
// NOLINTEND(bugprone-reserved-identifier,performance-no-int-to-ptr)
