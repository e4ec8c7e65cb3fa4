// The rows of interposed.inc that the virtual host carries out only for programs.
#include "sim/host/machine/needs_world.h"

namespace cmapsim::inline host {

int OpenPipe(VirtualHost& host, int* fds) { return ProgramOrWorld(host).files().OpenPipe(fds, 0); }
int OpenPipe(VirtualHost& host, int* fds, int flags) {
  return ProgramOrWorld(host).files().OpenPipe(fds, flags);
}
int OpenSocketPair(VirtualHost& host, int domain, int type, int protocol, int* fds) {
  return ProgramOrWorld(host).sockets().OpenPair(domain, type, protocol, fds);
}
int OpenEventCounter(VirtualHost& host, unsigned count, int flags) {
  return ProgramOrWorld(host).files().OpenEventCounter(count, flags);
}
int OpenTimer(VirtualHost& host, clockid_t clock, int flags) {
  return ProgramOrWorld(host).files().OpenTimer(clock, flags);
}
int SetTimer(VirtualHost& host, int fd, int flags, const itimerspec* value, itimerspec* old) {
  return ProgramOrWorld(host).files().SetTimer(fd, flags, value, old);
}
int GetTimer(VirtualHost& host, int fd, itimerspec* value) {
  return ProgramOrWorld(host).files().GetTimer(fd, value);
}
int OpenSignalFile(VirtualHost& host, int fd, const sigset_t* mask, int flags) {
  return ProgramOrWorld(host).files().OpenSignalFile(fd, mask, flags);
}
int CreatePosixTimer(VirtualHost& host, clockid_t clock, sigevent* event, timer_t* out) {
  return ProgramOrWorld(host).timers().Create(clock, event, out);
}
int SetPosixTimer(VirtualHost& host, timer_t name, int flags, const itimerspec* value,
                  itimerspec* old) {
  return ProgramOrWorld(host).timers().Set(name, flags, value, old);
}
int GetPosixTimer(VirtualHost& host, timer_t name, itimerspec* value) {
  return ProgramOrWorld(host).timers().Get(name, value);
}
int GetOverrun(VirtualHost& host, timer_t name) {
  return ProgramOrWorld(host).timers().GetOverrun(name);
}
int DeletePosixTimer(VirtualHost& host, timer_t name) {
  return ProgramOrWorld(host).timers().Delete(name);
}

}  // namespace cmapsim::host
