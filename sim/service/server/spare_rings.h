// The rings of a service's first connection, made and mapped before any client comes. In a world
// that is before the snapshot, so its runs share these files and mappings.
//
//   SpareRings spare("/sys/cmapsim/rings", "cmap");
//   if (const RingFiles* const files = spare.Lend(options)) ...   // now in options.directory
//   if (!spare.TakeBack(options.directory)) ...                      // it is another directory
#pragma once

#include <optional>
#include <string>

#include "sim/service/server/channel.h"

namespace cmapsim::server {

class SpareRings {
 public:
  // Makes `directory`, on the file system of /dev/shm. If it exists or has no name, there are none.
  SpareRings(std::string directory, const std::string& service);

  // Null: they do not fit this client, or have been used. Its directory must be empty.
  [[nodiscard]] const RingFiles* Lend(const ChannelOptions& options);
  // Makes this directory disappear, if it has the rings.
  [[nodiscard]] bool TakeBack(const std::string& directory);

 private:
  ChannelOptions own_;
  std::optional<RingFiles> files_;
  std::optional<std::string> lent_to_;  // empty: they are back
};

}  // namespace cmapsim::server
