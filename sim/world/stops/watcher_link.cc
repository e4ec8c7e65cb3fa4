#include "sim/world/stops/watcher_link.h"

#include <poll.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/world/kernel/shared/memory.h"
#include "sim/world/sandbox/messages.h"
#include "sim/world/world_host.h"

namespace cmapsim {
inline namespace world {

// A stop is a message with the paths of the kernel and of the preloaded library, and the
// world's memory. The answer is its holder.

void WatcherLink::Ask(const StopRequest& request) const {
  SendMessage(socket_, &request, sizeof request);
}

bool WatcherLink::Attend(const std::function<void(WorldStop&)>& on_stop, int timeout_ms) const {
  pollfd link = {socket_, POLLIN, 0};
  sandbox::Message message;
  if (poll(&link, 1, timeout_ms) <= 0 || !ReceiveMessage(socket_, message) ||
      message.descriptors.empty())
    return false;
  const int fd = message.descriptors[0];
  int holder = -1;
  void* const memory = mmap(nullptr, kWorldSize, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (memory != MAP_FAILED) {
    const size_t end = message.bytes.find('\0');
    const WorldFiles files = {.kernel = message.bytes.substr(0, end),
                              .preload = message.bytes.substr(end + 1)};
    WorldStop stop(*static_cast<WorldMemory*>(memory), fd, files);
    on_stop(stop);
    holder = stop.holder_;
    munmap(memory, kWorldSize);
  }
  close(fd);
  return SendMessage(socket_, &holder, sizeof holder);
}

StopRequest WatcherLink::Request() {
  if (sandbox::Message message; !request_ && ReceiveMessage(socket_, message))
    request_ = message.As<StopRequest>();
  return request_.value_or(StopRequest());
}

void WatcherLink::OnStop(WorldStop& stop) {
  const std::string& kernel = stop.files_.kernel;
  sandbox::Message answer;
  if (SendMessage(socket_, kernel.c_str(), kernel.size() + 1, stop.files_.preload,
                  {stop.memory_fd_}) &&
      ReceiveMessage(socket_, answer)) {
    stop.holder_ = answer.As<int>();
  }
}

}  // namespace world
}  // namespace cmapsim
