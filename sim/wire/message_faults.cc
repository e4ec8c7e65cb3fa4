#include "sim/wire/message_faults.h"

#include <optional>

#include "sim/core/random.h"
#include "sim/wire/messages.h"
#include "sim/wire/setup.h"

namespace cmapsim::wire {
namespace {

constexpr size_t kIdOffset = 0;
constexpr size_t kSizeOffset = 8;

struct MessageKinds {
  FaultKind id, size, length, truncate, oversize, garbage, drop, duplicate;
};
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

// Puts the fault's number into a field of the message, unless that has it already.
template <typename Field>
void Falsify(const InjectFn& inject, FaultKind kind, int64_t occurrence, char* field) {
  const auto differs = [field](const Fault& f) {
    return Load<Field>(field, 0) != static_cast<Field>(f.size);
  };
  if (const Fault* f = inject(kind, occurrence, differs))
    Store(field, 0, static_cast<Field>(f->size));
}

int Break(const InjectFn& inject, uint64_t seed, const MessageKinds& kinds, int64_t occurrence,
          std::optional<size_t> length_offset, std::string& bytes) {
  Falsify<int32_t>(inject, kinds.id, occurrence, bytes.data() + kIdOffset);
  Falsify<int32_t>(inject, kinds.size, occurrence, bytes.data() + kSizeOffset);
  if (length_offset && *length_offset + sizeof(uint64_t) <= bytes.size()) {
    Falsify<uint64_t>(inject, kinds.length, occurrence, bytes.data() + *length_offset);
  }
  const auto shortens = [&](const Fault& f) { return f.size < std::ssize(bytes); };
  const auto lengthens = [&](const Fault& f) { return f.size > std::ssize(bytes); };
  if (const Fault* f = inject(kinds.truncate, occurrence, shortens)) {
    bytes.resize(static_cast<size_t>(f->size));
  }
  if (const Fault* f = inject(kinds.oversize, occurrence, lengthens)) {
    bytes.resize(static_cast<size_t>(f->size), '\0');
  }
  if (inject(kinds.garbage, occurrence, [&](const Fault&) { return !bytes.empty(); }) != nullptr) {
    FillWithGarbage(seed, kinds.garbage, occurrence, bytes);
  }
  if (inject(kinds.drop, occurrence, {}) != nullptr) return 0;
  return inject(kinds.duplicate, occurrence, {}) != nullptr ? 2 : 1;
}

}  // namespace

int BreakReply(const InjectFn& inject, uint64_t seed, int64_t request, std::string& bytes) {
  return Break(inject, seed, kReplyKinds, request, ReplyLengthOffset(bytes), bytes);
}

int BreakEvent(const InjectFn& inject, uint64_t seed, int64_t event, std::string& bytes) {
  return Break(inject, seed, kEventKinds, event, kNotificationLengthOffset, bytes);
}

}  // namespace cmapsim::wire
