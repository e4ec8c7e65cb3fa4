#include "sim/host/calls/descriptor_calls.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/folder_tree.h"
#include "sim/host/files/path_file.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/client_ends.h"

namespace cmapsim::inline host {
namespace {

bool Blocks(const Descriptor& d, int flags) {
  return !d.nonblocking && (flags & MSG_DONTWAIT) == 0;
}

}  // namespace

ssize_t ReadObject(VirtualHost& host, Descriptor& d, void* out, size_t size, int flags) {
  ClientThread& me = host.tasks().current();
  VirtualFile& object = *d.object;
  ++d.references;  // keeps it alive during this call, even if another task closes it
  const bool whole = (flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL && object.IsStream();
  size_t total = 0;
  ssize_t n = 0;
  for (;;) {
    n = object.Read(me, static_cast<char*>(out) + total, size - total, flags);
    if (n > 0) total += static_cast<size_t>(n);
    if (n > 0 && whole && total < size) continue;
    if (n != -EAGAIN || !Blocks(d, flags)) break;
    const auto ready = [&] { return (object.Readiness(me) & (POLLIN | POLLHUP | POLLERR)) != 0; };
    const Nanos deadline_ns = host.time().After(d.options.receive_timeout_ns);
    const Woken woken = host.waits().Until(deadline_ns, ready, object.NameOfWait(),
                                           host.waits().OnSignalOf(deadline_ns));
    if (woken == Woken::kReady) continue;
    if (woken == Woken::kInterrupted) n = -EINTR;
    break;
  }
  host.descriptors().Release(d);
  if (total > 0) n = static_cast<ssize_t>(total);
  if (n > 0 && (flags & MSG_PEEK) == 0) host.time().Progress();
  return n;
}

ssize_t WriteObject(VirtualHost& host, Descriptor& d, std::string_view bytes, int flags) {
  VirtualFile& object = *d.object;
  const bool stream = object.IsStream();
  ++d.references;
  size_t total = 0;
  ssize_t n = 0;
  for (;;) {
    n = object.Write(bytes.substr(total));
    if (n >= 0) {
      total += static_cast<size_t>(n);
      if (!stream || total >= bytes.size()) break;
      n = -EAGAIN;  // a blocking write waits to send the rest
    }
    if (n != -EAGAIN || !Blocks(d, flags)) break;
    const auto ready = [&] { return object.CanWrite(bytes.size() - total); };
    const Nanos deadline_ns = host.time().After(d.options.send_timeout_ns);
    const Woken woken =
        host.waits().Until(deadline_ns, ready, "write", host.waits().OnSignalOf(deadline_ns));
    if (woken == Woken::kReady) continue;
    if (woken == Woken::kInterrupted) n = -EINTR;
    break;
  }
  host.descriptors().Release(d);
  if (n == -EPIPE && stream && (flags & MSG_NOSIGNAL) == 0) host.delivery().RaiseHere(SIGPIPE);
  return total > 0 || n >= 0 ? static_cast<ssize_t>(total) : n;
}

ssize_t ReadDescriptor(VirtualHost& host, int fd, void* out, size_t size) {
  Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (size == 0 && d->object->IsSocket()) return 0;  // unlike recv, takes no message from the queue
  return ReadObject(host, *d, out, size, 0);
}

ssize_t WriteDescriptor(VirtualHost& host, int fd, std::string_view bytes) {
  Descriptor* const d = host.descriptors().Find(fd);
  return d == nullptr ? -EBADF : WriteObject(host, *d, bytes, 0);
}

std::string_view Gather(VirtualHost& host, const struct iovec* parts, size_t count) {
  std::string& bytes = host.tasks().current().gathered;
  bytes.clear();
  for (size_t i = 0; i < count; ++i) {
    bytes.append(static_cast<const char*>(parts[i].iov_base), parts[i].iov_len);
  }
  return bytes;
}

ssize_t ReadIntoParts(VirtualHost& host, Descriptor& d, const struct iovec* parts, size_t count,
                      int flags) {
  if (count == 1) return ReadObject(host, d, parts->iov_base, parts->iov_len, flags);
  size_t room = 0;
  for (size_t i = 0; i < count; ++i) room += parts[i].iov_len;
  std::string& bytes = host.tasks().current().gathered;
  bytes.resize(room);
  const ssize_t n = ReadObject(host, d, bytes.data(), bytes.size(), flags);
  size_t done = 0;
  for (size_t i = 0; n > 0 && i < count; ++i) {
    const size_t part = std::min(parts[i].iov_len, static_cast<size_t>(n) - done);
    std::memcpy(parts[i].iov_base, bytes.data() + done, part);
    done += part;
  }
  return n;
}

int PollDescriptors(VirtualHost& host, std::span<struct pollfd> fds, Nanos deadline_ns) {
  int count = 0;
  const ClientThread& me = host.tasks().current();
  const auto ready = [&] {
    count = 0;
    for (struct pollfd& entry : fds) {
      entry.revents = 0;
      if (entry.fd < 0) continue;
      const Descriptor* d = host.descriptors().Find(entry.fd);
      if (d == nullptr && !host.descriptors().IsVirtual(entry.fd)) {
        // A real descriptor: it is ready now, or becomes ready in real time (ProgramOutside).
        Real().poll(&entry, 1, 0);
      } else {
        const short now = d != nullptr ? d->Readiness(me) : static_cast<short>(POLLNVAL);
        entry.revents = static_cast<short>(now & (entry.events | POLLERR | POLLHUP | POLLNVAL));
      }
      if (entry.revents != 0) ++count;
    }
    return count > 0;
  };
  const Woken woken =
      host.waits().Until(deadline_ns, ready, "poll", OnSignal::kInterrupt, {.fds = fds});
  return woken == Woken::kInterrupted ? -EINTR : count;
}

// Duplicates -------------------------------------------------------------------------------------

int DuplicateDescriptor(VirtualHost& host, int fd, int least, bool close_on_exec) {
  Descriptors& descriptors = host.descriptors();
  if (descriptors.Find(fd) == nullptr) return -EBADF;
  if (least < 0 || least >= Descriptors::kFirst + Descriptors::kMost) return -EINVAL;
  return descriptors.Duplicate(fd, least, close_on_exec);
}

// A number that is reserved for virtual descriptors can change between real and virtual. For any
// other number a virtual descriptor has to become a real one first.
int DuplicateDescriptorAt(VirtualHost& host, int fd, int at, int flags) {
  Descriptors& descriptors = host.descriptors();
  const bool close_on_exec = flags > 0;
  if (flags > 0 && flags != O_CLOEXEC) return -EINVAL;
  if (fd == at && flags >= 0) return -EINVAL;
  Descriptor* const d = descriptors.Find(fd);
  const auto real = [&] {
    const int made = Real().dup3(fd, at, close_on_exec ? O_CLOEXEC : 0);
    return made < 0 ? -errno : made;
  };
  if (descriptors.IsVirtual(fd)) {
    if (d == nullptr || at < 0) return -EBADF;
    if (fd == at) return fd;
    if (!descriptors.InRange(at)) {
      if (host.program() != nullptr) host.program()->files().GiveToKernel();
      return descriptors.IsVirtual(fd) ? -EBADF : real();
    }
    if (descriptors.IsVirtual(at)) {
      descriptors.Close(at);
    } else {
      descriptors.TakeFromKernel(at);
    }
    descriptors.DuplicateAt(fd, at, close_on_exec);
    return at;
  }
  if (Real().fcntl(fd, F_GETFD) < 0) return -EBADF;
  descriptors.Close(at);
  const int made = real();
  if (made == at) descriptors.GiveToKernel(at);
  return made;
}

// Properties of a descriptor ---------------------------------------------------------------------

int ControlDescriptor(VirtualHost& host, int fd, int command, long argument) {
  constexpr int kPipeSize = 65536;
  Descriptor* d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  const PathFile* const path = d->As<PathFile>();
  if (path != nullptr && command == F_GETFL) {
    return path->status_flags() | (d->nonblocking ? O_NONBLOCK : 0);
  }
  const bool of_number =
      command == F_DUPFD || command == F_DUPFD_CLOEXEC || command == F_GETFD || command == F_SETFD;
  if (path != nullptr && path->only_path() && !of_number) return -EBADF;
  switch (command) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
      if (argument > INT32_MAX) return -EINVAL;
      return DuplicateDescriptor(host, fd, static_cast<int>(argument), command == F_DUPFD_CLOEXEC);
    case F_GETFD:
      return host.descriptors().ClosesOnExec(fd) ? FD_CLOEXEC : 0;
    case F_SETFD:
      host.descriptors().SetCloseOnExec(fd, (argument & FD_CLOEXEC) != 0);
      return 0;
    case F_GETFL:
      return d->object->AccessMode() | (d->nonblocking ? O_NONBLOCK : 0);
    case F_SETFL:
      d->nonblocking = (argument & O_NONBLOCK) != 0;
      return 0;
    case F_GETPIPE_SZ:
      return d->object->IsPipe() ? kPipeSize : -EBADF;
    default:
      return -EINVAL;
  }
}

int StatDescriptor(VirtualHost& host, int fd, struct stat* out) {
  const Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  const PathFile* const path = d->As<PathFile>();
  if (path != nullptr) return host.folders().Stat(*path, out);
  std::memset(out, 0, sizeof *out);
  out->st_mode = 0600 | (d->object->IsSocket() ? S_IFSOCK : d->object->IsPipe() ? S_IFIFO : 0);
  if (const auto* const file = d->As<ServiceFile>())
    host.folders().StatServiceFile(file->file(), out);
  return 0;
}

int ControlDevice(VirtualHost& host, int fd, unsigned long request, void* argument) {
  Descriptor* d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (d->IsOnlyPath()) return -EBADF;
  if (request == FIOCLEX || request == FIONCLEX) {
    host.descriptors().SetCloseOnExec(fd, request == FIOCLEX);
    return 0;
  }
  if (request == FIONBIO) {
    if (argument == nullptr) return -EFAULT;
    d->nonblocking = *static_cast<int*>(argument) != 0;
    return 0;
  }
  if (request != FIONREAD) return -ENOTTY;
  if (argument == nullptr) return -EFAULT;
  const int bytes = d->object->BytesToRead();
  if (bytes < 0) return bytes;
  *static_cast<int*>(argument) = bytes;
  return 0;
}

}  // namespace cmapsim::host
