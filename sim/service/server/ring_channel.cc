// Three rings in shared memory: requests, responses, events.
#include <semaphore.h>

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "sim/service/server/channel.h"
#include "sim/service/wire/inbox.h"
#include "sim/service/wire/ring.h"

namespace cmapsim::server {
namespace {

// One ring and the files that hold it. The semaphore is the C library's, in the ring's header.
class SharedRing {
 public:
  SharedRing(const std::string& name, std::shared_ptr<SharedFile> header,
             std::shared_ptr<SharedFile> data, size_t size)
      : header_(std::move(header)),
        data_(std::move(data)),
        size_(size),
        ring_(header_->data(), data_->data(), size) {
    ring_.Format(name + "-header", name + "-data");
    sem_init(semaphore(), 1, 0);
  }

  [[nodiscard]] wire::Ring& ring() { return ring_; }
  [[nodiscard]] sem_t* semaphore() const {
    return reinterpret_cast<sem_t*>(header_->data() + wire::kRingSemaphoreOffset);
  }
  [[nodiscard]] bool cut_short() const { return header_->cut_short() || data_->cut_short(); }

  // A chunk has 12 bytes of its own.
  [[nodiscard]] size_t largest_message() const { return size_ - 12; }

  [[nodiscard]] bool Send(Parts parts, const std::function<bool()>& corrupts) {
    const size_t before = ring_.Written();
    if (!ring_.Write(parts)) return false;
    if (corrupts()) ring_.CorruptMark(before);
    sem_post(semaphore());
    return true;
  }

 private:
  std::shared_ptr<SharedFile> header_;
  std::shared_ptr<SharedFile> data_;
  size_t size_;
  wire::Ring ring_;
};

class RingChannel final : public Channel {
 public:
  RingChannel(SharedRing requests, SharedRing responses, SharedRing events,
              const ChannelOptions& options)
      : requests_(std::move(requests)),
        responses_(std::move(responses)),
        events_(std::move(events)),
        corrupts_(options.corrupts_chunk),
        is_of_cmap_(options.is_of_cmap) {}

  ~RingChannel() override {
    for (SharedRing* const ring : {&requests_, &responses_, &events_}) ring->ring().DropReference();
  }

  Received Receive(std::string& message) override {
    if (sem_trywait(requests_.semaphore()) != 0) return Received::kNothing;
    const auto chunk = requests_.ring().Peek();
    if (!chunk) return Received::kNonsense;
    if (chunk->empty()) return Received::kNothing;  // as in libqb, it blocks all later chunks
    message.assign(is_of_cmap_ ? wire::ReadChunk(requests_.ring(), *chunk) : *chunk);
    requests_.ring().Reclaim();
    return Received::kMessage;
  }

  void Reply(std::string_view bytes) override {
    static_cast<void>(responses_.Send({bytes}, corrupts_));
  }

  bool SendEvent(Parts parts) override { return events_.Send(parts, corrupts_); }

  [[nodiscard]] bool wakes_by_stream() const override { return true; }
  [[nodiscard]] bool broken() const override {
    return requests_.cut_short() || responses_.cut_short() || events_.cut_short();
  }
  [[nodiscard]] size_t largest_message() const override { return responses_.largest_message(); }
  void SetFlowControl(int32_t flow) override { requests_.ring().SetFlowControl(flow); }

 private:
  SharedRing requests_;
  SharedRing responses_;
  SharedRing events_;
  std::function<bool()> corrupts_;
  bool is_of_cmap_;
};

std::array<std::string, 3> NamesOfRings(const ChannelOptions& options) {
  const std::string base = options.directory + "/qb-";
  return {base + "request-" + options.service, base + "response-" + options.service,
          base + "event-" + options.service};
}

}  // namespace

tl::expected<RingFiles, int> CreateRingFiles(const ChannelOptions& options) {
  RingFiles files;
  size_t count = 0;
  for (const std::string& name : NamesOfRings(options)) {
    auto header = SharedFile::Create(name + "-header", wire::kRingHeaderSize, 1, options.owner);
    if (!header) return tl::unexpected(header.error());
    auto data = SharedFile::Create(name + "-data", wire::RingDataSize(options.max_message), 2,
                                   options.owner);
    if (!data) return tl::unexpected(data.error());
    files[count++] = std::move(*header);
    files[count++] = std::move(*data);
  }
  return files;
}

std::unique_ptr<Channel> OpenRingChannel(const ChannelOptions& options, const RingFiles& files,
                                         ChannelNames& names) {
  const std::array<std::string, 3> all = NamesOfRings(options);
  names = {all[0], all[1], all[2]};
  const auto ring = [&](size_t i) {
    return SharedRing(all[i], files[2 * i], files[2 * i + 1],
                      wire::RingDataSize(options.max_message));
  };
  return std::make_unique<RingChannel>(ring(0), ring(1), ring(2), options);
}

}  // namespace cmapsim::server
