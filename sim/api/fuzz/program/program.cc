#include "sim/api/fuzz/program/program.h"

#include <dlfcn.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "sim/api/fuzz/clients/program_client.h"
#include "sim/api/fuzz/engine.h"
#include "sim/api/fuzz/fuzzer.h"
#include "sim/api/fuzz/guards/link.h"
#include "sim/api/fuzz/guards/real_runs.h"
#include "sim/api/fuzz/host.h"
#include "sim/api/fuzz/library_calls.h"
#include "sim/api/fuzz/library_memory.h"
#include "sim/api/fuzz/program/allocations.h"
#include "sim/api/fuzz/program/command_line.h"
#include "sim/api/fuzz/program/compared_words.h"
#include "sim/api/fuzz/program/exits.h"
#include "sim/api/fuzz/program/forks.h"
#include "sim/api/fuzz/program/fresh_process.h"
#include "sim/api/fuzz/program/learning.h"
#include "sim/api/fuzz/program/modules.h"
#include "sim/api/fuzz/program/program_heap.h"
#include "sim/api/fuzz/program/users.h"
#include "sim/api/fuzz/refusal.h"
#include "sim/api/fuzz/search/counters.h"
#include "sim/api/fuzz/search/stored_inputs.h"
#include "sim/api/fuzz/search/trial.h"
#include "sim/api/fuzz/search/verdict.h"
#include "sim/api/fuzz/search_summary.h"
#include "sim/api/fuzz/services/connections.h"
#include "sim/core/fnv.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/host/injection/c_library.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit const cmapsim_program_1* g_program = nullptr;
constinit bool g_is_fuzzer = false;
int (*g_main)(int, char**, char**) = nullptr;
FuzzerCommand& g_command = *new FuzzerCommand;
FuzzTarget& g_main_target = *new FuzzTarget;

bool ImportsCmap(const LoadedFile& file) {
  const auto imports = file.Imports();
  return IsInstrumented(file) &&
         (imports.contains("cmap_initialize") || imports.contains("cmap_initialize_map"));
}

// GLib before 2.76 has an allocator of its own, in which no sanitizer sees anything.
const char* VariableForGlib(const char* name) {
  return name == std::string_view("G_SLICE") ? "always-malloc" : std::getenv(name);
}

Plan ReadFirstKeys() {
  const char* const path = std::getenv("CMAPSIM_FUZZ_PLAN");
  if (path == nullptr || *path == '\0') return {};
  if (g_program->target != nullptr)
    Refuse("CMAPSIM_FUZZ_PLAN is for programs; expected a fuzz target's keys in its field `keys`");
  const auto text = IsFile(path, R_OK) ? ReadWhole(path) : Error("is no file that can be read");
  if (!text)
    Refuse("CMAPSIM_FUZZ_PLAN: " + std::string(path) + ": " + text.error() +
           "; expected a plan with `keys` or `added_keys`");
  const auto given = ParsePlan(*text, path);
  if (!given) Refuse("CMAPSIM_FUZZ_PLAN: " + given.error());
  Plan first;
  first.keys = given->keys;
  first.added_keys = given->added_keys;
  first.corosync = given->corosync;
  if (first != *given)
    Say("note: CMAPSIM_FUZZ_PLAN gives only the first keys and corosync's version; inputs choose "
        "the rest of a plan");
  return first;
}

void RunMain() {
  ExitProcess(g_main(static_cast<int>(g_command.of_program.size()) - 1, g_command.of_program.data(),
                     environ));
}

void Adopt(const LoadedFile& file) {
  WrapAllocations(file);
  ServeOtherServices(file);
  WatchComparisons(file);
  WrapUnloading(file);
  WrapForkHandlers(file);
  file.Rebind(UserFunctions());
  file.Rebind(AbortFunctions());
  if (!file.IsNamed("libstdc++")) file.Rebind(ExitFunctions());
}

