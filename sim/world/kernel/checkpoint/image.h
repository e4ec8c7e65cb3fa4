// The image of a checkpoint (checkpoint.h): tables, and behind them the bytes of pages. Processes
// map the tables at one address when they save and when they restore, so these have pointers.
//
//   const size_t first = TheImage().regions.size;
//   TheImage().regions.Add() = ...;
//   process.regions = TheImage().regions.From(first);
#pragma once

#include <fcntl.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "sim/world/kernel/names.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/signals.h"

namespace cmapsim {
inline namespace kernel {

// Abandons saving or restoring: ends the world, and gives the outside `obstacle` as the reason.
[[noreturn]] void Refuse(std::string_view obstacle);
// Returns the result of the system call named `call`. If it is an error, calls Refuse.
long Must(long result, std::string_view call);

// An append-only array of at most kMost rows.
template <typename Row, size_t kMost>
struct ImageTable {
  size_t size;
  std::array<Row, kMost> rows;

  Row& Add() {
    if (size == kMost) Refuse("the world is too large");
    return rows[size++];
  }
  [[nodiscard]] std::span<Row> From(size_t first) { return {rows.data() + first, size - first}; }
  [[nodiscard]] std::span<Row> All() { return From(0); }
};

// The largest Extent. If one of this size equals the one before, they share their saved bytes.
inline constexpr uint64_t kLargestExtent = uint64_t{1} << 20;

// A contiguous range of memory or of a file, whose bytes the checkpoint holds.
struct Extent {
  uint64_t place;  // their address, or their offset in the file
  uint64_t size;
  uint64_t at;  // their offset in the checkpoint
};

// A file that is open or mapped.
struct SavedFile {
  enum Kind : uint8_t {
    kNamed,     // of the machine or of the world's directory
    kNameless,  // the image has its bytes
    kGiven,     // inherited: each restored world is started with its own
  };
  Kind kind;
  uint64_t identity;
  char* name;
  int64_t size;
  timespec changed;  // of a file of the machine, which must still be the same
  std::span<Extent> extents;
  int fd;  // of a file without a name, while the world is restored
};

// What one or more descriptors lead to: an open file description.
struct OpenFile {
  enum Kind : uint8_t { kFile, kPipe, kSocket, kEpoll, kCounter, kSemaphore, kTimer, kSignals };
  Kind kind;
  int flags;  // of F_GETFL
  uint64_t identity;
  // The offset of a file, the size of a pipe, the new inode of a socket, the count, the interval
  // of a timer, or the signals.
  uint64_t value;
  SavedFile* file;
  struct SavedSocket* socket;
  int fd;  // while the world is restored
};

// The state of a Unix socket, from which a restored world recreates it.
struct SavedSocket {
  struct Option {
    socklen_t size;
    timeval value;
  };
  int type;
  bool listens;
  int backlog;
  bool is_connected;
  OpenFile* other_end;   // null: the socket is connected by name, if at all
  SocketName name;       // its size is 0 if it has none; that of an accepted one is its listener's
  SocketName peer_name;  // of a socket for datagrams
  ucred peer;
  std::array<Option, 5> options;
};

struct SavedDescriptor {
  int number;
  bool closes_at_exec;
  OpenFile* open;
};

// The registration of a descriptor in an epoll instance.
struct SavedWatch {
  int epoll;
  int fd;
  epoll_event event;
};

// A file lock that a process holds.
struct SavedLock {
  int fd;
  int command;  // F_SETLK, F_OFD_SETLK, or 0 for flock(2)
  struct flock range;
};

// One memory mapping of a process.
struct SavedRegion {
  uint64_t begin;
  uint64_t end;
  uint64_t offset;
  int rights;
  bool shared;
  SavedFile* file;            // null: it is anonymous
  std::span<Extent> extents;  // what differs from the file, or from zeros
};

struct SavedProcess {
  int thread;  // the index of its first thread
  int pid;     // this and the next three are Linux's numbers in the world that was saved
  int parent;
  int session;
  int group;
  int is_subreaper;
  long umask;
  char* directory;
  std::array<LinuxAction, kMostSignals + 1> actions;
  std::array<rlimit, RLIM_NLIMITS> limits;
  std::span<SavedDescriptor> descriptors;
  std::span<SavedWatch> watches;
  std::span<SavedLock> locks;
  std::span<SavedRegion> regions;
};

// A thread's ids and stack pointer. Its registers and other state are on that stack (threads.h).
struct SavedThread {
  int pid;  // 0: there is no such thread
  int tid;
  uint64_t stack;
};

// All tables of a checkpoint.
struct Image {
  FixedText<16> directory;  // of the world that was saved
  uint64_t end;             // of the checkpoint's file
  int first_spare;          // descriptors from here on are free in all processes
  int fd;                   // of the checkpoint, in the process that reads this
  std::array<SavedThread, kMostThreads> threads;
  ImageTable<SavedProcess, kMostThreads> processes;
  ImageTable<SavedFile, 1 << 15> files;
  ImageTable<OpenFile, 1 << 15> opened;
  ImageTable<SavedSocket, 1 << 14> sockets;
  ImageTable<SavedDescriptor, 1 << 16> descriptors;
  ImageTable<SavedWatch, 1 << 16> watches;
  ImageTable<SavedLock, 1 << 12> locks;
  ImageTable<SavedRegion, 1 << 18> regions;
  ImageTable<Extent, 1 << 19> extents;
  ImageTable<char, 8 << 20> names;
  alignas(kPage) std::array<char, 4 << 20> scratch;  // scratch space for ReadIntoScratch
};

inline constexpr uint64_t kImageAddress = 0x7e8400000000;
[[nodiscard]] inline Image& TheImage() { return *reinterpret_cast<Image*>(kImageAddress); }

// Creates and maps an empty image. The other processes then call MapImage.
void MakeImage();
void MapImage();
// Maps the image of the checkpoint to restore. The mapping is private, so the file stays unchanged.
void MapImageToRestore();
void UnmapImage();

// Copies a string into the image, and returns the null-terminated copy.
[[nodiscard]] char* AddName(std::string_view name);
// Puts the name of this world in place of that of the saved one, in paths and names of sockets.
void RenameWorld(std::span<char> names);

// Adds the page at `place` to Image::extents. It extends the last extent if that is adjacent and
// its index is at least `first`. FinishExtents writes the bytes.
void AddPage(size_t first, uint64_t place);
// Writes the bytes of the extents from index `first` on to the checkpoint, and returns those
// extents. The bytes of each are read at the address `place + shift`.
[[nodiscard]] std::span<Extent> FinishExtents(size_t first, uint64_t shift);
// Reads the extent's bytes from the checkpoint into memory at `address`.
void ReadExtent(const Extent& extent, uint64_t address);
[[nodiscard]] bool IsZeroPage(uint64_t address);

// The whole text of a file of /proc, in Image::scratch.
[[nodiscard]] std::string_view ReadIntoScratch(const char* path);

}  // namespace kernel
}  // namespace cmapsim
