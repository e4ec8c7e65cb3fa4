// The virtual host inside an unmodified program: a library that is preloaded into it.
//
//   LD_PRELOAD=libcmapsim_preload.so CMAPSIM_RUN="trace=4 plan=5" corosync-cmapctl -t test.
//
// It wraps main. From there on the program is client code on the virtual host, with the plan's
// service. Calls that its libraries made while they were loaded were real. The run ends with the
// process, because exit handlers and destructors are client code too (program_end.h). The trace is
// in memory that is shared with the command (worker_protocol.h), which also sees how the process
// ended. `cmapsim run` starts it: tools/commands/run.cc.
#include <cxxabi.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/client/worker_protocol.h"
#include "sim/cmap/store.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/program.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/machine/world_client.h"
#include "sim/host/service/virtual_service.h"
#include "sim/plan/plan_codec.h"
#include "sim/process/facts/crash_record.h"
#include "sim/process/facts/edges.h"
#include "sim/process/facts/entry_hook.h"
#include "sim/process/program_end.h"
#include "sim/process/world_program.h"
#include "sim/program/calls/program_stdio.h"
#include "sim/program/files/own_files.h"
#include "sim/program/outside/outside.h"
#include "sim/program/outside/real_processes.h"
#include "sim/program/outside/shared_map.h"
#include "sim/program/outside/told.h"
#include "sim/program/run_notes.h"
#include "sim/program/snapshot/run_server.h"
#include "sim/program/snapshot/snapshot.h"
#include "sim/program/sockets/own_sockets.h"
#include "sim/program/time/posix_timers.h"
#include "sim/program/time/program_work.h"
#include "sim/wire/map_link.h"

namespace cmapsim::inline program {
namespace {

using MainFunction = int (*)(int, char**, char**);

MainFunction g_main = nullptr;

[[noreturn]] void Refuse(const char* why) {
  std::fprintf(stderr, "cmapsim: the virtual host cannot start in this program: %s\n", why);
  Real()._exit(127);
  __builtin_unreachable();
}

void RemoveVariable(char** environment, std::string_view name) {
  char** to = environment;
  for (char** from = environment; *from != nullptr; ++from) {
    if (!std::string_view(*from).starts_with(name)) *to++ = *from;
  }
  *to = nullptr;
}

// The number in "name=<number>", a word of CMAPSIM_RUN, or -1.
int64_t LongOf(const std::string& words, const std::string& name) {
  const size_t at = words.find(name + "=");
  return at == std::string::npos ? -1 : std::atoll(words.c_str() + at + name.size() + 1);
}
int NumberOf(const std::string& words, const std::string& name) {
  return static_cast<int>(LongOf(words, name));
}

// The text in "name=<word>".
std::string WordOf(const std::string& words, const std::string& name) {
  const size_t at = words.find(" " + name + "=");
  if (at == std::string::npos) return {};
  const size_t begin = at + name.size() + 2;
  return words.substr(begin, words.find(' ', begin) - begin);
}

std::string ReadAll(int fd) {
  std::string bytes;
  char block[4096];
  for (;;) {
    const ssize_t n = Real().read(fd, block, sizeof block);
    if (n <= 0) return bytes;
    bytes.append(block, static_cast<size_t>(n));
  }
}

std::vector<FirstKey> KeysOf(const cmap::Service& map) {
  std::vector<FirstKey> keys;
  map.ForEachKey(kIcmap, [&keys](std::string_view key, const cmap::ValueView& value) {
    std::string bytes(value.bytes);
    if (value.type == ValueType::kString && !bytes.empty()) bytes.pop_back();  // its NUL
    keys.push_back({std::string(key), {value.type, std::move(bytes)}});
  });
  return keys;
}

// The program's standard input comes from the plan, through a pipe. The pipe is closed after the
// plan's last input. If the plan has none, it stays open and empty.
class StandardInput {
 public:
  explicit StandardInput(const Plan& plan) {
    for (const Step& step : plan.steps) left_ += step.op == Op::kInput ? 1 : 0;
    int ends[2];
    if (Real().pipe2(ends, O_CLOEXEC) != 0 || Real().dup2(ends[0], STDIN_FILENO) < 0)
      Refuse("no pipe");
    Real().close(ends[0]);
    write_end_ = Descriptors::Hide(ends[1]);
    // Bytes that do not fit are lost. Nobody reads while this writes, so waiting would not help.
    fcntl(write_end_, F_SETFL, O_NONBLOCK);
  }

