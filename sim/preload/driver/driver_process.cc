// The library that is preloaded into a driver.
//
//   LD_PRELOAD=libcmapsim_driver.so CMAPSIM_DRIVER=1 python3 driver.py
//
// It is a worker (sim/plan/client/worker_protocol.h) whose client is the driver. It takes over the
// driver's standard input and output: a read(2) by the driver returns the next line of the current
// plan. At the driver's first read after its hello, the process begins to serve. It forks for each
// case, so that each case finds the driver in the same state. The copy is the guest of a new
// world (sim/preload/guest/guest_case.h).
//
// For a driver that cannot be forked, the command sets CMAPSIM_DRIVER_EACH. Then the shell that
// would start the driver serves, and each of its copies goes on to start the driver, in its world.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "sim/core/machine/runfiles.h"
#include "sim/injection/caller.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan_codec.h"
#include "sim/preload/driver/driver_case.h"
#include "sim/preload/driver/hello.h"
#include "sim/preload/guest/guest_case.h"
#include "sim/preload/world_program.h"
#include "sim/world/kernel/shared/adopted_process.h"

namespace cmapsim {
inline namespace driver {
namespace {

[[noreturn]] void RefuseDriver(const std::string& why) {
  if (IsCountedInWorld()) {  // it was started for one case
    std::fprintf(stderr, "%.1000s\n", why.c_str());
    GuestCase::End("crash driver");
  }
  static_cast<void>(MessageChannel(kWorkerControlFd).Send("E" + why));
  _exit(2);
}

Plan ServeDriver(const std::string& information) {
  Dl_info own = {};
  dladdr(reinterpret_cast<const void*>(&ServeDriver), &own);
  return ServeCases(RootOfFile(own.dli_fname, kDriverHost), kDriverHost, information);
}

// A driver that is started for one case finds its plan in place of the trace.
void PassPlanToDriver(const Plan& plan) {
  std::string bytes;
  EncodePlan(plan, bytes);
  const int fd = memfd_create("cmapsim-plan", 0);
  if (Real().write(fd, bytes.data(), bytes.size()) != std::ssize(bytes)) {
    GuestCase::End("limit memory");
  }
  Real().dup2(fd, kWorkerTraceFd);
  Real().close(fd);
}

Plan ReadPassedPlan() {
  std::string bytes(static_cast<size_t>(std::max<off_t>(lseek(kWorkerTraceFd, 0, SEEK_END), 0)), 0);
  const bool is_there = pread(kWorkerTraceFd, bytes.data(), bytes.size(), 0) > 0;
  auto plan = is_there ? DecodePlan(bytes) : std::nullopt;
  if (!plan)
    RefuseDriver("the driver closed the file descriptor that cmapsim uses to pass the plan");
  return std::move(*plan);
}

class DriverProcess {
 public:
  explicit DriverProcess(bool talks) : talks_(talks) {}

  // Takes what the driver writes to its standard output. The driver also writes within calls, where
  // faults hit client code. They must not hit this function.
  void Write(std::string_view bytes) {
    SetClient(Caller::kHarness);
    for (const char c : bytes) {
      if (c != '\n') {
        written_ += c;
        if (written_.size() > kLongestLine) Refuse("the driver wrote a line longer than 4 MiB");
        continue;
      }
      if (!written_.empty()) TakeLine();
      written_.clear();
      SetClient(Caller::kHarness);
    }
    SetClient(case_ != nullptr && case_->Busy() ? Caller::kClient : Caller::kHarness);
  }

  // Returns what the driver reads from its standard input.
  size_t Read(char* out, size_t size) {
    if (unread_.empty()) {
      if (case_ == nullptr) AwaitCase();
      unread_ = case_->NextLine();
    }
    const size_t n = unread_.copy(out, size);
    unread_.remove_prefix(n);
    return n;
  }

  // Only client code may connect: then the service of the world answers.
  void CheckDriversConnect(const sockaddr* address) {
    const auto* const local = reinterpret_cast<const sockaddr_un*>(address);
    if (address->sa_family != AF_UNIX || local->sun_path[0] != '\0') return;
    if (std::strcmp(local->sun_path + 1, kRequestSocket + 1) == 0) return;
    Refuse(std::string("the driver tried to connect to the real socket ") + (local->sun_path + 1) +
           "; send {\"enter\":true} before each call into the implementation");
  }

 private:
  static constexpr size_t kLongestLine = size_t{4} << 20;

  [[noreturn]] void Refuse(const std::string& why) {
    if (case_ != nullptr) case_->Refuse(why);
    RefuseDriver(why);
  }

  void TakeLine() {
    if (case_ != nullptr) return case_->HandleDriverLine(written_);
    if (said_hello_) Refuse("the driver wrote a line although no call was pending: " + written_);
    auto hello = ReadHello(written_);
    if (!hello) RefuseDriver(hello.error());
    hello_ = std::move(*hello);
    said_hello_ = true;
    // Unset the variables, so that processes that the driver starts do not become drivers.
    unsetenv("LD_PRELOAD");
    unsetenv("CMAPSIM_DRIVER");
  }

  [[nodiscard]] std::string Information() const {
    std::string lacks;
    for (const std::string& name : hello_.lacks) lacks += (lacks.empty() ? "" : ", ") + name;
    return "name: " + hello_.name + "\nversion: " + hello_.version +
           "\nlanguage: " + hello_.language + "\nreset: " + (hello_.forks ? "fork" : "process") +
           "\nlacks: " + lacks;
  }

  // Returns only in the process of a case.
  void AwaitCase() {
    if (!said_hello_) RefuseDriver("the driver tried to read before writing its hello line");
    if (hello_.forks && CountOwnThreads() > 1) {
      RefuseDriver(
          "the driver is multi-threaded and cannot be forked; use \"reset\":\"process\" in its "
          "hello line");
    }
    plan_ = IsCountedInWorld() ? ReadPassedPlan() : ServeDriver(Information());
    case_ = std::make_unique<DriverCase>(plan_, hello_.lacks, talks_);
  }

  const bool talks_;
  Hello hello_;
  bool said_hello_ = false;
  std::string written_;  // the line that the driver has begun
  std::string_view unread_;
  Plan plan_;
  std::unique_ptr<DriverCase> case_;
};

DriverProcess* g_process = nullptr;
const RealCalls* g_before = nullptr;

ssize_t DriverRead(int fd, void* out, size_t size) {
  if (fd != STDIN_FILENO) return g_before->read(fd, out, size);
  return static_cast<ssize_t>(g_process->Read(static_cast<char*>(out), size));
}

ssize_t DriverWrite(int fd, const void* bytes, size_t size) {
  if (fd != STDOUT_FILENO) return g_before->write(fd, bytes, size);
  g_process->Write({static_cast<const char*>(bytes), size});
  return static_cast<ssize_t>(size);
}

ssize_t DriverWriteParts(int fd, const struct iovec* parts, int count) {
  if (fd != STDOUT_FILENO) return g_before->writev(fd, parts, count);
  ssize_t total = 0;
  for (int i = 0; i < count; ++i) total += DriverWrite(fd, parts[i].iov_base, parts[i].iov_len);
  return total;
}

int DriverConnect(int fd, const sockaddr* address, socklen_t size) {
  if (t_client == Caller::kHarness && size > sizeof(sa_family_t))
    g_process->CheckDriversConnect(address);
  return g_before->connect(fd, address, size);
}

FILE* g_input = nullptr;
FILE* g_output = nullptr;

// Replaces the C library's own streams, because they do not call our read(2) and write(2).
void ReplaceStandardStreams() {
  cookie_io_functions_t input = {};
  input.read = [](void*, char* out, size_t size) { return DriverRead(STDIN_FILENO, out, size); };
  cookie_io_functions_t output = {};
  output.write = [](void*, const char* bytes, size_t size) {
    return DriverWrite(STDOUT_FILENO, bytes, size);
  };
  stdin = g_input = fopencookie(nullptr, "r", input);
  stdout = g_output = fopencookie(nullptr, "w", output);
  std::setvbuf(stdout, nullptr, _IOLBF, BUFSIZ);
}

__attribute__((constructor)) void Attach() {
  const char* const how = std::getenv("CMAPSIM_DRIVER");
  if (how == nullptr) return;
  if (fcntl(kWorkerTraceFd, F_GETFD) < 0) return;  // not started by cmapsim
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  Real().dup2(kWorkerLogFd, STDOUT_FILENO);
  Real().dup2(kWorkerLogFd, STDERR_FILENO);
  if (std::getenv("CMAPSIM_DRIVER_EACH") != nullptr && !IsCountedInWorld()) {
    return PassPlanToDriver(ServeDriver({}));
  }
  // Never destroyed: exit handlers may write.
  g_process = new DriverProcess(std::strcmp(how, "talk") == 0);
  g_before = &Real();
  static RealCalls calls = *g_before;
  calls.read = &DriverRead;
  calls.write = &DriverWrite;
  calls.writev = &DriverWriteParts;
  calls.connect = &DriverConnect;
  g_real_calls<RealCalls>.store(&calls, std::memory_order_release);
  ReplaceStandardStreams();
}

}  // namespace
}  // namespace driver
}  // namespace cmapsim

extern "C" {

// Some languages call fileno to find the descriptors of the C library's streams.
int fileno(FILE* file) noexcept {
  if (file == cmapsim::g_input) return STDIN_FILENO;
  if (file == cmapsim::g_output) return STDOUT_FILENO;
  static const auto real = reinterpret_cast<int (*)(FILE*)>(dlsym(RTLD_NEXT, "fileno"));
  return real(file);
}

int fileno_unlocked(FILE* file) noexcept { return fileno(file); }

}  // extern "C"
