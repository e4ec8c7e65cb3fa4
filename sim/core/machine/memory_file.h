// A file in memory that this process shares with one that it starts.
//
//   MemoryFile plan("cmapsim-plan");
//   if (!plan.Fill(bytes)) ...               // errno says why
//   char* const trace = file.Map(kTraceFileSize);
#pragma once

#include <cstddef>
#include <string>

namespace cmapsim {
inline namespace core {

class MemoryFile {
 public:
  explicit MemoryFile(const char* name);
  ~MemoryFile();
  MemoryFile(const MemoryFile&) = delete;
  MemoryFile& operator=(const MemoryFile&) = delete;

  [[nodiscard]] int fd() const { return fd_; }
  // Replaces the contents, and goes back to the beginning.
  [[nodiscard]] bool Fill(const std::string& bytes) const;
  [[nodiscard]] std::string Read() const;
  // Resizes the file and maps it until this object is destroyed. Null: it failed; errno says why.
  [[nodiscard]] char* Map(size_t size);

 private:
  int fd_;
  char* mapping_ = nullptr;
  size_t mapped_ = 0;
};

}  // namespace core
}  // namespace cmapsim
