#include "sim/world/corosync/build_environment.h"

#include <algorithm>
#include <filesystem>
#include <initializer_list>

#include "sim/core/machine/runfiles.h"
#include "sim/core/match/sanitizer_report.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace corosync {
namespace {

bool NamesOneOf(const std::string& file, std::initializer_list<std::string_view> symbols) {
  const std::string bytes = ReadWhole(file).value_or("");
  return std::ranges::any_of(symbols, [&](auto one) { return bytes.find(one) != bytes.npos; });
}

std::vector<std::string> FilesOfBuild(const std::string& file, const std::string& libraries) {
  constexpr std::string_view kBeginnings[] = {"libcfg.",    "libcmap.",      "libcorosync",
                                              "libcpg.",    "libknet.",      "libqb.",
                                              "libquorum.", "libvotequorum."};
  std::vector<std::string> files = {file};
  for (const std::string_view directory : SplitAt(libraries, ':')) {
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
      if (BeginsWithOneOf(entry.path().filename().string(), kBeginnings))
        files.push_back(entry.path());
    }
  }
  return files;
}

std::string SuppressionsOption() {
  const auto file = FindShippedFile("fixtures/expectations/corosync_ubsan.txt");
  std::error_code error;
  return file ? "suppressions=\"" + std::filesystem::canonical(*file, error).string() + "\"" : "";
}

// The options in this process's variable override the usual ones.
std::string SanitizerVariable(const std::string& name, const std::string& usual) {
  return name + "=" + usual + ":" + OwnVariable(name.c_str()) + ":log_path=stderr:color=never";
}

}  // namespace

std::vector<std::string> VariablesOfBuild(const std::string& libraries, BuildUser user) {
  // Let ASan load after a preloaded library or by dlopen. Ignore leaks, which every corosync has.
  std::string address =
      SanitizerVariable("ASAN_OPTIONS", "verify_asan_link_order=0:detect_leaks=0");
  std::string undefined =
      SanitizerVariable("UBSAN_OPTIONS", user == BuildUser::kDaemon ? "" : SuppressionsOption());
  if (user == BuildUser::kWorker) {
    // Leave signal handling and stacks to the worker, and let allocations fail as without ASan.
    const std::string common =
        ":halt_on_error=1:abort_on_error=1:handle_segv=0:handle_sigbus=0:handle_sigfpe=0:use_"
        "sigaltstack=0";
    address += common + ":detect_stack_use_after_return=0:allocator_may_return_null=1";
    undefined += common + ":print_stacktrace=1";
  }
  return {"LD_LIBRARY_PATH=" + libraries, address, undefined};
}

bool IsSanitized(const std::string& file, const std::string& libraries) {
  return std::ranges::any_of(FilesOfBuild(file, libraries), [](const std::string& one) {
    return NamesOneOf(one, {"__asan_init", "__ubsan_handle_"});
  });
}

ErrorOr<void> CheckSanitizers(const std::string& file, const std::string& libraries) {
  for (const std::string& one : FilesOfBuild(file, libraries)) {
    if (!NamesOneOf(one, {"__tsan_init", "__msan_init", "liblsan.so"})) continue;
    return Error(one +
                 " was built with -fsanitize=thread, memory or leak, but these sanitizers are not "
                 "supported, because a check would miss defects; rebuild it with "
                 "-fsanitize=address,undefined, or without a sanitizer");
  }
  return {};
}

bool HasCoverageCounters(const std::string& file) {
  return NamesOneOf(file, {"GCOV_PREFIX", "__llvm_prf_cnts"});
}

std::vector<std::string> SanitizerReportIn(std::string_view log) {
  std::vector<std::string> lines;
  while (!log.empty()) {
    const std::string_view line = Trimmed(TakeTo(log, "\n"));
    if (!lines.empty() && line.empty()) break;
    if (const auto headline = SanitizerHeadlineIn(line); headline.starts_with("AddressSanitizer")) {
      lines.push_back("ERROR: " + std::string(headline));
    } else if (!lines.empty() || HasUbsanReport(line)) {
      lines.emplace_back(line);
    }
  }
  return lines;
}

}  // namespace corosync
}  // namespace cmapsim