int RunFresh(RunPurpose purpose, std::string_view input) {
  const std::span bytes(reinterpret_cast<const uint8_t*>(input.data()), input.size());
  const auto runs_before = RunningInput::CountRuns();
  RunningInput::SetPurpose(purpose);
  FreshProcess::Current()->Restore();
  ResetExitHandlers(/*has_main=*/g_program->target == nullptr);
  ResetUser();
  int result = 0;
  if (g_program->target != nullptr) {
    ProgramHeap::Get().SetBesideRun(true);
    result = g_program->target(bytes.data(), bytes.size());
    ProgramHeap::Get().SetBesideRun(false);
  } else {
    Fuzzer& fuzzer = Fuzzer::Get(&MakeProgramClient);
    if (fuzzer.decoder() == nullptr) fuzzer.SetTarget(g_main_target);
    fuzzer.Run(bytes);
  }
  if (purpose == RunPurpose::kTrial) return result;
  FreshProcess::Current()->NoteLoadedFiles();
  // A fuzz target need not call cmapsim_fuzz.
  if (input.empty() && purpose != RunPurpose::kLeaks && RunningInput::CountRuns() > runs_before)
    NoteEmptyInput(RunningInput::Latest()->Ending());
  return result;
}

// Before the first input ---------------------------------------------------------------------------

// The constructors of modules are not watched here, so they must first pass in a child.
bool AdoptModules(const std::vector<std::string>& paths) {
  static const std::vector<std::string>* wanted = nullptr;
  wanted = &paths;
  const Trial trial = RunTrial([] {
    g_main_target.run = [] { ExitProcess(LoadModules(*wanted) ? 0 : 1); };
    RunFresh(RunPurpose::kTrial, "");
  });
  const size_t earlier = LoadedFile::All().size();
  if (trial.ending.kind != RunEnding::Kind::kExit || trial.ending.tested.has_error ||
      !LoadModules(paths))
    return false;
  const std::vector<LoadedFile> files = LoadedFile::All();
  for (const LoadedFile& file : std::span(files).subspan(earlier)) Adopt(file);
  WrapLibraryCalls(files);
  FreshProcess::Current()->NoteInherited();
  return files.size() > earlier;
}

Trial TryWithModules(std::string_view input) {
  const auto run = [input] {
    RunFresh(RunPurpose::kTrial, input);
    LearnSignals();
  };
  Trial trial = RunTrial(run);
  while (!trial.modules.empty() && AdoptModules(trial.modules)) {
    const Trial before = std::exchange(trial, RunTrial(run));
    if (before.ending.kind == RunEnding::Kind::kUnknown ||
        before.ending.kind == RunEnding::Kind::kFinding ||
        before.ending.HasSameCause(trial.ending) || !trial.refusal.empty())
      continue;
    trial.refusal = "the program ends " + trial.ending.Text() + " if cmapsim loads " +
                    before.modules.front() + " before `main`, and otherwise " +
                    before.ending.Text() +
                    "; expected modules whose constructors do not depend on `main`";
  }
  return trial;
}

RunEnding Explore(std::string_view input) { return TryWithModules(input).ending; }

// A refusal only goes into the evidence, because a stored input may still show its finding.
RunEnding TryInput(std::string_view input) {
  const Trial trial = TryWithModules(input);
  if (!trial.refusal.empty()) {
    const std::string problem = "in a learning run, " + trial.refusal + "\n" + trial.said;
    TheEvidence().NoteRefusal(Trimmed(problem, "\n"));
  }
  return trial.ending;
}

// A fuzz target can run only once its engine has called LLVMFuzzerInitialize.
void ChooseSidesOfTarget() {
  const auto forks = [](const LoadedFile& file) {
    const auto imports = file.Imports();
    return IsOwnCode(file) && (imports.contains("fork") || imports.contains("daemon"));
  };
  if (std::ranges::none_of(LoadedFile::All(), forks)) return;
  ChooseSides([] { return RunTrial([] { RunFresh(RunPurpose::kTrial, ""); }).ending; });
}

// The inputs ---------------------------------------------------------------------------------------

// Shows state that lasts. The run adds nothing to an input's coverage, because the next Restore
// resets the counters of libFuzzer, and AFL++ has other ones for so long.
void RunEmptyInputAgain() {
  constexpr size_t kMostCounters = size_t{1} << 29;
  if (SearchSummary::Get().empty_input().kind == RunEnding::Kind::kFinding) return;
  char** const counters = TheEngine().afl_counters;
  static char* spare = counters == nullptr ? nullptr : Reserve(kMostCounters, MAP_PRIVATE);
  if (counters != nullptr) std::swap(*counters, spare);
  RunFresh(RunPurpose::kAgain, "");
  if (counters != nullptr) std::swap(*counters, spare);
}

