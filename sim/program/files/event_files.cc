#include "sim/program/files/event_files.h"

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/signalfd.h>

#include <algorithm>
#include <csignal>
#include <cstring>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptors.h"

namespace cmapsim::inline program {
namespace {

constexpr size_t kWord = sizeof(uint64_t);

ssize_t GiveWord(char* out, uint64_t word) {
  std::memcpy(out, &word, kWord);
  return kWord;
}

}  // namespace

// eventfd ---------------------------------------------------------------------------------------

short EventCounter::Readiness(const ClientThread&) {
  return static_cast<short>((count_ > 0 ? POLLIN : 0) | (CanAdd(1) ? POLLOUT : 0));
}

ssize_t EventCounter::Read(ClientThread&, char* out, size_t size, int) {
  if (size < kWord) return -EINVAL;
  if (count_ == 0) return -EAGAIN;
  const uint64_t taken = semaphore_ ? 1 : count_;
  count_ -= taken;
  Wake(POLLOUT);
  return GiveWord(out, taken);
}

ssize_t EventCounter::Write(std::string_view bytes) {
  if (bytes.size() < kWord) return -EINVAL;
  uint64_t more = 0;
  std::memcpy(&more, bytes.data(), kWord);
  if (more == UINT64_MAX) return -EINVAL;
  wanted_ = more;
  if (!CanAdd(more)) return -EAGAIN;
  count_ += more;
  Wake(POLLIN);
  return kWord;
}

int EventCounter::GoToKernel() {
  const int real = Real().eventfd(0, EFD_CLOEXEC | (semaphore_ ? EFD_SEMAPHORE : 0));
  if (real >= 0 && count_ > 0) Real().write(real, &count_, sizeof count_);
  return real;
}

// timerfd ---------------------------------------------------------------------------------------

TimerFile::~TimerFile() { time_.CancelTimer(entry_); }

void TimerFile::Set(Nanos at_ns, Nanos interval_ns) {
  time_.CancelTimer(entry_);
  rung_ = false;
  at_ns_ = at_ns;
  interval_ns_ = interval_ns;
  Arm();
}

void TimerFile::Arm() {
  if (at_ns_ == kNever) return;
  if (at_ns_ <= time_.Now()) return Ring();
  entry_ = time_.At(at_ns_, Due::kTimer, self().number);
}

Nanos TimerFile::Left() const {
  if (at_ns_ == kNever) return 0;
  if (at_ns_ > time_.Now()) return at_ns_ - time_.Now();
  if (interval_ns_ == 0) return 0;
  return interval_ns_ - (time_.Now() - at_ns_) % interval_ns_;
}

void TimerFile::Ring() {
  entry_ = 0;
  rung_ = true;
  Wake(POLLIN);
}

short TimerFile::Readiness(const ClientThread&) { return rung_ ? POLLIN : short{0}; }

ssize_t TimerFile::Read(ClientThread&, char* out, size_t size, int) {
  if (size < kWord) return -EINVAL;
  if (!rung_) return -EAGAIN;
  rung_ = false;
  uint64_t times = 1;
  if (interval_ns_ > 0) {
    times += static_cast<uint64_t>((time_.Now() - at_ns_) / interval_ns_);
    at_ns_ += static_cast<Nanos>(times) * interval_ns_;
    Arm();
  } else {
    at_ns_ = kNever;
  }
  return GiveWord(out, times);
}

// signalfd --------------------------------------------------------------------------------------

short SignalFile::Readiness(const ClientThread& asker) {
  return (signals_.PendingFor(asker) & wanted_) != 0 ? POLLIN : short{0};
}

ssize_t SignalFile::Read(ClientThread& reader, char* out, size_t size, int) {
  if (size < sizeof(struct signalfd_siginfo)) return -EINVAL;
  size_t n = 0;
  while (n + sizeof(struct signalfd_siginfo) <= size) {
    const int signal = signals_.TakeOf(reader, wanted_);
    if (signal == 0) break;
    struct signalfd_siginfo info = {};
    info.ssi_signo = static_cast<uint32_t>(signal);
    const siginfo_t about = signals_.InfoOf(signal);
    info.ssi_code = about.si_code;
    info.ssi_pid = static_cast<uint32_t>(about.si_pid);
    info.ssi_uid = about.si_uid;
    if (signal == SIGCHLD) info.ssi_status = about.si_status;
    if (about.si_code == SI_QUEUE) info.ssi_int = about.si_value.sival_int;
    std::memcpy(out + n, &info, sizeof info);
    n += sizeof info;
  }
  return n == 0 ? -EAGAIN : static_cast<ssize_t>(n);
}

}  // namespace cmapsim::program
