// Virtual descriptors: sockets and files that exist only on the virtual host.
//
//   Descriptors descriptors;
//   const int fd = descriptors.Open(std::make_unique<Epoll>(...));
//   const int other = descriptors.Duplicate(fd, 0, false);  // dup(2): two numbers, one open file
//   Descriptor* d = descriptors.Find(other);                    // the same file as fd
//   descriptors.Close(fd);                       // the file stays open under the other number
//
// A Descriptor is what the kernel calls an open file description. dup gives it a second number, and
// it ends when its last number is closed. Its member `number` identifies it, and
// equals the descriptor's number unless dup was used.
//
// At the start, kReserved real descriptors from kFirst on are reserved for them, below FD_SETSIZE.
// So no real descriptor can get one of these numbers, and the plan alone decides which number is
// given out. Client code that needs more gets more, up to the limit of the process.
#pragma once

#include <poll.h>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <typeinfo>
#include <vector>

#include "sim/host/files/path_file.h"
#include "sim/host/files/virtual_file.h"

namespace cmapsim::inline host {

// A queue of bytes that remembers the messages in which they were sent, because the kernel accounts
// for a socket's memory by message.
class StreamBuffer {
 public:
  // How much one small message on a unix stream socket takes of its sender's buffer of 212992 bytes
  // (observed, Linux 6.x: 278 messages of one byte fit).
  static constexpr size_t kMessageOverhead = 768;
  static constexpr size_t kSendBuffer = 212992;

  [[nodiscard]] size_t size() const { return all().size() - head_; }
  [[nodiscard]] bool CanSend() const { return accounted_ < kSendBuffer; }
  void Push(const void* data, size_t size);
  // Like Push, but makes no copy. The queue must be empty. The bytes must not change until they are
  // taken, or until Clear.
  void Lend(std::string_view bytes);
  // Copies up to `size` bytes; takes them out unless `peek`.
  size_t Pull(void* out, size_t size, bool peek);
  void Clear();

 private:
  struct Message {
    size_t left;
    size_t cost;
  };
  void Account(size_t size);
  [[nodiscard]] std::string_view all() const { return lent_.empty() ? bytes_ : lent_; }

  std::string bytes_;
  std::string_view lent_;  // in place of bytes_
  size_t head_ = 0;
  std::vector<Message> messages_;
  size_t first_message_ = 0;
  size_t accounted_ = 0;
};

// What setsockopt(2) has set. It stays if a socket turns out to be of another kind.
struct SocketOptions {
  bool pass_credentials = false;
  int send_buffer = 212992;
  int receive_buffer = 212992;
  int64_t receive_timeout_ns = -1;  // SO_RCVTIMEO; -1: none
  int64_t send_timeout_ns = -1;
};

struct Descriptor {
  int number = 0;                                 // identifies the open file: see above
  std::unique_ptr<VirtualFile> object = nullptr;  // null: it is closed
  bool nonblocking = false;
  int references = 0;     // its numbers, and the calls that wait for it
  uint64_t wake_in = 0;   // when data last came: see Descriptors::Wake
  uint64_t wake_out = 0;  // when room to write last came
  SocketOptions options = {};

  // Null if the file is of another class. Files never leave the module that made them, so each
  // class has one type_info.
  template <typename File>
  [[nodiscard]] File* As() const {
    static_assert(std::is_final_v<File>);
    VirtualFile& file = *object;
    return &typeid(file) == &typeid(File) ? static_cast<File*>(&file) : nullptr;
  }
  // Null if it is no socket.
  [[nodiscard]] VirtualSocket* socket() const {
    return object->IsSocket() ? static_cast<VirtualSocket*>(object.get()) : nullptr;
  }
  // Whether it was opened with O_PATH.
  [[nodiscard]] bool IsOnlyPath() const {
    const PathFile* const path = As<PathFile>();
    return path != nullptr && path->only_path();
  }
  // What it is ready for if task `asker` asks, as bits of poll(2).
  [[nodiscard]] short Readiness(const ClientThread& asker) const {
    const short ready = object->Readiness(asker);
    return static_cast<short>(ready | ((ready & POLLIN) != 0 ? POLLRDNORM : 0) |
                              ((ready & POLLOUT) != 0 ? POLLWRNORM : 0));
  }
};

class Descriptors {
 public:
  static constexpr int kFirst = 64;
  static constexpr int kReserved = 512;
  static constexpr int kMost = 8192;

