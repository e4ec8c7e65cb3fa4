// The functions of libcmapsim_fuzz_host.so, and what it does when it is loaded.
//
// The library is shared, so that a call of the client goes to the sanitizer, then to the virtual
// host, and then to the C library.
#include <algorithm>
#include <cstdio>
#include <new>
#include <string>

#include "sim/core/invariant.h"
#include "sim/host/process/interposers.h"
#include "sim/injection/c_library.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/host.h"
#include "testing/fuzz/engine/output.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/engine/user_variables.h"
#include "testing/fuzz/findings/crash_signals.h"
#include "testing/fuzz/inputs/mutator.h"
#include "testing/fuzz/learning/compared_sizes.h"
#include "testing/fuzz/learning/compared_words.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/library_memory.h"
#include "testing/fuzz/program/program.h"
#include "testing/fuzz/resources/own_resources.h"
#include "testing/fuzz/resources/restart.h"
#include "testing/fuzz/runner/client.h"
#include "testing/fuzz/runner/fuzzer.h"
#include "testing/fuzz/search/input_use.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/search/triage.h"
#include "testing/fuzz/search/trial.h"
#include "testing/fuzz/search/verdict.h"
#include "testing/fuzz/services/library_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// Returns the C library's own string functions, for cmapsim's use. A sanitizer's versions would
// check each call, and would report cmapsim's comparisons to the fuzzer as if they were the
// client's.
Functions UnsanitizedStringFunctions() {
  Functions functions;
  for (const char* const name : {"bcmp", "memchr", "memcmp", "memcpy", "memmove", "memset",
                                 "strchr", "strcmp", "strlen", "strncmp", "strnlen"}) {
    functions[name] = FindNext(name);
  }
  return functions;
}

void CheckExports(const LoadedFile& own) {
  void* const handle = dlopen(own.path(), RTLD_LAZY | RTLD_NOLOAD);
  const auto checked = CheckInterposer(kFuzzHost, own.path(), [&](const std::string& name) {
    return !own.DefinesVersions() && own.Contains(dlsym(handle, name.c_str()));
  });
  if (!checked) Refuse(checked.error());
}

// UBSan checks a virtual call by writing into a pipe with a raw system call. The linker wraps the
// checks of the program (testing/fuzz.c), and these wrappers serve its shared libraries.
constexpr const char* kChecksOfType[] = {"__ubsan_handle_dynamic_type_cache_miss",
                                         "__ubsan_handle_dynamic_type_cache_miss_abort"};

template <size_t kIndex>
void CheckTypeAsHarness(void* data, void* object, void* hash) {
  const HarnessScope harness;
  static const auto check =
      reinterpret_cast<void (*)(void*, void*, void*)>(dlsym(RTLD_DEFAULT, kChecksOfType[kIndex]));
  check(data, object, hash);
}

void RegisterVerdictAtExit() {
  static const pid_t searching = getpid();
  on_exit(
      [](int status, void* /*unused*/) {
        if (getpid() == searching) JudgeAtExit(status);
      },
      nullptr);
}

// The C library passes the program's arguments.
[[gnu::constructor]] void AdoptProcess(int argc, char** argv) {
  const std::vector<LoadedFile> files = LoadedFile::All();
  if (!AdoptProgram(files)) return;
  if (dlsym(RTLD_NEXT, "poll") == nullptr)
    Refuse(
        "the C library is linked before cmapsim-fuzz; move -lc to the end of the link line, or "
        "omit it");
  for (const auto& [symbol, name] :
       {std::pair("__tsan_init", "ThreadSanitizer"), {"__msan_init", "MemorySanitizer"}}) {
    if (dlsym(RTLD_DEFAULT, symbol) == nullptr) continue;
    Refuse(std::string(name) +
           " is not supported, because it cannot see the effects of simulated calls; use "
           "-fsanitize=address,undefined or no sanitizer");
  }
  DetectEngine({argv, static_cast<size_t>(argc)}, IsProgramWithMain());
  g_on_internal_error = [](const char* message) {
    SetClient(Caller::kHarness);
    Refuse(message);
  };
  GuardOwnResources();
  RecordStartOfProcess({argv, static_cast<size_t>(argc)});
  RecordCommandOfFuzzer({argv, static_cast<size_t>(argc)});
  KeepStandardError();
  static_cast<void>(AcceptsPartialSearch());  // refuses a wrong value before the search
  if (!IsBuiltByCmapsimCc()) {
    ShareEvidence(/*is_of_cmapsim_cc=*/false);
    WriteSeedIfRequested();
  }
  RegisterVerdictAtExit();
  WatchAllocations();
  for (const LoadedFile& file : files) {
    file.Rebind({{kChecksOfType[0], Address(&CheckTypeAsHarness<0>)},
                 {kChecksOfType[1], Address(&CheckTypeAsHarness<1>)}});
    if (!file.Contains(Address(&AdoptProcess))) continue;
    CheckExports(file);
    file.Rebind(UnsanitizedStringFunctions());
  }
  LibraryMemory::Get().Adopt(files);
  WrapLibraryCalls(files);
}

// A target may keep some of the fuzzer's bytes for itself, and pass only the rest to cmapsim_fuzz.
// The size then differs from that of the last mutation. The mutator cannot know where the actions
// lie in such an input, so it falls back to mutating bytes.
constinit std::optional<size_t> g_mutated_size;
constinit bool g_gets_whole_inputs = true;

