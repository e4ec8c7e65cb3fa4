#include "testing/fuzz/program/program.h"

#include <dlfcn.h>

#include <algorithm>
#include <cstdlib>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/injection/c_library.h"
#include "sim/plan/yaml/key_listing.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/host.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/findings/exits.h"
#include "testing/fuzz/learning/compared_sizes.h"
#include "testing/fuzz/learning/compared_words.h"
#include "testing/fuzz/learning/learning.h"
#include "testing/fuzz/process/allocations.h"
#include "testing/fuzz/process/destructors.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/library_memory.h"
#include "testing/fuzz/process/program_heap.h"
#include "testing/fuzz/process/real_runs.h"
#include "testing/fuzz/process/users.h"
#include "testing/fuzz/program/command_line.h"
#include "testing/fuzz/program/modules.h"
#include "testing/fuzz/program/runs.h"
#include "testing/fuzz/search/counters.h"
#include "testing/fuzz/search/forks.h"
#include "testing/fuzz/search/input_use.h"
#include "testing/fuzz/search/missed_code.h"
#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/search/stored_inputs.h"
#include "testing/fuzz/search/triage.h"
#include "testing/fuzz/search/verdict.h"
#include "testing/fuzz/services/connections.h"

// The linker exports the program's definition because of this reference.
#pragma weak cmapsim_settled

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit const cmapsim_program_1* g_program = nullptr;
constinit bool g_is_fuzzer = false;
int (*g_main)(int, char**, char**) = nullptr;
FuzzerCommand& g_command = *new FuzzerCommand;

bool MakesFuzzer(const LoadedFile& file) {
  return IsInstrumented(file) && ConnectsToCorosync(file);
}

// Refuses a program whose link has hidden the functions of the sanitizer. cmapsim-cc leaves out the
// usual options that do so, but a linker script can do it too.
void RequireExports(bool is_fuzzer) {
  const LoadedFile executable = LoadedFile::Program();
  const auto require = [&](const char* name, const void* found) {
    if (executable.Contains(found)) return;
    Refuse("the program does not export " + std::string(name) +
           ", so cmapsim cannot run it; link it with AddressSanitizer's static runtime, and remove "
           "any linker script or option that hides or versions symbols");
  };
  const char* const hooks = "__sanitizer_install_malloc_and_free_hooks";
  require(hooks, dlsym(RTLD_DEFAULT, hooks));
  // Use the malloc that this library is bound to, and not dlsym, which would also find a malloc
  // with another symbol version that no library calls.
  if (is_fuzzer) require("the sanitizer's malloc", Address(&std::malloc));
}

// GLib before 2.76 has an allocator of its own, in which no sanitizer sees anything.
const char* GetenvForcingGlibMalloc(const char* name) {
  return name == std::string_view("G_SLICE") ? "always-malloc" : std::getenv(name);
}

Plan ReadFirstKeys() {
  const char* const path = std::getenv("CMAPSIM_FUZZ_PLAN");
  if (path == nullptr || *path == '\0') return {};
  if (g_program->target != nullptr)
    Refuse(
        "CMAPSIM_FUZZ_PLAN does not apply to a fuzz target; list the initial keys in the target's "
        "`keys` field");
  const auto text = IsFile(path, R_OK) ? ReadWhole(path) : Error("not a readable file");
  if (!text)
    Refuse("CMAPSIM_FUZZ_PLAN: " + std::string(path) + ": " + text.error() +
           "; expected a plan with `keys` or `added_keys`");
  const auto given = ParsePlan(*text, path);
  if (!given) Refuse("CMAPSIM_FUZZ_PLAN: " + given.error());
  for (const std::string& note : NotesOnKeyListing(*text, path)) Say("note: " + note);
  Plan first;
  first.keys = given->keys;
  first.added_keys = given->added_keys;
  first.removed_keys = given->removed_keys;
  first.corosync = given->corosync;
  for (const std::string& name : cmap::IdleRemovals(first))
    Say("note: " + name + " in `removed_keys` had no effect: corosync has no such key by default");
  if (first != *given)
    Say("note: the fuzzer uses only the initial keys and the corosync version from "
        "CMAPSIM_FUZZ_PLAN, and ignores the rest of the plan");
  return first;
}

void RunMain() {
  ExitProcess(g_main(static_cast<int>(g_command.of_program.size()) - 1, g_command.of_program.data(),
                     environ));
}

void RedirectImports(const LoadedFile& file) {
  WrapAllocations(file);
  ServeOtherServices(file);
  WatchComparisons(file);
  WatchSizeComparisons(file);
  WrapDlopenAndDlclose(file);
  WrapForkHandlers(file);
  file.Rebind({{"connect", Address(&ConnectAndRecordRefusal)}});
  file.Rebind(UserFunctions());
  file.Rebind(AbortFunctions());
  if (!file.IsNamed("libstdc++")) file.Rebind(ExitFunctions());
}

Trial RunInputInChild(std::string_view input) {
  const auto run = [input] {
    RunFresh(RunPurpose::kTrial, input);
    LearnSignals();
  };
  return TryWithModules(run, &RedirectImports);
}

