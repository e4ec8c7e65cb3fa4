// A program's descriptors that are no sockets (pair_files.h, event_files.h), and what it sees of
// the real machine's files (file_times.h).
#pragma once

#include <sys/stat.h>

#include "sim/host/machine/program.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/program/files/file_times.h"

namespace cmapsim::inline program {

// Is told of ProgramFiles::BeforeWrite. Null: nobody is.
inline void (*g_write_note)(int folder, const char* path, bool replaces) = nullptr;

// Replaces one descriptor by `real`, under each of its numbers.
void ReplaceByReal(Descriptors& descriptors, const Descriptor& d, int real);

class OwnFiles final : public ProgramFiles {
 public:
  explicit OwnFiles(VirtualHost& host) : host_(host) { times_.Begin(kRealtimeStart); }

  int OpenPipe(int* fds, int flags) override;
  int OpenEventCounter(unsigned count, int flags) override;
  int OpenTimer(clockid_t clock, int flags) override;
  int SetTimer(int fd, int flags, const itimerspec* value, itimerspec* old) override;
  int GetTimer(int fd, itimerspec* value) override;
  int OpenSignalFile(int fd, const sigset_t* mask, int flags) override;
  void RingTimer(int file) override;
  void WakeSignalFiles() override;
  void GiveToKernel() override;
  int OpenReal(int folder, const char* path, int flags, mode_t mode) override;
  void BeforeWrite(int folder, const char* path, bool replaces) override;
  void ShowTimes(struct stat& status) override;

 private:
  VirtualHost& host_;
  FileTimes times_;
};

}  // namespace cmapsim::program
