#include "sim/api/fuzz/program/modules.h"

#include <dlfcn.h>

#include <algorithm>

#include "sim/api/fuzz/library_calls.h"
#include "sim/api/fuzz/program/exits.h"
#include "sim/api/fuzz/program/fresh_process.h"
#include "sim/api/fuzz/program/runs.h"
#include "sim/host/injection/caller.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// Loads them for good, in this order. Returns false if one cannot be loaded.
bool LoadModules(const std::vector<std::string>& paths) {
  const auto load = [](const std::string& path, int scope) {
    return dlopen(path.c_str(), RTLD_LAZY | RTLD_NODELETE | scope) != nullptr;
  };
  for (auto path = paths.begin(); path != paths.end(); ++path) {
    if (load(*path, RTLD_LOCAL)) continue;
    // It needs a symbol of an earlier module, which the program loads with RTLD_GLOBAL.
    std::for_each(paths.begin(), path, [load](const auto& earlier) { load(earlier, RTLD_GLOBAL); });
    if (!load(*path, RTLD_LOCAL)) return false;
  }
  return true;
}

// Nothing will watch their constructors, so these must first pass as the client's code.
bool AreHarmless(const std::vector<std::string>& paths) {
  static const std::vector<std::string>* wanted = nullptr;
  const Trial trial = RunTrial([&paths] {
    wanted = &paths;
    MainTarget().run = [] { ExitProcess(LoadModules(*wanted) ? 0 : 1); };
    RunFresh(RunPurpose::kTrial, "");
  });
  return trial.ending.kind == RunEnding::Kind::kExit && !trial.ending.tested.has_error;
}

// Returns whether anything was loaded.
bool AdoptModules(const std::vector<std::string>& paths, void (*adopt)(const LoadedFile&)) {
  const size_t earlier = LoadedFile::All().size();
  LoadModules(paths);
  const std::vector<LoadedFile> files = LoadedFile::All();
  for (const LoadedFile& file : std::span(files).subspan(earlier)) adopt(file);
  WrapLibraryCalls(files);
  FreshProcess::Current()->NoteInherited();
  return files.size() > earlier;
}

}  // namespace

Trial TryWithModules(const std::function<void()>& run, void (*adopt)(const LoadedFile&)) {
  Trial trial = RunTrial(run);
  while (!trial.modules.empty() && AreHarmless(trial.modules)) {
    const Trial early = RunTrial([&] {
      AdoptModules(trial.modules, adopt);
      run();
    });
    // A constructor may depend on what `main` has done. But a refusal or a finding may only have
    // come because the module called its libraries past cmapsim.
    const bool has_ended = trial.ending.kind == RunEnding::Kind::kExit ||
                           trial.ending.kind == RunEnding::Kind::kSignal;
    if (has_ended && !trial.ending.HasSameCause(early.ending)) break;
    if (!AdoptModules(trial.modules, adopt)) break;
    trial = RunTrial(run);
  }
  return trial;
}

// NOLINTNEXTLINE(bugprone-reserved-identifier): see allocations.h
extern "C" int __wrap_dlclose(void* handle) {
  if (InClient()) {
    const HarnessScope harness;
    if (std::ranges::any_of(FreshProcess::Current()->NewFiles(), &MustBeRestored)) return 0;
  }
  return dlclose(handle);
}

void WrapUnloading(const LoadedFile& file) { file.Rebind({{"dlclose", Address(&__wrap_dlclose)}}); }

}  // namespace fuzz
}  // namespace cmapsim
