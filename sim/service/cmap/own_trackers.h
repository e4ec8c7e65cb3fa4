// The daemon's internal trackers, by which it reacts to some changes by changing other keys
// (observed, 3.1.7).
//
//   Reaction reaction = OwnTrackers::ReactionTo(change.key);
//   for (const Tracker& tracker : of_clients) {
//     if (OwnTrackers::ComeBefore(tracker, reaction)) own.React(reaction, change);
//     ...
//   }
//   own.React(reaction, change);      // does nothing the second time
//   own.TakeMessages();               // when the change is finished
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/service/cmap/store.h"
#include "sim/service/cmap/tracker.h"

namespace cmapsim::cmap {

class Service;

class OwnTrackers {
 public:
  enum class Reaction : uint8_t { kNone, kSettings, kVersion };

  explicit OwnTrackers(Service& service) : service_(service) {}
  void Clear() { versions_.clear(); }

  [[nodiscard]] static Reaction ReactionTo(std::string_view key);
  // The daemon's trackers are the oldest ones: of `totem.` with all keys below it, and of
  // `totem.config_version` alone.
  [[nodiscard]] static bool ComeBefore(const Tracker& tracker, Reaction reaction);
  // Leaves `reaction` as kNone.
  void React(Reaction& reaction, const Change& change);
  // The daemon tells all nodes its new version, itself included. The message comes when the present
  // work, such as a reload, is done.
  void TakeMessages();

 private:
  [[nodiscard]] bool IsReloading() const;

  Service& service_;
  std::vector<std::string> versions_;  // on their way
};

}  // namespace cmapsim::cmap
