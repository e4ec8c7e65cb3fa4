#include "testing/fuzz/search/callbacks.h"

#include <cstdio>
#include <map>
#include <string>

#include "sim/core/fnv.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/search/evidence.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/stacks/frames.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The entries of the evidence, by the addresses of this process. An entry is null if none was free.
std::map<const void*, RegisteredCallback*>& g_callbacks =
    *new std::map<const void*, RegisteredCallback*>;

// Other processes load a shared library at other addresses, so the entry has a file and an offset.
RegisteredCallback* FindOrAddCallback(std::string_view role, const void* function) {
  const std::string place = OffsetAndFileOf(function);
  const uint64_t hash = Fnv(place) | 1;
  for (RegisteredCallback& entry : TheEvidence().callbacks) {
    uint64_t its = 0;
    if (entry.hash.compare_exchange_strong(its, hash)) {
      entry.role.Set(role);
      entry.place.Set(place);
      return &entry;
    }
    if (its == hash) return &entry;
  }
  return nullptr;
}

}  // namespace

void RecordCallbackRegistered(std::string_view role, const void* function) {
  if (function == nullptr || RunningInput::purpose() != RunPurpose::kInput ||
      TheEngine().is_under_afl)
    return;
  const HarnessScope harness;
  if (!g_callbacks.contains(function)) g_callbacks[function] = FindOrAddCallback(role, function);
}

void RecordCallbackReached(const void* function) {
  if (RunningInput::purpose() != RunPurpose::kInput) return;
  const auto at = g_callbacks.find(function);
  if (at != g_callbacks.end() && at->second != nullptr) at->second->is_reached = true;
}

void PrintUnreachedCallbacks(CallbackNames names) {
  for (const RegisteredCallback& entry : TheEvidence().callbacks) {
    if (entry.hash == 0 || entry.is_reached) continue;
    const std::string source =
        names == CallbackNames::kSource ? DescribeFrameOfUser(entry.place.view()) : "";
    std::fprintf(stderr, "cmapsim: note: no input reached the callback %s: %s\n",
                 entry.role.view().data(),
                 source.empty() ? entry.place.view().data() : source.c_str());
  }
}

}  // namespace fuzz
}  // namespace cmapsim
