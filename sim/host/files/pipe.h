// pipe(7) on the virtual host.
//
//   auto [reading, writing] = PipeEnd::MakePipe();
//   writing->Write("x");
//
// As in Linux, a pipe has 16 pages, and is full when none of them is free, however few bytes each
// one holds.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <utility>

#include "sim/host/files/virtual_file.h"

namespace cmapsim {
inline namespace host {

class PipeEnd final : public VirtualFile {
  struct Page {
    std::string bytes;
    size_t read = 0;
  };
  struct Pipe {
    std::deque<Page> pages;
    PipeEnd* reading = nullptr;  // null once it is closed
    PipeEnd* writing = nullptr;
  };

 public:
  static constexpr Kind kKind = Kind::kPipe;
  [[nodiscard]] static std::pair<std::unique_ptr<PipeEnd>, std::unique_ptr<PipeEnd>> MakePipe();
  explicit PipeEnd(std::shared_ptr<Pipe> pipe) : VirtualFile(kKind), pipe_(std::move(pipe)) {}

  [[nodiscard]] bool reads() const { return pipe_->reading == this; }

  int BytesToRead() override;
  short Readiness() override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  // Takes as many bytes as fit. A write of at most one page is atomic.
  ssize_t Write(std::string_view bytes) override;
  bool CanWrite() override { return Readiness() != 0; }
  void OnClose() override;

 private:
  const std::shared_ptr<Pipe> pipe_;
};

}  // namespace host
}  // namespace cmapsim
