#include "sim/host/files/pipe.h"

#include <cerrno>

namespace cmapsim {
inline namespace host {
namespace {

constexpr size_t kPipePage = 4096;
constexpr size_t kPipePages = 16;

}  // namespace

std::pair<std::unique_ptr<PipeEnd>, std::unique_ptr<PipeEnd>> PipeEnd::MakePipe() {
  const auto pipe = std::make_shared<Pipe>();
  std::pair ends(std::make_unique<PipeEnd>(pipe), std::make_unique<PipeEnd>(pipe));
  pipe->reading = ends.first.get();
  pipe->writing = ends.second.get();
  return ends;
}

int PipeEnd::BytesToRead() {
  size_t size = 0;
  for (const Page& page : pipe_->pages) size += page.bytes.size() - page.read;
  return static_cast<int>(size);
}

short PipeEnd::Readiness() {
  const Pipe& pipe = *pipe_;
  if (reads()) {
    return static_cast<short>((pipe.pages.empty() ? 0 : POLLIN) |
                              (pipe.writing == nullptr ? POLLHUP : 0));
  }
  return static_cast<short>((pipe.pages.size() < kPipePages ? POLLOUT : 0) |
                            (pipe.reading == nullptr ? POLLERR : 0));
}

ssize_t PipeEnd::Read(char* out, size_t size, bool /*peek*/) {
  if (!reads()) return -EBADF;
  std::deque<Page>& pages = pipe_->pages;
  if (pages.empty()) return size == 0 || pipe_->writing == nullptr ? 0 : -EAGAIN;
  const bool was_full = pages.size() == kPipePages;
  size_t done = 0;
  while (done < size && !pages.empty()) {
    Page& page = pages.front();
    const size_t part = page.bytes.copy(out + done, size - done, page.read);
    done += part;
    page.read += part;
    if (page.read == page.bytes.size()) pages.pop_front();
  }
  if (was_full && pipe_->writing != nullptr) pipe_->writing->Wake(POLLOUT);
  return static_cast<ssize_t>(done);
}

ssize_t PipeEnd::Write(std::string_view bytes) {
  if (reads()) return -EBADF;
  if (bytes.empty()) return 0;
  if (pipe_->reading == nullptr) return -EPIPE;
  std::deque<Page>& pages = pipe_->pages;
  size_t done = 0;
  // Append the remainder (the size modulo a page) to the last page, if all of it fits there.
  const size_t odd = bytes.size() % kPipePage;
  if (!pages.empty() && pages.back().bytes.size() + odd <= kPipePage) {
    pages.back().bytes.append(bytes.substr(0, odd));
    done = odd;
  }
  while (done < bytes.size() && pages.size() < kPipePages) {
    pages.push_back({std::string(bytes.substr(done, kPipePage))});
    done += pages.back().bytes.size();
  }
  if (done == 0) return -EAGAIN;
  pipe_->reading->Wake(POLLIN);
  return static_cast<ssize_t>(done);
}

void PipeEnd::OnClose() {
  (reads() ? pipe_->reading : pipe_->writing) = nullptr;
  for (PipeEnd* const other : {pipe_->reading, pipe_->writing}) {
    if (other != nullptr) other->Wake(POLLIN | POLLOUT);
  }
}

}  // namespace host
}  // namespace cmapsim
