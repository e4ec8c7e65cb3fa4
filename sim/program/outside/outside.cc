#include "sim/program/outside/outside.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "sim/client/worker_protocol.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptors.h"
#include "sim/host/files/epoll.h"
#include "sim/program/outside/idle_processes.h"
#include "sim/program/outside/shared_map.h"

namespace cmapsim::inline program {
namespace {

// Bounds of one real wait. An event that no descriptor reports is noticed up to kLongestSlice
// later.
constexpr Nanos kFirstSlice = 200 * kMicrosecond;
constexpr Nanos kLongestSlice = 10 * kMillisecond;

std::array<siginfo_t, 65> g_infos = {};  // by signal

Nanos RealNow() {
  struct timespec now = {};
  Real().clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * kSecond + now.tv_nsec;
}

bool IsSame(const struct stat& a, const struct stat& b) {
  return a.st_ino == b.st_ino && a.st_dev == b.st_dev;
}

// Whether the socket's other end may belong to a process outside this sandbox.
bool LeadsAway(int fd) {
  struct sockaddr_storage peer = {};
  socklen_t size = sizeof peer;
  if (Real().getpeername(fd, reinterpret_cast<struct sockaddr*>(&peer), &size) != 0) return false;
  if (peer.ss_family == AF_UNIX) return fd <= STDERR_FILENO;  // inherited from the caller
  if (peer.ss_family == AF_INET) {
    const auto& in = reinterpret_cast<const struct sockaddr_in&>(peer);
    return ntohl(in.sin_addr.s_addr) >> 24 != 127;
  }
  if (peer.ss_family != AF_INET6) return false;
  return !IN6_IS_ADDR_LOOPBACK(&reinterpret_cast<const struct sockaddr_in6&>(peer).sin6_addr);
}

}  // namespace

std::atomic<uint64_t> Outside::signals_came_ = 0;

void Outside::NotePlanInput(int fd) {
  struct stat status = {};
  if (Real().fstat(fd, &status) == 0) plan_input_ = status;
}

// Children ---------------------------------------------------------------------------------------

void Outside::AddChild(pid_t pid) {
  const auto made = static_cast<int>(Real().syscall(SYS_pidfd_open, pid, 0));
  children_.push_back({pid, made < 0 ? -1 : Descriptors::Hide(made)});
  ++living_;
  NoteOthers();  // its own children may outlive it
}

bool Outside::ForgetChild(pid_t pid) {
  const auto at = std::find_if(children_.begin(), children_.end(),
                               [pid](const auto& c) { return c.pid == pid; });
  if (at == children_.end()) return true;
  const bool told = at->told;
  if (at->pidfd >= 0) Descriptors::CloseHidden(at->pidfd);
  if (!at->ended) --living_;
  if (at->ended && !told) --untold_;
  children_.erase(at);
  return told;
}

void Outside::NoteEnds() {
  for (Child& child : children_) {
    if (child.ended) continue;
    siginfo_t info = {};
    const int result =
        Real().waitid(P_PID, static_cast<id_t>(child.pid), &info, WEXITED | WNOHANG | WNOWAIT);
    if (result == 0 && info.si_pid == 0) continue;
    child.ended = true;
    --living_;
    ++untold_;
  }
}

std::optional<Outside::End> Outside::TakeEnd() {
  for (size_t i = 0; i < children_.size(); ++i) {
    Child& child = children_[i];
    if (!child.ended || child.told) continue;
    child.told = true;
    --untold_;
    End end{child.pid, siginfo_t{}};
    const auto id = static_cast<id_t>(child.pid);
    if (Real().waitid(P_PID, id, &*end.info, WEXITED | WNOHANG | WNOWAIT) != 0) {
      end.info.reset();
      (void)ForgetChild(end.pid);
    }
    return end;
  }
  return std::nullopt;
}

// Signals ----------------------------------------------------------------------------------------

void Outside::OnSignal(int signal, siginfo_t* info, void* /*context*/) {
  g_infos[static_cast<size_t>(signal)] = *info;
  signals_came_ |= uint64_t{1} << (signal - 1);
}

const siginfo_t& Outside::InfoOf(int signal) { return g_infos[static_cast<size_t>(signal)]; }

uint64_t Outside::TakeSignals() { return signals_came_.exchange(0); }

void Outside::CatchSignal(int signal) {
  struct sigaction action = {};
  action.sa_sigaction = OnSignal;
  action.sa_flags = SA_RESTART | SA_SIGINFO;
  Real().sigaction(signal, &action, nullptr);
}

// Waiting ----------------------------------------------------------------------------------------

// Whether this process also holds the other end of the pipe.
bool Outside::HoldsOtherEnd(const struct stat& pipe, int mode) const {
  const int other = mode == O_RDONLY ? O_WRONLY : O_RDONLY;
  constexpr int kHighest = 1024;
  for (int fd = 0; fd < kHighest; ++fd) {
    struct stat status = {};
    if (descriptors_.IsVirtual(fd) || Real().fstat(fd, &status) != 0) continue;
    if (!IsSame(status, pipe)) continue;
    const int its_mode = Real().fcntl(fd, F_GETFL) & O_ACCMODE;
    if (its_mode == other || its_mode == O_RDWR) return true;
  }
  return false;
}

bool Outside::CanBring(int fd) const {
  struct stat status = {};
  if (Real().fstat(fd, &status) != 0) return false;
  if (plan_input_ && IsSame(status, *plan_input_)) return false;
  if (S_ISFIFO(status.st_mode)) {
    return !HoldsOtherEnd(status, Real().fcntl(fd, F_GETFL) & O_ACCMODE);
  }
  return S_ISCHR(status.st_mode) || (S_ISSOCK(status.st_mode) && LeadsAway(fd));
}

bool Outside::Concerns() {
  entries_.clear();
  client_fds_.clear();
  again_ = false;
  for (const auto& task : tasks_.all()) {
    if (task->finished || task->waiting == nullptr) continue;
    again_ = again_ || task->waiting->real.unseen;
    for (const struct pollfd& entry : task->waiting->real.fds) {
      if (entry.fd >= 0 && !descriptors_.IsVirtual(entry.fd)) {
        entries_.push_back({entry.fd, entry.events, 0});
        client_fds_.push_back(entry.fd);
      } else if (const Descriptor* const d = descriptors_.Find(entry.fd)) {
        if (const Epoll* const epoll = d->As<Epoll>()) epoll->AppendReal(entries_, client_fds_);
      }
    }
  }
  watched_ = entries_.size();
  for (const Child& child : children_) {
    if (!child.ended && child.pidfd >= 0) entries_.push_back({child.pidfd, POLLIN, 0});
  }
  return watched_ > 0 || again_ || living_ > 0 || others_run_ || signals_came_ != 0 ||
         untold_ > 0 || map_.HasNews();
}

// Whether data, a signal or a child's end can still come.
bool Outside::MayCome(Nanos longest_ns, bool signals_matter) {
  if (others_) return true;
  if (living_ == 0 && !others_run_ && !again_) return false;
  const bool shares = map_.HasClients();
  // The ends of children and their signals do not matter if nobody asks for them.
  if (longest_ns == INT64_MAX && !signals_matter && !again_ && watched_ == 0 && !shares) {
    return false;
  }
  struct stat input = {};
  const bool has_input = !plan_input_ && Real().fstat(STDIN_FILENO, &input) == 0;
  const StartedProcesses started =
      LookAtStartedProcesses(has_input ? &input : nullptr, map_.leader());
  if (started == StartedProcesses::kNone) others_run_ = living_ > 0;
  return started == StartedProcesses::kWork;
}

bool Outside::Wait(Nanos longest_ns, bool signals_matter) {
  data_came_ = false;
  if (untold_ > 0) return true;
  others_ =
      std::any_of(client_fds_.begin(), client_fds_.end(), [this](int fd) { return CanBring(fd); });
  for (bool last = false;;) {
    const Nanos left_ns = longest_ns == INT64_MAX ? INT64_MAX : longest_ns - waited_ns_;
    const Nanos slice_ns = std::clamp<Nanos>(slice_ns_, 0, std::max<Nanos>(left_ns, 0));
    const Nanos before_ns = RealNow();
    const struct timespec slice = {slice_ns / kSecond, slice_ns % kSecond};
    shared_->awaits_outside.store(true, std::memory_order_relaxed);
    const int ready = Real().ppoll(entries_.data(), entries_.size(), &slice, nullptr);
    shared_->awaits_outside.store(false, std::memory_order_relaxed);
    waited_ns_ += RealNow() - before_ns;
    const int living = living_;
    NoteEnds();
    const bool has_news = map_.HasNews();
    if (ready > 0 || living_ != living || signals_came_ != 0 || has_news) {
      waited_ns_ = slice_ns_ = 0;
      looked_ = false;
      data_came_ =
          std::any_of(entries_.begin(), entries_.begin() + static_cast<std::ptrdiff_t>(watched_),
                      [](const struct pollfd& entry) { return entry.revents != 0; });
      return true;
    }
    // An event may have come just before the last check. Lets the caller look once more.
    if (last && again_ && !std::exchange(looked_, true)) return true;
    if (last || left_ns <= slice_ns) return false;
    if (!MayCome(longest_ns, signals_matter)) {
      last = true;
      slice_ns_ = 0;
      continue;
    }
    const bool first = slice_ns_ == 0;
    slice_ns_ = std::clamp(2 * slice_ns_, kFirstSlice, kLongestSlice);
    if (again_ && !first) return true;
  }
}

Nanos Outside::Pay(Nanos duration_ns) {
  looked_ = false;
  const Nanos paid_ns = std::min(std::exchange(waited_ns_, 0), duration_ns);
  slice_ns_ = 0;
  return duration_ns - paid_ns;
}

}  // namespace cmapsim::program
