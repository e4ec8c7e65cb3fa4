// The steps of a client task that concern its process: fork, open_files, cancel_dispatch and sleep.
// It also watches what the library does to the process.
//
// Outside the virtual host, open_files needs a hard limit of 2,012 open files. Otherwise it returns
// CS_ERR_NO_RESOURCES.
#include <execinfo.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "sim/plan/client/client_call.h"
#include "sim/plan/client/client_task.h"

namespace cmapsim {
inline namespace client {
namespace {

// The child runs the library's exit handlers and destructors, as a helper process of a daemon does.
pid_t ForkChildThatExits() {
  const pid_t child = fork();
  if (child == 0) std::exit(0);
  return child;
}

struct ThreadDispatch {
  decltype(CmapApi::cmap_dispatch) function;
  cmap_handle_t handle;
  cs_dispatch_flags_t mode;
};

void* DispatchInThread(void* argument) {
  const ThreadDispatch call = *static_cast<const ThreadDispatch*>(argument);
  call.function(call.handle, call.mode);
  return nullptr;
}

// Returns the error of the join.
int CancelAndJoin(pthread_t thread, void** result) {
  constexpr time_t kPatienceSeconds = 10;
  pthread_cancel(thread);
  timespec until = {};
  clock_gettime(CLOCK_MONOTONIC, &until);
  until.tv_sec += kPatienceSeconds;
  return pthread_clockjoin_np(thread, result, CLOCK_MONOTONIC, &until);
}

}  // namespace

// No page says how the child ends, so the trace does not show it.
void ClientTask::Fork(const Step& step) {
  BeginCall(step).End();
  if (api_.is_driver) return BeginReturn(step, kNotOffered).End();
  world_.RequireRealProcess();
  const auto child = static_cast<pid_t>(Call(world_, &ForkChildThatExits));
  // The child is killed if it does not end, because an exit handler may wait for a thread that the
  // child does not have.
  for (Nanos pause_ns = kMillisecond; child > 0 && waitpid(child, nullptr, WNOHANG) == 0;
       pause_ns *= 2) {
    if (pause_ns > kSecond) kill(child, SIGKILL);
    world_.Sleep(pause_ns > kSecond ? 10 * kMillisecond : pause_ns);
  }
  BeginReturn(step, child > 0 ? CS_OK : CS_ERR_NO_RESOURCES).End();
}

void ClientTask::OpenFiles(const Step& step) {
  BeginCall(step).End();
  const bool opened = world_.OpenFiles();
  // With such high descriptors, select(2) reads beyond an fd_set on the stack. Fill the stack with
  // one bits, because zeros there would hide that mistake.
  if (opened) g_stack_filling = UINT64_MAX;
  BeginReturn(step, opened ? CS_OK : CS_ERR_NO_RESOURCES).End();
}

// A thread that ignores the cancellation stays until the run ends.
void ClientTask::CancelDispatch(const Step& step) {
  BeginCallOnConnection(step).Field("mode", DispatchModeName(step.mode)).End();
  if (api_.is_driver || api_.cmap_dispatch == nullptr) return BeginReturn(step, kNotOffered).End();
  world_.RequireRealProcess();
  // glibc loads its unwinder at the first cancellation. Load it now, so that the trace does not
  // show those calls as the client's.
  void* frame = nullptr;
  backtrace(&frame, 1);
  ThreadDispatch call = {api_.cmap_dispatch, Handle(step),
                         static_cast<cs_dispatch_flags_t>(step.mode)};
  pthread_t thread = {};
  if (Call(world_, &pthread_create, &thread, nullptr, &DispatchInThread, &call) != 0)
    return BeginReturn(step, CS_ERR_NO_RESOURCES).End();
  world_.Sleep(step.duration_ns);
  void* result = nullptr;
  const bool has_ended = Call(world_, &CancelAndJoin, thread, &result) == 0;
  const char* const ending = result == PTHREAD_CANCELED ? "cancelled" : "returned";
  BeginReturn(step, CS_OK).Field("thread", has_ended ? ending : "waits").End();
}

void ClientTask::Sleep(const Step& step) {
  BeginCall(step).Field("duration", step.duration_ns).End();
  world_.Sleep(step.duration_ns);
  TraceWriter& line = BeginReturn(step, CS_OK);
  if (const auto memory = plan_->watch_process ? world_.LiveMemory() : std::nullopt)
    line.Field(memory->unit, memory->amount);
  line.End();
}

// Nothing is compared while a handler runs, because the mask of signals is then the handler's.
void ClientTask::SaveProcessState(const Step& step) {
  if (!IsLibraryCall(step.op)) return process_.reset();
  if (looks_left_ > 0 && running_handlers_ == 0 && !process_)
    process_ = world_.CaptureProcessState();
}

TraceWriter& ClientTask::AppendProcessChanges(TraceWriter& line) {
  if (looks_left_ == 0 || running_handlers_ > 0 || !process_) return line;
  --looks_left_;
  const ProcessState now = world_.CaptureProcessState();
  const ProcessState before = *std::exchange(process_, now);
  const std::string_view changed = ListOf({{"loading", api_.changed_signals},
                                           {"handlers", now.handlers != before.handlers},
                                           {"mask", now.mask != before.mask},
                                           {"alarm", now.alarm != before.alarm},
                                           {"descriptors", now.descriptors != before.descriptors},
                                           {"settings", now.settings != before.settings},
                                           {"random", now.random != before.random}});
  return changed.empty() ? line : line.Field("process", changed);
}

// After a failed socket(2), libqb closes descriptor 0. A later connection would get that number,
// and the next failure would close it.
void ClientEnvironment::AfterFailedConnect() {
  if (fcntl(STDIN_FILENO, F_GETFD) < 0) open("/dev/null", O_RDONLY);
}

bool ClientEnvironment::OpenFiles() {
  constexpr rlim_t kWanted = kFirstFreeDescriptor + 512;
  rlimit limit = {};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_max < kWanted) return false;
  limit.rlim_cur = std::max(limit.rlim_cur, kWanted);
  setrlimit(RLIMIT_NOFILE, &limit);
  int fd = open("/dev/null", O_RDONLY);
  while (fd >= 0 && fd < kFirstFreeDescriptor) fd = dup(fd);
  return fd >= 0 && close(fd) == 0;
}

}  // namespace client
}  // namespace cmapsim
