#include "sim/program/outside/shared_map.h"

#include <string>

#include "sim/program/outside/told.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline program {

bool SharedMap::TakeChange() {
  wire::MapChange change;
  if (!HasNews() || !link_->TakeChange(&change)) return false;
  if (change.strike) {
    const auto& [fault, nth] = *change.strike;
    host_.trace()
        .Begin(host_.Now(), '*')
        .Int(fault)
        .Word(FaultName(host_.plan().faults[static_cast<size_t>(fault)]))
        .Field("nth", nth)
        .Field("by", "child")
        .End();
    return true;
  }
  if (TraceWriter* const line = host_.lines().Line("child")) {
    std::string text;
    AppendTraceKey(change.key, text);
    line->Field(change.value ? "set" : "delete", text);
    text.clear();
    if (change.value) {
      AppendTraceValue(change.value->type, change.value->bytes, text);
      line->Field("value", text);
    }
    line->End();
  }
  return true;
}

void SharedMap::OnState(bool is_new) {
  if (!link_) return;
  if (is_new) link_->TellAll();
  link_->TellState(service_.stopped() ? wire::ServiceState::kStopped
                   : service_.alive() ? wire::ServiceState::kRuns
                                      : wire::ServiceState::kDead);
}

// The socket transport does not show whether events were read before.
void SharedMap::OnClose(const VirtualConnection& c) {
  if (!c.shm || c.stage != VirtualConnection::Stage::kEstablished || c.block == nullptr) return;
  const wire::Ring& events = c.rings[kEventRing];
  constexpr size_t kWord = 4;  // the ring never gets quite full
  const bool read = events.Free() + events.Written() + kWord != c.block->data_size();
  if (events.Semaphore() > 0 && !read) TellCall("events");
}

}  // namespace cmapsim::program