  void Put(std::string_view bytes) {
    if (Real().write(write_end_, bytes.data(), bytes.size()) !=
        static_cast<ssize_t>(bytes.size())) {
      std::fprintf(stderr, "cmapsim: standard input holds 64 KiB; some of the plan's is lost\n");
    }
    if (--left_ > 0) return;
    Descriptors::CloseHidden(write_end_);
    write_end_ = -1;
  }

 private:
  int write_end_ = -1;
  int left_ = 0;
};

class PreloadedProgram : public Program {
 public:
  PreloadedProgram(char* shared, Plan plan, TraceLevel level, bool own_input, bool real_time)
      : plan_(std::move(plan)),
        level_(level),
        shared_(reinterpret_cast<SharedState*>(shared)),
        trace_(shared_, shared + kTraceTextOffset, kTraceTextCapacity),
        work_(host_, outside_, real_time) {
    if (own_input) {
      input_.emplace(plan_);
      outside_.NotePlanInput(STDIN_FILENO);
    }
  }

  ProgramWork& time() override { return work_; }
  ProgramTimers& timers() override { return timers_; }
  ProgramOutside& outside() override { return processes_; }
  ProgramService& service() override { return map_; }
  ProgramFiles& files() override { return files_; }
  ProgramSockets& sockets() override { return sockets_; }

  void ListCalls() { host_.ListCalls(); }
  // The program's children share its service through this memfd (map_link.h).
  void ShareService(int fd) {
    wire::MapLinkMemory* const memory = wire::MapMapLink(fd);
    if (memory == nullptr) Refuse("the service of its children cannot be mapped");
    Real().close(fd);
    map_.LinkTo(memory);
  }
  // At the end, writes the map's keys to this descriptor, as the first keys of a plan.
  void DumpKeysTo(int fd) { keys_fd_ = fd; }

  // Writes notes for the command to this descriptor (run_notes.h).
  void TakeNotes(int fd) {
    notes_.emplace(fd);
    notes_->Watch(host_);
  }

  // Makes this process a fork server (run_server.h). It has no run of its own, and forks each run
  // at the point where the program first enters the function. `plan_fd` gives the plans of these
  // runs, which differ only in faults and horizon.
  struct Fork {
    std::string function;  // "first-cmap-call": the functions that connect
    RunServerLink link;
    int plan_fd;
    RunLimits limits;
  };
  void ForkAt(Fork fork) {
    fork_ = std::move(fork);
    std::vector<int> written = {STDOUT_FILENO, STDERR_FILENO};
    if (notes_) written.push_back(notes_->fd());
    snapshot_.emplace(written);
    std::vector<std::string> functions = {fork_.function};
    if (fork_.function == "first-cmap-call") functions = {"cmap_initialize", "cmap_initialize_map"};
    if (HookEntry(functions, [] { Instance()->ServeFromHere(); })) return;
    RefuseRuns(fork_.link.control, SnapshotObstacle::kNoFunction);
  }

  void Run(int argc, char** argv, char** environment) {
    const cmap::KeyTable keys = cmap::FirstKeysOf(plan_);
    if (!notes_) RecordCrashes(*shared_);  // notes contain crashes too
    TellCallsTo(*shared_);
    AtTrueEnd([](int status) { Instance()->Finish(status); });
    ReadInputOnHost();
    host_.Run(plan_, keys, level_, [&] {
      for (const Step& step : plan_.steps) host_.OtherStep(step);
      host_.EnterClient();
      try {
        Exit(g_main(argc, argv, environment));
      } catch (abi::__forced_unwind&) {  // pthread_exit: the other threads go on
        host_.EndFirstTask();
        Exit(0);
      }
    });
  }

  void Input(std::string_view bytes) override {
    if (input_) input_->Put(bytes);
  }

  void Exit(int status) override {
    SetPhase(ProgramPhase::kExits);
    Real().exit(status);
    __builtin_unreachable();
  }

  void QuickExit(int status) override {
    SetPhase(ProgramPhase::kExits);
    quick_status_ = status;
    Real().quick_exit(status);
    __builtin_unreachable();
  }

  // Does not write stdio's buffers, like _exit(2).
  void ExitNow(int status) override {
    NoteService(/*ended=*/true);
    host_.WriteEnding(EndingKind::kExit, std::to_string(status & 0xff));
    if (notes_) notes_->WriteEnd(host_, false);
    NoteEndInside();
    EndRun(status);
    Real()._exit(status);
    __builtin_unreachable();
  }