RunEnding TryInputIgnoringRefusal(std::string_view input) { return RunInputInChild(input).ending; }

// A refusal only goes into the evidence, because a stored input may still show its finding.
RunEnding TryInput(std::string_view input) {
  const Trial trial = RunInputInChild(input);
  if (!trial.refusal.empty()) {
    const std::string problem = "in a learning run, " + trial.refusal + "\n" + trial.said;
    TheEvidence().RecordFirstRefusal(Trimmed(problem, "\n"));
  }
  return trial.ending;
}

int RunDriver(std::vector<char*>& words) {
  int count = static_cast<int>(words.size()) - 1;
  char** first = words.data();
  const int status = g_program->run_driver(&count, &first, &RunInput);
  // The driver of AFL++ skips empty files, so run the empty input here.
  if (!TheEngine().is_libfuzzer && TheStoredInputs().Contains(""))
    RunInput(std::array<uint8_t, 1>().data(), 0);
  return status;
}

}  // namespace

bool AdoptProgram(const std::vector<LoadedFile>& files) {
  if (g_program == nullptr) return true;
  for (const LoadedFile& file : files) {
    if (file.IsNamed("libcmapsim_")) continue;
    if (g_is_fuzzer) {
      RedirectImports(file);
    } else {
      for (const char* const name : {"syslog", "__syslog_chk", "__vsyslog_chk"})
        file.Rebind({{name, FindNext(name)}});
    }
  }
  LibraryMemory::Get().LeaveToProcess();
  return g_is_fuzzer;
}

bool IsBuiltByCmapsimCc() { return g_program != nullptr; }

bool IsProgramWithMain() { return g_program != nullptr && g_program->target == nullptr; }

extern "C" {

// No constructor of this library has run yet.
void cmapsim_fuzz_load_1(const cmapsim_program_1* program) {
  g_program = program;
  const std::vector<LoadedFile> files = LoadedFile::All();
  g_is_fuzzer = program->target != nullptr || std::ranges::any_of(files, &MakesFuzzer);
  RequireExports(g_is_fuzzer);
  FindComparisonHooks();
  GuardRealService(g_is_fuzzer);
  if (!g_is_fuzzer) return;
  GuardDestructors();
  ProgramHeap::Get().Watch();
  for (const LoadedFile& file : files) {
    if (file.IsNamed("libglib-2.0.so"))
      file.Rebind({{"getenv", Address(&GetenvForcingGlibMalloc)}});
  }
}

void cmapsim_fuzz_construct_1() {
  if (!g_is_fuzzer) return;
  SkipDestructors();
  SetConstructing(true, {g_program->profiler[0], g_program->profiler[1]});
}

int cmapsim_fuzz_main_1(int (*program_main)(int, char**, char**), int argc, char** argv) {
  if (!g_is_fuzzer) {
    RefuseSearchOptions({argv, static_cast<size_t>(argc)});
    return program_main(argc, argv, environ);
  }
  SetConstructing(false);
  g_main = program_main;
  ShareEvidence(/*is_of_cmapsim_cc=*/true);
  g_command = ReadFuzzerCommand({argv, static_cast<size_t>(argc)}, g_program->target == nullptr);
  std::vector<Memory> kept;
  for (const auto& [begin, end] : g_program->kept) kept.emplace_back(begin, end);
  FreshProcess::Make(std::move(kept), g_command.of_program.data());
  SetHandWrittenTarget(g_program->target);
  FuzzTarget& target = MainTarget();
  target = *ReadTarget({.run = &RunMain, .settled = &cmapsim_settled}, InputFormat::kFormat2);
  target.has_cluster_keys = NeedsClusterKeys();
  target.is_main = true;
  target.first = ReadFirstKeys();
  if (g_program->target != nullptr && target.settled != nullptr)
    Refuse("cmapsim_settled does not apply to a fuzz target; set the target's `settled` field");
  // Check CMAPSIM_FUZZ_FILES now, because a learning run would only record the refusal and go on.
  const bool has_files = !OverlayDirectory().empty();
  const auto arguments =
      std::span(g_command.of_program).subspan(1, g_command.of_program.size() - 2);
  RecordArgumentsOfProgram(arguments);
  SetGivenAndCheckStoredInputs((OwnVariable("CMAPSIM_FUZZ_PLAN").empty() ? 0 : kGivenPlan) |
                               (has_files ? kGivenFiles : 0) |
                               (arguments.empty() ? 0 : kGivenArguments));
  WriteSeedIfRequested();
  if (g_program->target == nullptr) {
    Learn(target, &TryInputIgnoringRefusal, &TryInput);
    target.services = ImportedServices();  // only now: learning may have loaded modules
    SearchSummary::Get().AddTarget(target);
    CompareRunOfEmptyInput(TryInput(""));
  }
  if (!IsStartedByEngine()) ReportLibrariesWithoutCounters();
  return RunDriver(g_command.of_engine);
}

}  // extern "C"

}  // namespace fuzz
}  // namespace cmapsim
