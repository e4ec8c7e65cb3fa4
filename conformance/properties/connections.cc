// Tests many connections: each has its own state, and a finalized or broken one does not affect the
// others.

#include <set>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Sets a context for each handle, with any pointer, while other connections come and go.
void SetAndGetContexts(Script& s) {
  s.Connect(0);
  s.Connect(1);
  s.Repeat(1, 14, [&] {
    const uint64_t any = s.Any64();
    const auto context =
        s.Pick<uint64_t>({7, 0, UINT64_MAX, uint64_t{1} << 63, uint64_t{1} << 32, any, any, any});
    const int32_t slot = s.Between(0, 1);
    const uint32_t use = s.Below(s.live() ? 7 : 8);
    if (use < 6) {
      s.Add(use < 3 ? ContextSet(context, slot) : ContextGet(slot));
    } else if (use == 6) {
      s.Add(Initialize(2));
      s.Add(ContextSet(context, 2));
      s.Add(Finalize(2));
    } else {
      s.Kill();
      s.Start();
    }
  });
  s.Add(ContextGet(0));
  s.Add(ContextGet(1));
  // Set NULL, which is a context like any other.
  s.Add(ContextSet(1));
  s.Add(ContextSet(0));
  s.Add(ContextGet());
}

// Opens and finalizes connections in any order. Each has its own trackers and iterators.
void OpenAndFinalizeInAnyOrder(Script& s) {
  std::set<int32_t> open;
  s.Repeat(1, 40, [&] {
    const int32_t slot = s.Between(0, 5);
    const uint32_t use = s.Below(10);
    const std::string& key = s.AnyKey(4);
    const int32_t tracker = s.Between(0, 1);
    if (open.insert(slot).second) {
      s.Add(Initialize(slot));
    } else if (use < 2) {
      s.Add(Set(key, Small(s.NextNumber()), slot));
    } else if (use < 4) {
      s.TrackAll(slot);
    } else if (use < 8) {
      s.Add(s.Pick({Get(key, 64, slot), IterInit(slot, "test.", slot), IterNext(slot, slot),
                    Dispatch(kDispatchAll, slot)}));
    } else if (use == 8 && s.trackers() > 0) {
      s.Add(TrackDelete(tracker, slot));
    } else {
      s.Add(Finalize(slot));
      open.erase(slot);
    }
  });
  for (const int32_t slot : open) {
    s.Add(Dispatch(kDispatchAll, slot));
    s.Add(Finalize(slot));
  }
}

void UseConnection(Script& s, int32_t slot) {
  const std::string& key = s.AnyKey(4);
  const uint32_t use = s.Below(5);
  if (use < 2) s.Add(Set(key, s.AnyValue(1), slot));
  if (use == 2) s.TrackAll(slot);
  if (use == 3) s.Add(Get(key, 64, slot));
  if (use == 4) s.Add(ContextSet(s.Any32(), slot));
}

// Restarts the service in the middle. Older connections are broken, and new ones work.
void RestartServiceBetweenCalls(Script& s) {
  for (int32_t i = 0; i < 3; ++i) s.Connect(i);
  s.Repeat(1, 6, [&] { UseConnection(s, s.Between(0, 2)); });
  s.Kill();
  s.Start();
  for (int32_t i = 3; i < 5; ++i) s.Connect(i);
  s.Repeat(1, 8, [&] { UseConnection(s, s.Between(0, 4)); });
  for (int32_t i = 0; i < 5; ++i) s.Add(ContextGet(i));
}

// Opens many connections at once.
void OpenManyConnections(Script& s) {
  const int32_t count = s.Between(2, s.live() ? 9 : 41);
  for (int32_t i = 0; i < count; ++i) s.Connect(i);
  for (int32_t i = 0; i < count; ++i) s.Add(ContextSet(static_cast<uint64_t>(i) + 1, i));
  s.TrackAll(0);
  s.TrackAll(count - 1);
  s.Add(Set("test.a", s.AnyValue(1), count / 2));
  for (int32_t i = 0; i < count; ++i) s.Add(ContextGet(i));
}

}  // namespace

void AddConnectionProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "connections");
  add("context", "cmap_context_get returns the context that was last set on the same handle",
      {id::cmap_context_set_returns, id::cmap_context_set_untouched, id::cmap_context_get_returns,
       id::cmap_context_get_returns_context, id::undocumented_context_unset},
      &SetAndGetContexts);
  add("come-and-go", "connections are opened and finalized in any order",
      {id::cmap_initialize_several, id::cmap_finalize_returns, id::cmap_track_delete_bad_handle},
      &OpenAndFinalizeInAnyOrder);
  add("restart", "the service is restarted between calls",
      {id::cmap_initialize_returns, id::cmap_set_errors_CS_ERR_LIBRARY,
       id::cmap_context_get_returns_context},
      &RestartServiceBetweenCalls);
  add("many", "many connections are open at the same time",
      {id::cmap_initialize_several, id::cmap_initialize_handle_identifies,
       id::cmap_context_get_returns_context},
      &OpenManyConnections);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
