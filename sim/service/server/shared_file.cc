#include "sim/service/server/shared_file.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <vector>

namespace cmapsim::server {

// All shared files of the process. The handler runs in the thread that uses their memory, and never
// while that thread changes this list.
struct SharedFiles {
  static std::vector<SharedFile*>& All() {
    static std::vector<SharedFile*> files;
    return files;
  }

  static void OnBusError(int, siginfo_t* information, void*) {
    const char* const address = static_cast<const char*>(information->si_addr);
    for (SharedFile* const file : All()) {
      if (address < file->data_ || address >= file->data_ + file->mapped_) continue;
      file->cut_short_ = true;
      const void* const own = mmap(file->data_, file->mapped_, PROT_READ | PROT_WRITE,
                                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
      if (own != MAP_FAILED) return;
    }
    signal(SIGBUS, SIG_DFL);  // not our memory: the instruction runs again and ends the process
  }

  static void InstallHandler() {
    struct sigaction action = {};
    action.sa_sigaction = &OnBusError;
    action.sa_flags = SA_SIGINFO;
    sigaction(SIGBUS, &action, nullptr);
  }
};

namespace {

// Maps the file `copies` times, back to back; null with errno.
char* MapCopies(int fd, size_t size, int copies) {
  const size_t whole = size * static_cast<size_t>(copies);
  void* const place = mmap(nullptr, whole, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (place == MAP_FAILED) return nullptr;
  char* const data = static_cast<char*>(place);
  for (int i = 0; i < copies; ++i) {
    const void* const copy = mmap(data + size * static_cast<size_t>(i), size,
                                  PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, fd, 0);
    if (copy != MAP_FAILED) continue;
    const int error = errno;
    munmap(data, whole);
    errno = error;
    return nullptr;
  }
  return data;
}

}  // namespace

void ChangeOwnerIfPermitted(const Owner& owner, int directory, const char* path) {
  // Ignore a failure: only root may give a file away, and a client that is root can use it anyway.
  static_cast<void>(fchownat(directory, path, owner.uid, owner.gid, AT_EMPTY_PATH) == 0);
}

SharedFile::SharedFile(char* data, size_t mapped) : data_(data), mapped_(mapped) {
  SharedFiles::All().push_back(this);
}

SharedFile::~SharedFile() {
  std::erase(SharedFiles::All(), this);
  munmap(data_, mapped_);
}

tl::expected<std::unique_ptr<SharedFile>, int> SharedFile::Create(const std::string& path,
                                                                  size_t size, int copies,
                                                                  const Owner& owner) {
  static const bool installed = (SharedFiles::InstallHandler(), true);
  static_cast<void>(installed);
  const int fd = open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
  if (fd < 0) return tl::unexpected(errno);
  // Allocate the memory now. Otherwise using the file could raise SIGBUS, as if the client had
  // truncated it.
  int error = posix_fallocate(fd, 0, static_cast<off_t>(size));
  if (error == 0) ChangeOwnerIfPermitted(owner, fd, "");
  char* const data = error == 0 ? MapCopies(fd, size, copies) : nullptr;
  if (error == 0 && data == nullptr) error = errno;
  close(fd);
  if (error == 0)
    return std::unique_ptr<SharedFile>(new SharedFile(data, size * static_cast<size_t>(copies)));
  unlink(path.c_str());
  return tl::unexpected(error);
}

}  // namespace cmapsim::server