  Descriptors();
  // Reserves the slots, once in a process.
  static void Reserve();
  // Returns the lowest free number, or -EMFILE. `flags`: O_NONBLOCK and O_CLOEXEC. The flags of all
  // calls that make descriptors have the same values.
  [[nodiscard]] int Open(std::unique_ptr<VirtualFile> object, int flags = 0);
  // Another number for the same file, the lowest free one that is not below `least`; or -EMFILE.
  [[nodiscard]] int Duplicate(int fd, int least, bool close_on_exec);
  // Gives the file the number `at`, which must be free.
  void DuplicateAt(int fd, int at, bool close_on_exec);
  // Returns 0 or -EBADF. The file ends when its last number is closed.
  int Close(int fd);
  // Ends the hold of a call that waited for the file.
  void Release(Descriptor& d);

  // Null where the number is not an open virtual descriptor.
  [[nodiscard]] Descriptor* Find(int fd) {
    if (!InRange(fd)) return nullptr;
    const int file = slots_[static_cast<size_t>(fd - kFirst)].file;
    return file < 0 ? nullptr : &files_[static_cast<size_t>(file)];
  }
  // Takes the number that identifies the open file.
  [[nodiscard]] Descriptor* FindNumber(int number) {
    const auto file = static_cast<size_t>(number - kFirst);
    if (!InRange(number) || file >= files_.size()) return nullptr;
    return files_[file].object == nullptr ? nullptr : &files_[file];
  }
  [[nodiscard]] bool InRange(int fd) const { return fd >= kFirst && fd < end(); }
  // One past the highest number that a virtual descriptor can have now.
  [[nodiscard]] int end() const { return kFirst + static_cast<int>(slots_.size()); }
  // Whether the virtual host handles calls on this number, open or not.
  [[nodiscard]] bool IsVirtual(int fd) const {
    return InRange(fd) && !slots_[static_cast<size_t>(fd - kFirst)].real;
  }
  [[nodiscard]] bool ClosesOnExec(int fd) const {
    return slots_[static_cast<size_t>(fd - kFirst)].close_on_exec;
  }
  void SetCloseOnExec(int fd, bool on) {
    slots_[static_cast<size_t>(fd - kFirst)].close_on_exec = on;
  }
  // Hidden descriptors belong to the harness. Client code does not get their numbers, and cannot
  // close them. Hide returns the new number.
  [[nodiscard]] static int Hide(int fd);
  [[nodiscard]] static bool IsHidden(int fd);
  static void CloseHidden(int fd);
  [[nodiscard]] static const std::vector<int>& AllHidden();
  // Whether any reserved number was ever given to the kernel.
  [[nodiscard]] static bool HasGiven() { return has_given_; }
  // Closes client code's descriptors in this range, or marks them close-on-exec (close_range(2)).
  void CloseRange(unsigned first, unsigned last, bool only_on_exec);
  // From now on the number belongs to the kernel, or again to the virtual host.
  void GiveToKernel(int fd);
  void TakeFromKernel(int fd);
  // Call this when bytes, room or an end have come. It wakes waits for these conditions (POLLIN,
  // POLLOUT), and counts as an edge.
  void Wake(Descriptor& d, int conditions) {
    ++wakes_;
    if ((conditions & POLLIN) != 0) d.wake_in = wakes_;
    if ((conditions & POLLOUT) != 0) d.wake_out = wakes_;
  }
  [[nodiscard]] int open_count() const { return open_count_; }
  template <typename Fn>
  void ForEach(Fn fn) {
    for (int i = 0; i < highest_; ++i) {
      if (Descriptor* const d = Find(kFirst + i)) fn(kFirst + i, *d);
    }
  }
  // Each watcher is told which files end.
  void AddWatcher(FileWatcher* watcher) { watchers_.push_back(watcher); }
  void RemoveWatcher(FileWatcher* watcher) { std::erase(watchers_, watcher); }
  void CloseAll();

 private:
  struct Slot {
    int16_t file = -1;
    bool close_on_exec = false;
    bool real = false;
  };
  // The lowest free slot from `least` on, or -1.
  [[nodiscard]] int FreeSlot(int least);
  // Adds one more number of the process, from `least` on.
  [[nodiscard]] bool AddSlot(int least);
  // Makes the file at its first use, because most numbers are never used.
  Descriptor& FileAt(int file);
  void Fill(int slot, int file, bool close_on_exec);
  static void CloseRealRange(unsigned first, unsigned last, bool only_on_exec);

  static bool has_given_;

  std::deque<Descriptor> files_;
  std::vector<Slot> slots_;
  int lowest_free_ = 0;  // no slot below it is free
  int highest_ = 0;      // one past the highest that was given out in this run
  int open_count_ = 0;
  uint64_t wakes_ = 0;
  std::vector<FileWatcher*> watchers_;
};

}  // namespace cmapsim::host
