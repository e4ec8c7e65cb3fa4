// What a command learns about a program's run in addition to the trace, as lines in a file in
// memory:
//
//   struck libqb.so.0+0xd7c2 libcmap.so.4:cmap_get corosync-cmapctl+0x31f0   a fault struck here
//   crashed libc.so.6:strlen app+0x1234        the kernel ended it here, by a signal
//   ended libcmap.so.4:cmap_dispatch app+0x12  the virtual host ended it here, e.g. by a deadlock
//   handler SIGTERM                            it had a handler for this signal
//   tracker app. 15                            it tracked this key, with this mask
//   blocks 12                                  blocks of memory that it has at the end
//   key totem.token uint32:3000                in the service's map, at the end
//   wrote /run/app.state binary:370a           a file that it replaced, with its old content;
//                                              unset: there was no file
//   edges 17.1 18.3                            edges of its code that it took (edges.h)
//
//   RunNotes notes(fd);                  // in the process of the run
//   notes.Watch(host);
//   ...
//   notes.WriteEnd(host, /*where=*/true);
//
// The trace leaves this out, because addresses differ from build to build.
#pragma once

#include "sim/host/machine/virtual_host.h"
namespace cmapsim::inline program {

class RunNotes {
 public:
  explicit RunNotes(int fd) : fd_(fd) {}
  [[nodiscard]] int fd() const { return fd_; }

  // From now on, notes where faults strike and where the program crashes.
  void Watch(VirtualHost& host) const;
  // `where`: also writes the call stack, because the run ends in the middle of a call.
  void WriteEnd(VirtualHost& host, bool where) const;

 private:
  int fd_;
};

}  // namespace cmapsim::program
