#include "conformance/differential/scratch_service.h"

#include <cstdlib>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace differential {
namespace {

// An invalid handle if the slot has none.
uint64_t HandleInSlot(const ScratchService::Handles& handles, int32_t slot) {
  const auto found = handles.find(slot);
  return found == handles.end() ? 0x7ffffffe00000000 : found->second;
}

}  // namespace

ScratchService::ScratchService(Transport transport)
    : transport_(transport), service_(cmap::FreshCorosyncKeys()) {
  Restart();
}

void ScratchService::Restart() {
  service_.Reset(cmap::FreshCorosyncKeys());
  for (int i = 0; i < kConnections; ++i) service_.Connect(i, transport_);
  iterators_.clear();
  trackers_.clear();
}

cmap::CsError ScratchService::CarryOut(const Step& step) {
  const cmap::ConnectionId by = step.connection;
  const std::string key = step.key.value_or("");
  const uint64_t iterator = step.raw_iterator.value_or(HandleInSlot(iterators_, step.iterator));
  const uint64_t tracker = step.raw_track.value_or(HandleInSlot(trackers_, step.tracker));
  cmap::ValueView value;
  std::string_view name;
  uint64_t handle = 0;
  switch (step.op) {
    case Op::kSet:
      return service_.Set(by, key, step.value->type, step.value->bytes);
    case Op::kDelete:
      return service_.Delete(by, key);
    case Op::kInc:
    case Op::kDec:
      return service_.AdjustInt(by, key, step.op == Op::kInc ? 1 : -1);
    case Op::kGet:
      return service_.Get(by, key, step.buffer_size.value_or(0), value);
    case Op::kIterInit:
      return service_.IterInit(by, key, iterators_[step.iterator]);
    case Op::kIterNext:
      return service_.IterNext(by, iterator, name, value);
    case Op::kIterFinalize:
      return service_.IterFinalize(by, iterator);
    case Op::kTrackAdd: {
      const cmap::CsError error = service_.TrackAdd(by, key, step.track, 0, handle);
      if (error == cmap::CsError::kOk) trackers_[step.tracker] = handle;
      return error;
    }
    case Op::kTrackDelete:
      return service_.TrackDelete(by, tracker, handle);
    case Op::kFinalize:
      service_.Disconnect(by);
      service_.Connect(by, transport_);
      return cmap::CsError::kOk;
    default:
      std::abort();  // sequence.h generates no such step
  }
}

}  // namespace differential
}  // namespace cmapsim
