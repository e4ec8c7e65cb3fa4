#include "sim/host/files/event_files.h"

#include <sys/signalfd.h>
#include <unistd.h>

#include <bit>
#include <cerrno>
#include <cstring>
#include <utility>

namespace cmapsim {
inline namespace host {

// Counters ---------------------------------------------------------------------------------------

short EventFile::Readiness() {
  return static_cast<short>((count_ > 0 ? POLLIN : 0) | (count_ < kMostCount ? POLLOUT : 0));
}

ssize_t EventFile::Read(char* out, size_t size, bool /*peek*/) {
  if (size < sizeof count_) return -EINVAL;
  if (count_ == 0) return -EAGAIN;
  const uint64_t taken = is_semaphore_ ? 1 : count_;
  count_ -= taken;
  std::memcpy(out, &taken, sizeof taken);
  Wake(POLLOUT);
  return sizeof taken;
}

ssize_t EventFile::Write(std::string_view bytes) {
  uint64_t added = 0;
  if (bytes.size() < sizeof added) return -EINVAL;
  std::memcpy(&added, bytes.data(), sizeof added);
  if (added > kMostCount) return -EINVAL;
  if (added > kMostCount - count_) {
    refused_ = added;
    return -EAGAIN;
  }
  count_ += added;
  Wake(POLLIN);
  return sizeof added;
}

// Timers -----------------------------------------------------------------------------------------

void TimerFile::Set(Nanos due_ns, Nanos interval_ns) {
  due_ns_ = due_ns;
  interval_ns_ = interval_ns;
  time_.WakeAt(due_ns, *this);
}

int64_t TimerFile::Expirations() const {
  if (due_ns_ > time_.Now()) return 0;
  return interval_ns_ == 0 ? 1 : 1 + (time_.Now() - due_ns_) / interval_ns_;
}

Nanos TimerFile::NextExpiration() const {
  if (interval_ns_ == 0 && Expirations() > 0) return kForever;
  return due_ns_ + Expirations() * interval_ns_;
}

Nanos TimerFile::TimeUntilExpiration() const {
  return NextExpiration() == kForever ? 0 : NextExpiration() - time_.Now();
}

// As in Linux, a periodic timer wakes nobody again until it has been read.
ssize_t TimerFile::Read(char* out, size_t size, bool /*peek*/) {
  const int64_t count = Expirations();
  if (size < sizeof count) return -EINVAL;
  if (count == 0) return -EAGAIN;
  std::memcpy(out, &count, sizeof count);
  Set(NextExpiration(), interval_ns_);
  return sizeof count;
}

// Signals ----------------------------------------------------------------------------------------

short SignalFile::Readiness() {
  const uint64_t pending = signals_.PendingFor(tasks_.polled_task()) & mask_;
  if ((pending & ~std::exchange(seen_, pending)) != 0) Wake(POLLIN);
  return pending != 0 ? POLLIN : short{0};
}

int SignalFile::BytesToRead() {
  return std::popcount(signals_.PendingFor(tasks_.current()) & mask_) *
         int{sizeof(signalfd_siginfo)};
}

ssize_t SignalFile::Read(char* out, size_t size, bool /*peek*/) {
  if (size < sizeof(signalfd_siginfo)) return -EINVAL;
  ClientThread& me = tasks_.current();
  const uint64_t blocked = std::exchange(me.blocked_signals, ~mask_);
  size_t done = 0;
  for (; size - done >= sizeof(signalfd_siginfo); done += sizeof(signalfd_siginfo)) {
    const uint64_t of_task = me.pending_signals.mask;
    const int signal = signals_.Take(me);
    if (signal == 0) break;
    signalfd_siginfo info = {};
    info.ssi_signo = static_cast<uint32_t>(signal);
    info.ssi_code = (of_task & SignalBit(signal)) == 0 ? SI_USER : SI_TKILL;
    const siginfo_t sent = signals_.InfoOf(signal);
    if (sent.si_code != SI_USER) info.ssi_code = sent.si_code;
    info.ssi_pid = static_cast<uint32_t>(sent.si_pid);
    info.ssi_status = sent.si_status;
    info.ssi_uid = getuid();
    std::memcpy(out + done, &info, sizeof info);
  }
  me.blocked_signals = blocked;
  seen_ &= signals_.PendingFor(me);
  return done == 0 ? -EAGAIN : static_cast<ssize_t>(done);
}

}  // namespace host
}  // namespace cmapsim
