// A file, directory or link that lives in memory, apart from its names. The functions return a
// count, 0 or -errno.
#pragma once

#include <sys/stat.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace cmapsim {
inline namespace host {

// The sizes of all files in memory together. Each file also takes kSpaceOfInode.
inline constexpr off_t kMemoryFileSpace = off_t{64} << 20;
inline constexpr off_t kSpaceOfInode = 1024;

using FileId = std::pair<dev_t, ino_t>;
[[nodiscard]] inline FileId IdOf(const struct stat& file) { return {file.st_dev, file.st_ino}; }

class Inode {
 public:
  // `used` is the space that all inodes take.
  Inode(const struct stat& first, off_t& used);
  ~Inode();
  Inode(const Inode&) = delete;
  Inode& operator=(const Inode&) = delete;

  // The empty file begins with the bytes of this real one. They are read only when they are needed,
  // so a program can append to a long log.
  void LoadLazilyFrom(std::string real_path, off_t size);
  ssize_t Read(char* out, size_t size, off_t at);
  ssize_t Write(std::string_view bytes, off_t at);
  int Resize(off_t size);
  // Moves the bytes into a memfd of the file's size, and returns that. Linux then applies its own
  // rules to the mappings of the file, such as SIGBUS beyond its end.
  int MoveToMemfd();

  struct stat status;
  std::string link_target;
  bool is_new = false;        // the program has made it, so no file of the machine is in it
  bool has_own_mode = false;  // the program has chosen the mode, which therefore restricts it
  bool awaits_name = false;   // it was made with O_TMPFILE, and may get its first link
  bool reboots = false;       // a write reboots the machine (/proc/sysrq-trigger)

 private:
  int Load();

  off_t& used_;
  std::string real_path_;
  off_t unread_ = 0;   // how many leading bytes are still only in the real file
  std::string bytes_;  // the bytes after those; trailing zeros may be left out
  int memfd_ = -1;     // replaces bytes_ once the file has been mapped
};

}  // namespace host
}  // namespace cmapsim
