#include "sim/service/wire/message_faults.h"

#include <algorithm>
#include <array>
#include <optional>

#include "sim/core/random.h"
#include "sim/service/wire/messages.h"
#include "sim/service/wire/setup.h"

namespace cmapsim::wire {
namespace {

constexpr size_t kIdOffset = 0;
constexpr size_t kSizeOffset = 8;

// In the order in which they are applied.
enum Stage : uint8_t {
  kId,
  kSize,
  kLength,
  kTruncate,
  kOversize,
  kGarbage,
  kDrop,
  kDuplicate,
  kStages
};

using MessageKinds = std::array<FaultKind, kStages>;
constexpr MessageKinds kReplyKinds = {
    FaultKind::kServiceReplyId,       FaultKind::kServiceReplySize,
    FaultKind::kServiceReplyLength,   FaultKind::kServiceReplyTruncate,
    FaultKind::kServiceReplyOversize, FaultKind::kServiceReplyGarbage,
    FaultKind::kServiceReplyDrop,     FaultKind::kServiceReplyDuplicate};
constexpr MessageKinds kEventKinds = {
    FaultKind::kServiceEventId,       FaultKind::kServiceEventSize,
    FaultKind::kServiceEventLength,   FaultKind::kServiceEventTruncate,
    FaultKind::kServiceEventOversize, FaultKind::kServiceEventGarbage,
    FaultKind::kServiceEventDrop,     FaultKind::kServiceEventDuplicate};

void FillWithGarbage(uint64_t seed, FaultKind kind, int64_t occurrence, std::string& bytes) {
  Random random(
      seed ^
      Random((static_cast<uint64_t>(kind) << 48) ^ static_cast<uint64_t>(occurrence)).Next());
  for (char& byte : bytes) byte = static_cast<char>(random.Next());
}

// What the client gets. A dropped message has no bytes.
struct Sent {
  std::string bytes;
  int copies = 1;

  bool operator==(const Sent&) const = default;
};

class BrokenMessage {
 public:
  BrokenMessage(const InjectFn& inject, uint64_t seed, const MessageKinds& kinds,
                int64_t occurrence, std::optional<size_t> length_offset)
      : inject_(inject),
        seed_(seed),
        kinds_(kinds),
        occurrence_(occurrence),
        length_offset_(length_offset) {}

  int Break(std::string& bytes) {
    if (length_offset_ && *length_offset_ + sizeof(uint64_t) > bytes.size()) length_offset_.reset();
    sent_.bytes.swap(bytes);
    InjectRemainingStages();
    sent_.bytes.swap(bytes);
    return sent_.copies;
  }

 private:
  void InjectRemainingStages() {
    while (next_ < kStages && sent_.copies > 0) {
      const int stage = next_++;
      if (stage == kLength && !length_offset_) continue;
      injected_[stage] = inject_(kinds_[stage], occurrence_, [this, stage](const Fault& fault) {
        return ChangesWhatIsSent(stage, fault);
      });
    }
  }

  // Whether the client gets something else because of this fault. That depends on the later stages,
  // so they are decided first.
  bool ChangesWhatIsSent(int stage, const Fault& fault) {
    // Another fault of this kind has already caused the later stages to be decided.
    if (next_ != stage + 1) return false;
    Sent without = sent_;
    Apply(stage, fault, sent_);
    if (sent_ == without) return false;
    InjectRemainingStages();
    for (int later = stage + 1; later < kStages; ++later) {
      if (injected_[later] != nullptr) Apply(later, *injected_[later], without);
    }
    return sent_ != without;
  }

  void Apply(int stage, const Fault& fault, Sent& sent) const {
    std::string& bytes = sent.bytes;
    const auto size = static_cast<size_t>(fault.size);
    switch (stage) {
      case kId:
        return Store(bytes.data(), kIdOffset, static_cast<int32_t>(fault.size));
      case kSize:
        return Store(bytes.data(), kSizeOffset, static_cast<int32_t>(fault.size));
      case kLength:
        return Store(bytes.data(), length_offset_.value_or(0), static_cast<uint64_t>(fault.size));
      case kTruncate:
        return bytes.resize(std::min(size, bytes.size()));
      case kOversize:
        return bytes.resize(std::max(size, bytes.size()), '\0');
      case kGarbage:
        return FillWithGarbage(seed_, fault.kind, occurrence_, bytes);
      case kDrop:
        sent = {.bytes = {}, .copies = 0};
        return;
      default:
        sent.copies = 2;
    }
  }

  const InjectFn& inject_;
  const uint64_t seed_;
  const MessageKinds& kinds_;
  const int64_t occurrence_;
  std::optional<size_t> length_offset_;
  Sent sent_;
  int next_ = 0;  // the first stage that was not looked up
  std::array<const Fault*, kStages> injected_{};
};

}  // namespace

int BreakReply(const InjectFn& inject, uint64_t seed, int64_t request, std::string& bytes) {
  return BrokenMessage(inject, seed, kReplyKinds, request, ReplyLengthOffset(bytes)).Break(bytes);
}

int BreakEvent(const InjectFn& inject, uint64_t seed, int64_t event, std::string& bytes) {
  return BrokenMessage(inject, seed, kEventKinds, event, kNotificationLengthOffset).Break(bytes);
}

}  // namespace cmapsim::wire
