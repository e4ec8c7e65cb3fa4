// What the wrappers of libcmap remember about a program's handles and trackers.
#pragma once

#include <corosync/cmap.h>

#include <cstdint>
#include <map>
#include <string_view>

namespace cmapsim {
inline namespace injection {

// Numbers the handles of one process by their first appearance, from 1.
class HandleNames {
 public:
  int64_t Of(uint64_t raw) {
    return seen_.try_emplace(raw, static_cast<int64_t>(seen_.size()) + 1).first->second;
  }

 private:
  std::map<uint64_t, int64_t> seen_;
};

// The key or prefix among the arguments of a call. Null: it has none.
const char* KeyIn(auto... /*arguments*/) { return nullptr; }
const char* KeyIn(cmap_handle_t /*handle*/, const char* key, auto... /*others*/) { return key; }

// A Tracked outlives its tracker, so it has the user data with inverted bits. Otherwise
// LeakSanitizer would miss a leak of that data.
inline void* Inverted(void* pointer) {
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  return reinterpret_cast<void*>(~reinterpret_cast<uintptr_t>(pointer));
}

// The user data of the trackers that exist, which libcmap would keep reachable.
inline auto& UserDataOfTrackers() {
  static auto* const all = new std::map<cmap_handle_t, std::map<cmap_track_handle_t, void*>>;
  return *all;
}

// Is called with the arguments of the successful call `name`.
struct ForgetEndedTrackers {
  std::string_view name;
  void operator()(auto... /*arguments*/) const {}
  void operator()(cmap_handle_t handle) const {
    if (name == "finalize") UserDataOfTrackers().erase(handle);
  }
  void operator()(cmap_handle_t handle, cmap_track_handle_t track) const {
    if (name == "track_delete") UserDataOfTrackers()[handle].erase(track);
  }
};

}  // namespace injection
}  // namespace cmapsim
