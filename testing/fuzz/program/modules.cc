#include "testing/fuzz/program/modules.h"

#include <dlfcn.h>

#include <algorithm>

#include "sim/core/fnv.h"
#include "sim/host/idle/idle_calls.h"
#include "sim/injection/caller.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/findings/exits.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/program_heap.h"
#include "testing/fuzz/program/runs.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/services/library_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// A module that stays loaded, whatever the program does.
struct AdoptedModule {
  Snapshot fresh;
  bool has_blocks = false;  // its constructors have allocated memory
  uint64_t run = 0;         // the number of the last run that has opened it
  int opens = 0;            // that run's calls of dlopen, minus those of dlclose
};

std::map<void*, AdoptedModule>& g_adopted = *new std::map<void*, AdoptedModule>;  // by handle

void SnapshotModuleVariables(const LoadedFile& file) {
  AdoptedModule& module = g_adopted[dlopen(file.path(), RTLD_LAZY | RTLD_NOLOAD)];
  std::vector<Memory> variables = FreshProcess::Current()->KeepProfile(file);
  variables.push_back(file.ThreadData());
  for (const Memory part : variables) module.fresh.Add(part);
  module.has_blocks = !ProgramHeap::Get().MakeLasting(file.Data()).empty();
}

// Loads the modules for good, in this order. Returns false if one cannot be loaded.
bool LoadModules(const std::vector<std::string>& paths) {
  const auto load = [](const std::string& path, int scope) {
    return dlopen(path.c_str(), RTLD_LAZY | RTLD_NODELETE | scope) != nullptr;
  };
  for (auto path = paths.begin(); path != paths.end(); ++path) {
    if (load(*path, RTLD_LOCAL)) continue;
    // Retry with the earlier modules as RTLD_GLOBAL, because this module may need their symbols.
    std::for_each(paths.begin(), path, [load](const auto& earlier) { load(earlier, RTLD_GLOBAL); });
    if (!load(*path, RTLD_LOCAL)) return false;
  }
  return true;
}

uint64_t HashOf(const std::vector<Memory>& parts) {
  uint64_t hash = kFnvBasis;
  for (const Memory part : parts) hash = Fnv({part.data(), part.size()}, hash);
  return hash;
}

// Whether the modules may be loaded before `main`, where nothing watches their constructors. A
// trial first runs the constructors as client code, in which a harmful call is refused. They must
// also leave the program's variables alone, because `main` may overwrite those.
bool MayLoadBeforeMain(const std::vector<std::string>& paths) {
  static const std::vector<std::string>* wanted = nullptr;
  const Trial trial = RunTrial([&paths] {
    wanted = &paths;
    ForgoIdleMachine();
    MainTarget().run = [] {
      const std::vector<Memory> variables = FreshProcess::Current()->OwnVariables();
      const uint64_t before = HashOf(variables);
      ExitProcess(LoadModules(*wanted) && HashOf(variables) == before ? 0 : 1);
    };
    RunFresh(RunPurpose::kTrial, "");
  });
  return trial.ending.kind == RunEnding::Kind::kExit && !trial.ending.tested.has_error;
}

// Returns whether anything was loaded.
bool LoadAndAdoptModules(const std::vector<std::string>& paths, void (*adopt)(const LoadedFile&)) {
  const size_t earlier = LoadedFile::All().size();
  LoadModules(paths);
  const std::vector<LoadedFile> files = LoadedFile::All();
  for (const LoadedFile& file : std::span(files).subspan(earlier)) adopt(file);
  WrapLibraryCalls(files);
  for (const LoadedFile& file : std::span(files).subspan(earlier)) SnapshotModuleVariables(file);
  FreshProcess::Current()->RecordInheritedDescriptors();
  return files.size() > earlier;
}

}  // namespace

Trial TryWithModules(const std::function<void()>& run, void (*adopt)(const LoadedFile&)) {
  Trial trial = RunTrial(run);
  while (!trial.modules.empty() && MayLoadBeforeMain(trial.modules)) {
    const Trial early = RunTrial([&] {
      LoadAndAdoptModules(trial.modules, adopt);
      run();
    });
    // If loading the modules early changes the ending, a constructor depends on what `main` has
    // done, so do not load them early. A refusal or a finding is not compared, because its only
    // cause may be that the module's library calls were not yet redirected to cmapsim.
    const bool has_ended = trial.ending.kind == RunEnding::Kind::kExit ||
                           trial.ending.kind == RunEnding::Kind::kSignal;
    if (has_ended && !trial.ending.HasSameCause(early.ending)) break;
    if (!LoadAndAdoptModules(trial.modules, adopt)) break;
    trial = RunTrial(run);
  }
  return trial;
}

// dlopen(3) searches the run path of the file that calls it. This wrapper changes nothing about
// that, because the sanitizer's interceptor already hides the caller.
// NOLINTNEXTLINE(bugprone-reserved-identifier): see allocations.h
extern "C" void* __wrap_dlopen(const char* path, int flags) {
  void* const handle = dlopen(path, flags);
  if (!InClient() || !g_adopted.contains(handle)) return handle;
  const HarnessScope harness;
  AdoptedModule& module = g_adopted[handle];
  if (std::exchange(module.run, RunningInput::CountRuns()) != RunningInput::CountRuns()) {
    module.opens = 0;
  } else if (module.opens == 0) {
    if (module.has_blocks) {
      Refuse("the program loaded " + std::string(path) +
             " a second time after dlclose, but cmapsim cannot rerun the module's constructors; "
             "keep the module loaded, or do not allocate memory in its constructors");
    }
    module.fresh.Restore();
  }
  module.opens += (flags & RTLD_NODELETE) != 0 ? 2 : 1;
  return handle;
}

// NOLINTNEXTLINE(bugprone-reserved-identifier): see allocations.h
extern "C" int __wrap_dlclose(void* handle) {
  if (InClient()) {
    const HarnessScope harness;
    if (g_adopted.contains(handle)) --g_adopted[handle].opens;
    if (std::ranges::any_of(FreshProcess::Current()->NewlyLoadedFiles(), &MustBeRestored)) return 0;
  }
  return dlclose(handle);
}

void WrapDlopenAndDlclose(const LoadedFile& file) {
  file.Rebind({{"dlopen", Address(&__wrap_dlopen)}, {"dlclose", Address(&__wrap_dlclose)}});
}

}  // namespace fuzz
}  // namespace cmapsim
