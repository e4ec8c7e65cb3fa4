#include "sim/runtime/calls/cmap_callbacks.h"

#include <cstdint>

#include "sim/runtime/calls/cmap_fields.h"

namespace cmapsim {
inline namespace runtime {
namespace {

void NotifyClient(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char* key,
                  cmap_notify_value new_value, cmap_notify_value old_value, void* given) {
  const ClientCallback& callback = *static_cast<const ClientCallback*>(given);
  const auto notify = reinterpret_cast<cmap_notify_fn_t>(callback.function());
  TheCallWrapper().RunCallback(
      callback, key,
      [&](CallLine& line) {
        line.Handle(HandleKind::kConnection, handle).Handle(HandleKind::kTracker, track);
        AddNotification(line, event, key, new_value, old_value);
      },
      [&] { notify(handle, track, event, key, new_value, old_value, callback.user_data()); });
}

}  // namespace

void WrapNotify(const LibraryCall& call, cmap_notify_fn_t& notify, void*& user_data) {
  if (notify == nullptr) return;
  user_data = &TheCallWrapper().AddCallback(call, "notify_fn of cmap_track_add",
                                            reinterpret_cast<void*>(notify));
  notify = &NotifyClient;
}

}  // namespace runtime
}  // namespace cmapsim