// No saved input would repeat a finding of the empty input that only comes after others.
void NoteFinding(RunningInput& input) {
  if (RunningInput::purpose() == RunPurpose::kAgain &&
      SearchSummary::Get().empty_input().kind != RunEnding::Kind::kUnknown) {
    NoteEmptyInput(input.Ending());
    Conclude();
  }
  ++TheEvidence().findings;
}

void EndInputs(int status, void* /*unused*/) {
  if (status == 0 && !TheEngine().is_under_afl) RunEmptyInputAgain();
  // The further handlers of atexit(3) must not find what an input has left.
  FreshProcess::Current()->Restore();
}

// Nothing would watch the destructors of the program and its libraries, which may remove a pid file.
// They would run after this handler, since it is registered before the program's constructors.
void SkipDestructors() {
  static const pid_t searching = getpid();
  on_exit(
      [](int status, void* /*unused*/) {
        if (getpid() == searching) JudgeAtExit(status);
        std::fflush(nullptr);
        _exit(status);
      },
      nullptr);
}

bool WantsLeakProbe(std::string_view input) {
  constexpr uint64_t kInputsOfSample = 64;
  const Engine& engine = TheEngine();
  return (Fnv(input) >> 32) % kInputsOfSample == 0 || engine.has_files ||
         (engine.is_libfuzzer && !engine.searches) || TheStoredInputs().Contains(input);
}

int RunInput(const uint8_t* data, size_t size) {
  static uint64_t count = 0;
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  if (++count == 1) on_exit(&EndInputs, nullptr);
  if (count == 1 && g_program->target != nullptr) ChooseSidesOfTarget();
  if (count == 50 || count % 2000 == 0) RunEmptyInputAgain();
  if (WantsLeakProbe(input)) RunFresh(RunPurpose::kLeaks, input);
  return RunFresh(RunPurpose::kInput, input);
}

int RunDriver(std::vector<char*>& words) {
  int count = static_cast<int>(words.size()) - 1;
  char** first = words.data();
  const int status = g_program->run_driver(&count, &first, &RunInput);
  // The driver of AFL++ passes over an empty file.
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
      Adopt(file);
    } else {
      for (const char* const name : {"syslog", "__syslog_chk", "__vsyslog_chk"})
        file.Rebind({{name, FindNext(name)}});
    }
  }
  LibraryMemory::Get().LeaveToProcess();
  return g_is_fuzzer;
}

extern "C" {

// No constructor of this library has run yet.
void cmapsim_fuzz_load_1(const cmapsim_program_1* program) {
  g_program = program;
  const std::vector<LoadedFile> files = LoadedFile::All();
  g_is_fuzzer = program->target != nullptr || std::ranges::any_of(files, &ImportsCmap);
  RequireExports(g_is_fuzzer);
  GuardRealService(g_is_fuzzer);
  if (!g_is_fuzzer) return;
  ProgramHeap::Get().Watch();
  for (const LoadedFile& file : files) {
    if (file.IsNamed("libglib-2.0.so")) file.Rebind({{"getenv", Address(&VariableForGlib)}});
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
  ShareEvidence();
  RunningInput::OnFinding(&NoteFinding);
  g_command = ReadFuzzerCommand({argv, static_cast<size_t>(argc)}, g_program->target == nullptr);
  std::vector<Memory> kept;
  for (const auto& [begin, end] : g_program->kept) kept.emplace_back(begin, end);
  FreshProcess::Make(std::move(kept), g_command.of_program.data());
  g_main_target = *ReadTarget({.run = &RunMain}, InputFormat::kSecond);
  g_main_target.is_main = true;
  g_main_target.first = ReadFirstKeys();
  if (g_program->target == nullptr) {
    Learn(g_main_target, &Explore, &TryInput);
    SearchSummary::Get().AddTarget(g_main_target);
    NoteEmptyInput(TryInput(""));
  }
  if (!IsStartedByEngine()) NoteLibrariesWithoutCounters();
  return RunDriver(g_command.of_engine);
}

}  // extern "C"

}  // namespace fuzz
}  // namespace cmapsim
