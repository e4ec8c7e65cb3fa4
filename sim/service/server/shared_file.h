// A file in /dev/shm that a service shares with one client, mapped.
//
//   auto file = SharedFile::Create("/dev/shm/qb-7-9-31-Ab12Cd/qb-event-cmap-data", size, 2, owner);
//   file->data();       // `copies` times the same bytes, back to back
//   file->cut_short();  // the client truncated the file, and the memory was then used
//
// If one process truncates a mapped file, the other one gets SIGBUS when it uses the memory. Here
// private memory takes its place, so that a hostile client ends only its own connection. For this,
// the first file of a process installs a signal handler. Only one thread of the process may use
// these files.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <memory>
#include <string>
#include <tl/expected.hpp>

namespace cmapsim::server {

// The user and group of a client, who gets the files of its connection.
struct Owner {
  uid_t uid = 0;
  gid_t gid = 0;
};

// Changes a file's owner to the client, if this process may do that. `path` is relative to
// `directory`; if it is empty, the file is `directory` itself.
void ChangeOwnerIfPermitted(const Owner& owner, int directory, const char* path);

class SharedFile {
 public:
  // Creates a file of `size` zero bytes with its memory allocated. The error is an errno.
  [[nodiscard]] static tl::expected<std::unique_ptr<SharedFile>, int> Create(
      const std::string& path, size_t size, int copies, const Owner& owner);
  ~SharedFile();
  SharedFile(const SharedFile&) = delete;
  SharedFile& operator=(const SharedFile&) = delete;

  [[nodiscard]] char* data() const { return data_; }
  [[nodiscard]] bool cut_short() const { return cut_short_; }

 private:
  friend struct SharedFiles;
  SharedFile(char* data, size_t mapped);

  char* data_;
  size_t mapped_;
  volatile bool cut_short_ = false;  // written by the signal's handler
};

}  // namespace cmapsim::server
