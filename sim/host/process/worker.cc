// The simulated worker: a process that loads one target library and runs plans on it on the virtual
// host. See worker_protocol.h. It links neither libcmap nor libqb, because the dynamic linker would
// bind the target's own calls to them.
#include <malloc.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/invariant.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/memory/stack_memory.h"
#include "sim/host/memory/target_memory.h"
#include "sim/host/process/called_imports.h"
#include "sim/host/process/crash_frames.h"
#include "sim/injection/forked_children.h"
#include "sim/plan/client/build_library.h"
#include "sim/plan/client/client_task.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan_codec.h"
#include "sim/runtime/elf/loaded_file.h"
#include "sim/service/cmap/store.h"

namespace cmapsim {
inline namespace host {
namespace {

// The largest file that client code may write. A case that prints without end gets SIGXFSZ.
constexpr struct rlimit kMostPrinted = {rlim_t{64} << 20, rlim_t{64} << 20};

std::vector<std::string> LoadedFiles() {
  std::vector<std::string> files;
  for (const LoadedFile& file : LoadedFile::All()) files.emplace_back(file.path());
  return files;
}

std::string Join(const std::vector<std::string>& words) {
  std::string text;
  for (const std::string& word : words) text += (text.empty() ? "" : ", ") + word;
  return text;
}

class Worker {
 public:
  Worker(const MessageChannel& command, char* mapping, StackMemory& stack)
      : stack_(stack),
        command_(command),
        shared_(reinterpret_cast<SharedState*>(mapping)),
        trace_(shared_, mapping + kTraceTextOffset, kTraceTextCapacity),
        host_(trace_, shared_, ClientCode::kLibrary, {.lacks = [](auto) { WriteFramesIfAsked(); }}),
        task_(api_, host_, trace_) {}

  // Returns an empty text, or why the library cannot be used.
  std::string Load(const std::string& library, const std::vector<std::string>& watched_imports) {
    std::vector<std::string> before = LoadedFiles();
    const auto starts_threads = LoadCmapApi(library, api_);
    if (!starts_threads) return starts_threads.error();
    starts_threads_ = *starts_threads;
    for (const std::string& file : LoadedFiles()) {
      if (!IsListed(file, before) && !IsSanitizerRuntime(file)) own_files_.push_back(file);
    }
    WatchImports(own_files_, watched_imports);
    memory_.Watch(own_files_);
    return {};
  }

  [[nodiscard]] std::string Information() const {
    return "files: " + Join(own_files_) + "\nlacks: " + Join(NotOffered(api_)) +
           (starts_threads_ ? kStartsThreads : "");
  }

  // Serves until the command goes away.
  void Serve() {
    stack_.Watch();
    std::string message;
    while (command_.Receive(message)) {
      RunRequest request = {};
      if (message.size() < sizeof request) return;
      std::memcpy(&request, message.data(), sizeof request);
      const auto plan = DecodePlan(std::string_view(message).substr(sizeof request));
      constexpr std::string_view kUndecoded =
          "Ecannot decode the plan: the command and the worker are from different builds";
      if (plan) RunPlan(*plan, request);
      if (!command_.Send(plan ? "D" + NewlyCalledImports() : std::string(kUndecoded))) return;
    }
  }

 private:
  // What a case has left would change the trace of the next one.
  void CheckCleanState() {
    CheckInvariant(memory_.arena().live_blocks() == 0,
                   "memory from the previous case is still allocated");
    CheckInvariant(host_.descriptors().open_count() == 0,
                   "a descriptor from the previous case is still open");
  }

  void RunPlan(const Plan& plan, const RunRequest& request) {
    const cmap::KeyTable table = cmap::FirstKeysOf(plan);
    const std::function<void()> client = [&] { task_.Run(plan); };
    for (uint32_t i = 0; i < std::max(1U, request.repeat); ++i) {
      CheckCleanState();
      task_.Reset();
      // A case may end inside the library, whose frames then stay poisoned for ASan.
      // NOLINTNEXTLINE(performance-no-int-to-ptr)
      if (HasAddressSanitizer())
        Unmark(reinterpret_cast<void*>(kStacks), (kMaxTask + 1) * kStackStep);
      stack_.ClearBelowCaller();
      host_.Run(plan, table, static_cast<TraceLevel>(request.level), client);
      memory_.Restore();
    }
  }

  StackMemory& stack_;
  const MessageChannel& command_;
  SharedState* shared_;
  TargetMemory memory_;
  CmapApi api_;
  std::vector<std::string> own_files_;
  bool starts_threads_ = false;
  TraceWriter trace_;
  VirtualHost host_;
  ClientTask task_;
};

// Sends the target's output to the command's log. The buffer is static, because the arena's reset
// would free an allocated one.
void RedirectOutput() {
  static char out_buffer[BUFSIZ];
  std::setvbuf(stdout, out_buffer, _IOLBF, sizeof out_buffer);
  dup2(kWorkerLogFd, STDOUT_FILENO);
  dup2(kWorkerLogFd, STDERR_FILENO);
}

// Keeps memory that the harness frees. By default the C library returns it to the kernel after each
// case, and the next case pays for the page faults.
void MakeMallocRetainFreedMemory() {
  mallopt(M_ARENA_MAX, 1);
  mallopt(M_MMAP_THRESHOLD, 32 << 20);
  mallopt(M_TRIM_THRESHOLD, 64 << 20);
  mallopt(M_TOP_PAD, 1 << 20);
}

int Main(int argc, char** argv, StackMemory& stack) {
  const std::string library = LibraryPathInArguments(argc, argv);
  if (library.empty()) {
    std::fputs("this is cmapsim's internal worker program; do not run it directly\n", stderr);
    return 2;
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  // Let the command's gdb attach even where Yama allows only ancestors to trace a process.
  prctl(PR_SET_PTRACER, getppid());
  const MessageChannel command(kWorkerControlFd);
  const struct rlimit no_core = {0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  setrlimit(RLIMIT_FSIZE, &kMostPrinted);
  void* mapping =
      Real().mmap(nullptr, kTraceFileSize, PROT_READ | PROT_WRITE, MAP_SHARED, kWorkerTraceFd, 0);
  if (mapping == MAP_FAILED) {
    static_cast<void>(command.Send("Ethe worker cannot map the trace"));
    return 2;
  }
  g_on_internal_error = [](const char* message) {
    SetClient(Caller::kHarness);
    static_cast<void>(MessageChannel(kWorkerControlFd).Send(std::string("E") + message));
    std::_Exit(2);
  };
  RedirectOutput();
  DetachForkedChildren({{mapping, kTraceFileSize}}, kWorkerControlFd);
  RestoreSettings();
  const auto worker = std::make_unique<Worker>(command, static_cast<char*>(mapping), stack);
  std::vector<std::string> watched_imports;
  for (std::string_view argument : std::span(argv, argv + argc)) {
    if (TakeTo(argument, "=") == "--watch-import") watched_imports.emplace_back(argument);
  }
  const std::string problem = worker->Load(library, watched_imports);
  if (!problem.empty()) {
    static_cast<void>(command.Send("E" + problem));
    return 2;
  }
  if (std::string_view(argv[argc - 1]).starts_with("--watcher-fd="))
    WriteFramesAtCrash(kWorkerWatcherFd);
  if (command.Send("R" + worker->Information())) worker->Serve();
  std::_Exit(0);  // does not run the target's destructors
}

}  // namespace
}  // namespace host
}  // namespace cmapsim

// ASan calls this before it prints a report, which ends the process. Its calls are not the
// client's.
// NOLINTNEXTLINE(bugprone-reserved-identifier): the sanitizer chooses the name
extern "C" void __asan_on_error() { cmapsim::SetClient(cmapsim::Caller::kHarness); }

int main(int argc, char** argv) {
  cmapsim::MakeMallocRetainFreedMemory();
  // Never freed, because a target may end the process while it runs on this stack.
  auto& stack = *new cmapsim::StackMemory;
  int status = 2;
  const int error = stack.Run([&] { status = cmapsim::Main(argc, argv, stack); });
  if (error != 0) {
    std::fprintf(stderr, "cmapsim's worker cannot allocate its stack: %s\n", std::strerror(error));
  }
  return status;
}
