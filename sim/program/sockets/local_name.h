// The name that client code gives to a unix socket of its own: the bytes after the family in a
// sockaddr_un. An abstract name begins with a NUL. Any other name makes a real file. So client code
// can change its mode, look at it and remove it, and real processes can find it.
#pragma once

#include <sys/stat.h>

#include <string>
#include <string_view>

namespace cmapsim::inline program {

class LocalName {
 public:
  LocalName() = default;
  ~LocalName();
  LocalName(const LocalName&) = delete;
  LocalName& operator=(const LocalName&) = delete;

  // Binds a socket of this type (SOCK_STREAM and so on). Returns 0 or -errno. The caller makes sure
  // that an abstract name is free.
  int Bind(int type, std::string_view name);
  // Gives the caller the kernel's socket of this name, or -1 if there is none.
  [[nodiscard]] int TakeReal();
  // Whether connect(2) finds this socket at `name`. For a file, `status` is that of the file.
  [[nodiscard]] bool IsAt(std::string_view name, const struct stat* status) const;
  // For an accepted socket: takes over the listener's name, without its file.
  void Inherit(const LocalName& other) { text_ = other.text_; }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
  dev_t device_ = 0;  // of the file; 0: it has none
  ino_t file_ = 0;
  int type_ = 0;
  int real_ = -1;  // of a file
};

}  // namespace cmapsim::program