// The engines do not run the empty input with named files. If those do not connect, it shows
// whether the target can. It runs in a child process, because the target has not asked for it.
void TryWhetherEmptyInputConnects(const cmapsim_fuzz_target& target, InputFormat format) {
  static bool has_tried = false;
  if (TheEvidence().has_connected || !RunsNamedFiles() || std::exchange(has_tried, true)) return;
  std::fflush(nullptr);
  const Trial trial = RunTrial([&] {
    RunningInput::SetPurpose(RunPurpose::kTrial);
    Fuzzer& fuzzer = Fuzzer::Get(&MakeTargetClient);
    fuzzer.SetTarget(target, format);
    fuzzer.Run({});
  });
  TheEvidence().has_connected = trial.ending.tested.has_connected;
}

void RunTarget(const cmapsim_fuzz_target* target, InputFormat format,
               std::span<const uint8_t> input) {
  if (target == nullptr) Refuse("cmapsim_fuzz: the target is NULL");
  if (std::exchange(g_mutated_size, {}).value_or(input.size()) != input.size())
    g_gets_whole_inputs = false;
  // The target's own streams may have descriptors of the idle machine, so flush them as its code.
  if (!InHarness()) std::fflush(nullptr);
  const HarnessScope harness;
  Fuzzer& fuzzer =
      Fuzzer::Get(FreshProcess::Current() == nullptr ? &MakeTargetClient : &MakeProgramWithTarget);
  fuzzer.SetTarget(*target, format);
  fuzzer.Run(input);
  if (!IsBuiltByCmapsimCc() && !input.empty()) TryWhetherEmptyInputConnects(*target, format);
}

}  // namespace
}  // namespace fuzz
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the names for C follow

// Only this library sees these. The harness keeps out of the sanitizer's heap: libFuzzer looks for
// leaks, which is slow, after each input that has allocated more blocks than it has freed.
// The version script alone does not hide them from the linker gold.
__asm__(".hidden _Znwm, _ZdlPv, _ZdlPvm");
void* operator new(size_t size) {
  void* const block = __libc_malloc(size);
  if (block == nullptr) throw std::bad_alloc();
  return block;
}
void operator delete(void* block) noexcept { __libc_free(block); }
void operator delete(void* block, size_t /*size*/) noexcept { __libc_free(block); }

extern "C" {

void cmapsim_fuzz_input_1(const uint8_t* data, size_t size, const cmapsim_fuzz_target* target) {
  RunTarget(target, InputFormat::kFormat1, {data, size});
}

void cmapsim_fuzz_input_2(const uint8_t* data, size_t size, const cmapsim_fuzz_target* target) {
  RunTarget(target, InputFormat::kFormat2, {data, size});
}

size_t cmapsim_fuzz_mutate_1(uint8_t* data, size_t size, size_t most, unsigned seed,
                             MutateBytes mutate_bytes) {
  const Fuzzer* const fuzzer = Fuzzer::Current();
  if (!g_gets_whole_inputs)
    return MutateAcrossRestarts({data, most}, size, [&] { return mutate_bytes(data, size, most); });
  // Minimising begins with a mutation, before the target is known. That must keep the header.
  if (fuzzer == nullptr || fuzzer->decoder() == nullptr) {
    const size_t begin = size - ParseInput({data, size}, kNewestFormat).actions.size();
    return begin >= most ? most : begin + mutate_bytes(data + begin, size - begin, most - begin);
  }
  return g_mutated_size.emplace(MutateAcrossRestarts({data, most}, size, [&] {
    return Mutate(*fuzzer->decoder(), {data, most}, size, seed, mutate_bytes, TheInputUse(),
                  {ComparedWords(), ComparedSizes()});
  }));
}

void cmapsim_fuzz_report_1(const char* finding) {
  SetClient(Caller::kHarness);
  ReleaseOutputOfEngine();
  if (RunningInput::Latest() != nullptr) RunningInput::Latest()->Report(finding);
}

void cmapsim_fuzz_printed_1(const char* text) { ReadTextOfSanitizer(text); }

void cmapsim_fuzz_summary_1(const char* line, void (*save_input)()) {
  cmapsim_fuzz_report_1(
      "a sanitizer reported the error above; the trace and plan below belong to the last input");
  RestoreStandardError();
  PrintSummaryOfSanitizer(line, /*is_during_input=*/RunningInput::Current() != nullptr, save_input);
}

void cmapsim_fuzz_fail_1(const char* kind, const char* file, int line, const char* message) {
  const std::string finding = std::string(file) + ":" + std::to_string(line) + ": " + message;
  if (RunningInput::Latest() != nullptr)
    RunningInput::Latest()->Fail(finding, Stacks::kNone, {kind});
  Refuse(finding);
}

void cmapsim_fuzz_conclude_1() { ConcludeSearch(); }

void cmapsim_fuzz_conclude_files_1() { ConcludeNamedFiles(); }

void cmapsim_fuzz_outside_1(void (*function)(void*, void*, void*), void* a, void* b, void* c) {
  const HarnessScope harness;
  function(a, b, c);
}

void cmapsim_fail(const char* file, int line, const char* message) {
  cmapsim_fuzz_fail_1("failed-check", file, line, message);
}

const char* cmapsim_get(const char* key) {
  const HarnessScope harness;
  if (RunningInput::Current() == nullptr)
    Refuse("cmapsim_get can be called only from a fuzz target's `run` and `settled` functions");
  return Fuzzer::Current()->ValueOf(key);
}

const char* cmapsim_trace() {
  static auto& answer = *new std::string;
  answer = RunningInput::Latest() == nullptr ? "" : RunningInput::Latest()->trace().text();
  return answer.c_str();
}

}  // extern "C"