  void Leave() override {
    NoteService(/*ended=*/false);
    if (notes_) notes_->WriteEnd(host_, true);
    NoteEndInside();
    std::fflush(nullptr);
    EndRun(0);
    Real()._exit(0);
    __builtin_unreachable();
  }

  static std::unique_ptr<PreloadedProgram>& Instance() {
    // Never destroyed: the process ends with it.
    static auto* const instance = new std::unique_ptr<PreloadedProgram>;
    return *instance;
  }

 private:
  void Finish(int status) {
    if (Real().getpid() != pid_) return;  // the end of a forked child is not the end of the run
    SetClient(Caller::kNone);
    NoteService(/*ended=*/true);
    host_.WriteEnding(EndingKind::kExit, std::to_string(quick_status_.value_or(status) & 0xff));
    if (notes_) notes_->WriteEnd(host_, false);
    SetPhase(ProgramPhase::kEnded);
    // The C library would do this next.
    std::fflush(nullptr);
    EndRun(quick_status_.value_or(status));
  }

  // Notes the state of the service at the program's end, for the command. A program that `ended` by
  // itself should have closed its connections.
  void NoteService(bool ended) {
    VirtualService& service = host_.service();
    shared_->connections_refused = service.refused_connections();
    uint32_t open = 0;
    for (int i = 0; i < service.connection_count(); ++i) {
      const VirtualConnection& c = service.connection(i);
      map_.OnClose(c);
      open += c.stage == VirtualConnection::Stage::kEstablished && c.stream != nullptr ? 1 : 0;
    }
    if (ended) shared_->connections_left = open;
    if (keys_fd_ < 0) return;
    Plan plan;
    plan.keys = KeysOf(service.map());
    std::string bytes;
    EncodePlan(plan, bytes);
    for (std::string_view rest = bytes; !rest.empty();) {
      const ssize_t n = Real().write(keys_fd_, rest.data(), rest.size());
      if (n <= 0) return;
      rest.remove_prefix(static_cast<size_t>(n));
    }
  }

  void ServeFromHere() {
    const SnapshotObstacle obstacle = snapshot_->Take(host_, *shared_);
    if (obstacle != SnapshotObstacle::kNone) RefuseRuns(fork_.link.control, obstacle);
    ServeRuns(fork_.link, fork_.limits);
    // Only the forked process of a run returns from ServeRuns.
    pid_ = Real().getpid();
    auto plan = DecodePlan(ReadAll(fork_.plan_fd));
    if (!plan) Refuse("the plan of a run cannot be decoded");
    plan_.faults = std::move(plan->faults);
    plan_.horizon_ns = plan->horizon_ns;
    if (IsTooLate()) {  // the empty trace tells the command
      EndRun(0);
      Real()._exit(0);
    }
    snapshot_->Restore(*shared_);
    host_.injector().ReplaceFaults();
    host_.time().SetHorizon(plan_);
    work_.SetUntil(plan_.horizon_ns > 0 ? plan_.horizon_ns : kForever, false);
  }

  // Whether this plan's faults or horizon would have acted before this point.
  [[nodiscard]] bool IsTooLate() {
    if (plan_.horizon_ns > 0 && host_.Now() >= plan_.horizon_ns) return true;
    return std::any_of(plan_.faults.begin(), plan_.faults.end(), [this](const Fault& fault) {
      const int64_t occurred = host_.injector().Occurred(fault);
      const int64_t first = fault.one_in > 0 ? 1 : std::max<int64_t>({fault.from, fault.nth, 1});
      return first <= occurred;
    });
  }

  // The program ended without a call of Finish.
  void NoteEndInside() {
    const bool exits = shared_->phase.load(std::memory_order_relaxed) == ProgramPhase::kExits;
    SetPhase(exits ? ProgramPhase::kEndedInExit : ProgramPhase::kEnded);
  }

  void SetPhase(ProgramPhase phase) { shared_->phase.store(phase, std::memory_order_relaxed); }

