#include "testing/unit/coverage.h"

#include <pthread.h>
#include <sys/auxv.h>
#include <sys/mman.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <span>
#include <string_view>
#include <vector>

#include "sim/injection/counted/world_client.h"
#include "sim/runtime/elf/file_symbols.h"
#include "sim/world/corosync/build_tree.h"
#include "testing/unit/refusal.h"

namespace cmapsim {
inline namespace unit {
namespace {

struct CounterArray {
  std::span<char> own;
  bool has_bits;  // of condition coverage; otherwise it has counts of 64 bits
};

struct ProgramCoverage {
  uint64_t loads = 0;  // LoadedFile::CountLoads at the last search
  std::vector<LoadedFile> files;
  std::vector<CounterArray> arrays;
  std::span<char> shared;  // has a copy of each array, in their order
};

ProgramCoverage& TheCoverage() {
  static auto* const coverage = new ProgramCoverage;
  return *coverage;
}

void NoteIfGcovIsStripped(const LoadedFile& loaded, const FileSymbols& file) {
  if (IsOfSystem(loaded.path()) || !file.Section(".symtab").empty()) return;
  const std::span<char> texts = file.Section(".rodata");
  constexpr std::string_view kOfRuntime = "GCOV_PREFIX_STRIP";
  if (std::string_view(texts.data(), texts.size()).find(kOfRuntime) == kOfRuntime.npos) return;
  std::fprintf(stderr,
               "cmapsim: note: %s is stripped, so gcov will not record its coverage in tests; link "
               "it without -s\n",
               *loaded.path() == '\0' ? program_invocation_name : loaded.path());
}

// Each instrumented file has a private copy of its runtime, and the functions that reset and write
// the counters are not always linked. So the counters are found by the names that compilers use.
void AddCountersOf(const LoadedFile& loaded, std::vector<CounterArray>& arrays) {
  const FileSymbols file(loaded);
  const size_t before = arrays.size();
  const auto add = [&](bool has_bits, const char* section, const FileSymbols::Filter& filter) {
    for (const std::span<char> array : file.Variables(filter)) arrays.push_back({array, has_bits});
    if (const auto array = file.Section(section); !array.empty())
      arrays.push_back({array, has_bits});
  };
  add(false, "__llvm_prf_cnts", [](std::string_view name) {
    return name.starts_with("__gcov0.") || name.starts_with("__llvm_gcov_ctr");
  });
  if (arrays.size() == before) return NoteIfGcovIsStripped(loaded, file);
  add(true, "__llvm_prf_bits", [](std::string_view name) { return name.starts_with("__gcov8."); });
}

size_t SharedSizeOf(const CounterArray& array) {
  return (array.own.size() + sizeof(uint64_t) - 1) / sizeof(uint64_t) * sizeof(uint64_t);
}

void FindCounters(ProgramCoverage& coverage) {
  if (!coverage.shared.empty()) munmap(coverage.shared.data(), coverage.shared.size());
  coverage = {
      .loads = LoadedFile::CountLoads(), .files = LoadedFile::All(), .arrays = {}, .shared = {}};
  const auto search = [&](bool of_system) {
    for (const LoadedFile& file : coverage.files) {
      if (file.Contains(Address(&FindCounters)) || file.base() == getauxval(AT_SYSINFO_EHDR))
        continue;
      if (IsOfSystem(file.path()) == of_system) AddCountersOf(file, coverage.arrays);
    }
  };
  search(/*of_system=*/false);
  // The system's many libraries would slow down each test program that has no coverage.
  if (!coverage.arrays.empty()) search(/*of_system=*/true);
  size_t size = 0;
  for (const CounterArray& array : coverage.arrays) size += SharedSizeOf(array);
  if (size == 0) return;
  void* const memory =
      mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) RefuseTests("cannot allocate memory for coverage data");
  coverage.shared = {static_cast<char*>(memory), size};
}

// The kernel calls this, so it must not call the C library; volatile keeps out calls of memset.
void MoveCounts(const CounterArray& array, volatile char* from, volatile char* to) {
  if (array.has_bits) {
    for (size_t i = 0; i < array.own.size(); ++i) to[i] = static_cast<char>(to[i] | from[i]);
    return;
  }
  auto* const counts = reinterpret_cast<volatile uint64_t*>(from);
  auto* const sums = reinterpret_cast<volatile uint64_t*>(to);
  for (size_t i = 0; i < array.own.size() / sizeof(uint64_t); ++i) {
    if (counts[i] == 0) continue;
    sums[i] = sums[i] + counts[i];
    counts[i] = 0;
  }
}

void ForEachArray(const auto& visit) {
  char* shared = TheCoverage().shared.data();
  for (const CounterArray& array : TheCoverage().arrays) {
    visit(array, shared);
    shared += SharedSizeOf(array);
  }
}

}  // namespace

void ShareCoverage() {
  ForEachArray(
      [](const auto& array, char* shared) { MoveCounts(array, array.own.data(), shared); });
}

void PrepareCoverage() {
  ProgramCoverage& coverage = TheCoverage();
  if (coverage.loads != LoadedFile::CountLoads()) FindCounters(coverage);
  std::ranges::fill(coverage.shared, 0);
}

void BeginCoverage() {
  if (TheCoverage().arrays.empty()) return;
  // With ASan, clang's symbols include their red zones, which its memset would report.
  for (const CounterArray& array : TheCoverage().arrays)
    std::fill_n(static_cast<volatile char*>(array.own.data()), array.own.size(), 0);
  pthread_atfork(&ShareCoverage, nullptr, nullptr);  // a child must not inherit counts
}

void CollectCoverage() {
  ForEachArray(
      [](const auto& array, char* shared) { MoveCounts(array, shared, array.own.data()); });
}

void WriteCoverageOfNewLibraries() {
  const UntimedCalls unnoticed;
  if (TheCoverage().loads == LoadedFile::CountLoads()) return;
  for (const LoadedFile& file : LoadedFile::All()) {
    if (std::ranges::count(TheCoverage().files, file.headers(), &LoadedFile::headers) > 0) continue;
    const auto writers = FileSymbols(file).Functions([](std::string_view name) {
      return name == "__gcov_exit" || name == "llvm_writeout_files" ||
             name == "__llvm_profile_write_file";
    });
    for (const std::span<char> writer : writers) reinterpret_cast<void (*)()>(writer.data())();
  }
}

}  // namespace unit
}  // namespace cmapsim
