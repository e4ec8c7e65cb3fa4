#include "testing/fuzz/search/trial.h"

#include <sys/mman.h>
#include <sys/wait.h>

#include <climits>

#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// What the child tells its parent, in shared memory.
struct TrialResult {
  size_t earlier_files = LoadedFile::All().size();
  RunEnding ending;
  RefusalText refusal;
  FixedText<16 * size_t{PATH_MAX}> modules;  // one in each line
};

constinit TrialResult* g_trial = nullptr;

[[noreturn]] void EndTrial() {
  const std::vector<LoadedFile> files = LoadedFile::All();
  std::string modules;
  for (size_t i = g_trial->earlier_files; i < files.size(); ++i)
    modules += files[i].AbsolutePath() + '\n';
  g_trial->modules.Set(modules);
  _exit(0);
}

[[noreturn]] void RunAsTrial(const std::function<void()>& run, int log) {
  dup2(log, STDERR_FILENO);
  close(log);
  OnRefusal([](std::string_view problem) {
    g_trial->refusal.Set(problem);
    if (RunningInput* const input = RunningInput::Latest())
      g_trial->ending.tested = input->tested();
    EndTrial();
  });
  RunningInput::OnFinding([](RunningInput& input) {
    g_trial->ending = input.Ending();
    EndTrial();
  });
  run();
  if (RunningInput* const input = RunningInput::Latest()) g_trial->ending = input->Ending();
  EndTrial();
}

}  // namespace

Trial RunTrial(const std::function<void()>& run) {
  g_trial = new (ReserveZeroPages(sizeof(TrialResult), MAP_SHARED)) TrialResult;
  const int log = memfd_create("cmapsim-trial", 0);
  const pid_t child = log < 0 ? -1 : fork();
  if (child < 0) Refuse("cannot start a child process to detect which keys the program uses");
  if (child == 0) RunAsTrial(run, log);
  while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) continue;
  lseek(log, 0, SEEK_SET);
  Trial trial = {.ending = g_trial->ending,
                 .refusal = std::string(g_trial->refusal.view()),
                 .said = ReadAll(log).value_or(""),
                 .modules = SplitLines(g_trial->modules.view())};
  close(log);
  munmap(std::exchange(g_trial, nullptr), sizeof(TrialResult));
  return trial;
}

}  // namespace fuzz
}  // namespace cmapsim