  pid_t pid_ = Real().getpid();
  Plan plan_;
  TraceLevel level_;
  SharedState* shared_;
  TraceWriter trace_;
  VirtualHost host_{trace_, shared_, this};
  SharedMap map_{host_};
  Outside outside_{host_.descriptors(), host_.tasks(), map_, shared_};
  RealProcesses processes_{host_, outside_, map_};
  ProgramWork work_;
  PosixTimers timers_{host_};
  OwnFiles files_{host_};
  OwnSockets sockets_{host_};
  std::optional<StandardInput> input_;
  std::optional<RunNotes> notes_;
  std::optional<Snapshot> snapshot_;
  Fork fork_ = {};
  std::optional<int> quick_status_;
  int keys_fd_ = -1;
};

// Makes a free megabyte in the heap, below a block that is in use. Its pages already exist when a
// run allocates there. At the end of the heap, each run would pay a page fault for each new page.
void WidenHeap() {
  std::array<void*, 16> blocks;  // each too small for a mapping of its own
  for (void*& block : blocks) block = std::malloc(64 << 10);
  static void* const last = std::malloc(1);  // else the C library returns the memory to the kernel
  if (last == nullptr) Refuse("no memory");
  for (void* const block : blocks) std::free(block);
}

int ProgramMain(int argc, char** argv, char** environment) {
  if (IsCountedInWorld()) {
    CountCalls();
    const int status = g_main(argc, argv, environment);
    NoteExit();
    return status;
  }
  const char* const variable = std::getenv("CMAPSIM_RUN");
  if (variable == nullptr) return g_main(argc, argv, environment);
  const std::string words = variable;
  // Does not call unsetenv, because a program may define its own (shells do).
  RemoveVariable(environment, "CMAPSIM_RUN=");
  RemoveVariable(environment, "LD_PRELOAD=");
  const int server = NumberOf(words, "serve");
  const int orders = NumberOf(words, "orders");
  const std::string function = WordOf(words, "at");
  const RunLimits limits = WithOwnMemory({.cpu_seconds = LongOf(words, "cpu"),
                                          .file_bytes = LongOf(words, "files"),
                                          .memory = LongOf(words, "memory")});
  WidenHeap();
  if (server >= 0) FindEdges();
  if (server >= 0 && function.empty()) {
    Descriptors::Reserve();  // once for all runs
    ServeRuns({server, orders}, limits);
  }
  const int trace_fd = NumberOf(words, "trace");
  void* shared =
      Real().mmap(nullptr, kTraceFileSize, PROT_READ | PROT_WRITE, MAP_SHARED, trace_fd, 0);
  if (shared == MAP_FAILED) Refuse("its trace cannot be mapped");
  const int plan_fd = NumberOf(words, "plan");
  auto plan = DecodePlan(ReadAll(plan_fd));
  if (!plan) Refuse("its plan cannot be decoded: command and library are of different builds");
  Real().close(trace_fd);
  if (function.empty()) Real().close(plan_fd);
  // Each run of a server has a plan of its own, with a horizon of its own.
  const Nanos until_ns = server >= 0 ? plan->horizon_ns : LongOf(words, "until");
  const auto level = NumberOf(words, "host") == 1 ? TraceLevel::kHost : TraceLevel::kApi;
  auto& program = PreloadedProgram::Instance();
  program = std::make_unique<PreloadedProgram>(static_cast<char*>(shared), std::move(*plan), level,
                                               NumberOf(words, "input") == 1,
                                               NumberOf(words, "pace") == 1);
  if (NumberOf(words, "nth") == 1) program->ListCalls();
  if (const int keys_fd = NumberOf(words, "keys"); keys_fd >= 0) {
    program->DumpKeysTo(Descriptors::Hide(keys_fd));
  }
  if (const int link_fd = NumberOf(words, "link"); link_fd >= 0) program->ShareService(link_fd);
  if (const int notes = NumberOf(words, "notes"); notes >= 0) program->TakeNotes(notes);
  if (until_ns > 0) program->time().SetUntil(until_ns, NumberOf(words, "asked") == 1);
  if (const int64_t most = LongOf(words, "calls"); most >= 0) {
    program->time().SetCallLimit(static_cast<uint64_t>(most));
  }
  if (!function.empty()) {
    // The server's processor time has no limit, because it serves all runs.
    SetLimits({.file_bytes = limits.file_bytes, .memory = limits.memory});
    program->ForkAt({function,
                     {Descriptors::Hide(server), Descriptors::Hide(orders)},
                     Descriptors::Hide(plan_fd),
                     limits});
  }
  program->Run(argc, argv, environment);
  return 0;  // not reached: Run ends the process
}

}  // namespace
}  // namespace cmapsim::program

extern "C" int __libc_start_main(int (*main)(int, char**, char**), int argc, char** argv,
                                 void (*init)(), void (*fini)(), void (*rtld_fini)(),
                                 void* stack_end) {
  using Start = decltype(&__libc_start_main);
  const auto real = reinterpret_cast<Start>(dlsym(RTLD_NEXT, "__libc_start_main"));
  cmapsim::g_main = main;
  return real(&cmapsim::ProgramMain, argc, argv, init, fini, cmapsim::EndLast(rtld_fini),
              stack_end);
}
