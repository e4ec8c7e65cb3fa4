// Makes each input a fresh process, as far as a program of cmapsim-cc can tell.
//
//   FreshProcess::Make(kept, arguments);
//   FreshProcess::Current()->Restore();      // before each input; the first call saves the state
//
// It restores before an input and not after it, because the fuzzer's counters are among the
// variables. All loaded files are restored, except cmapsim and the libraries of C and C++.
// The fuzzer's own descriptors appear closed, so a daemon can close everything that it inherited.
#pragma once

#include <pthread.h>

#include <array>
#include <vector>

#include "sim/host/files/descriptors.h"
#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/process/shared_mappings.h"

namespace cmapsim {
inline namespace fuzz {

// Whether cmapsim-cc has built this file.
[[nodiscard]] bool IsInstrumented(const LoadedFile& file);
// The same, but false for libcmap and libqb.
[[nodiscard]] bool IsOwnCode(const LoadedFile& file);
// Whether the file's variables must be restored before each input: cmapsim-cc has built the file,
// or it uses libcmap or connects through libqb.
[[nodiscard]] bool MustBeRestored(const LoadedFile& file);

// glibc's struct pthread. Except in the main thread, the stack ends there.
[[nodiscard]] inline Memory DescriptorOf(pthread_t thread) {
  return {reinterpret_cast<char*>(thread), 2304};  // NOLINT(performance-no-int-to-ptr)
}

class FreshProcess {
 public:
  // `kept` are the variables of the sanitizer and of the fuzzer. `arguments` ends with a null.
  static void Make(std::vector<Memory> kept, char** arguments);
  // Null unless cmapsim-cc has built the fuzzer.
  [[nodiscard]] static FreshProcess* Current() { return current_; }

  // Exempts the counters of the file's profile from Restore, and returns its other variables.
  std::vector<Memory> KeepProfile(const LoadedFile& file);
  void Restore();
  // Restores the thread_local variables of a thread that outlasts inputs.
  static void RestoreThread();
  // The real descriptors that were open before the first input. Later ones are the fuzzer's own.
  [[nodiscard]] Descriptors::RealSet inherited() const { return inherited_; }
  void RecordInheritedDescriptors();
  // What has been loaded since the last input ended.
  [[nodiscard]] std::vector<LoadedFile> NewlyLoadedFiles() const;
  // Call this after each input.
  void CheckNewlyLoadedFiles();
  // The variables of all files, with this thread's share.
  [[nodiscard]] std::vector<Memory> AllVariables() const;
  // The variables of the code that cmapsim-cc has built.
  [[nodiscard]] std::vector<Memory> OwnVariables() const;

 private:
  void Save();

  static inline constinit FreshProcess* current_ = nullptr;
  std::vector<Memory> kept_;
  char** arguments_ = nullptr;
  size_t files_ = 0;  // how many files are loaded; 0 before the first input
  std::vector<Memory> restored_;
  std::vector<Memory> unrestored_;
  std::vector<FileMapping> mapped_files_;  // by constructors
  Descriptors::RealSet inherited_;
  Snapshot saved_;
  std::array<void*, 32> specifics_ = {};  // of the pthread keys that constructors have made
};

}  // namespace fuzz
}  // namespace cmapsim
