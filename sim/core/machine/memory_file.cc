#include "sim/core/machine/memory_file.h"

#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

namespace cmapsim {
inline namespace core {

MemoryFile::MemoryFile(const char* name) : fd_(memfd_create(name, MFD_CLOEXEC)) {}

MemoryFile::~MemoryFile() {
  if (mapping_ != nullptr) munmap(mapping_, mapped_);
  if (fd_ >= 0) close(fd_);
}

bool MemoryFile::Fill(const std::string& bytes) const {
  return ftruncate(fd_, 0) == 0 && lseek(fd_, 0, SEEK_SET) == 0 &&
         pwrite(fd_, bytes.data(), bytes.size(), 0) == static_cast<ssize_t>(bytes.size());
}

std::string MemoryFile::Read() const {
  struct stat status = {};
  if (fstat(fd_, &status) != 0) return {};
  std::string bytes(static_cast<size_t>(status.st_size), '\0');
  const ssize_t size = pread(fd_, bytes.data(), bytes.size(), 0);
  bytes.resize(size > 0 ? static_cast<size_t>(size) : 0);
  return bytes;
}

char* MemoryFile::Map(size_t size) {
  if (ftruncate(fd_, static_cast<off_t>(size)) != 0) return nullptr;
  void* const mapping = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd_, 0);
  if (mapping == MAP_FAILED) return nullptr;
  mapped_ = size;
  return mapping_ = static_cast<char*>(mapping);
}

}  // namespace core
}  // namespace cmapsim
