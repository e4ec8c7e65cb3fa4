#include "sim/service/server/spare_rings.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <utility>

namespace cmapsim::server {
namespace {

constexpr uint32_t kMessageOfLibcmap = 1 << 20;  // the size that it asks for, in bytes

}  // namespace

SpareRings::SpareRings(std::string directory, const std::string& service) {
  if (directory.empty() || mkdir(directory.c_str(), 0700) != 0) return;
  own_ = {std::move(directory), service, kMessageOfLibcmap, {geteuid(), getegid()}, {}};
  if (auto files = CreateRingFiles(own_)) files_ = std::move(*files);
}

const RingFiles* SpareRings::Lend(const ChannelOptions& options) {
  const bool fit = options.service == own_.service && options.max_message == own_.max_message &&
                   options.owner.uid == own_.owner.uid && options.owner.gid == own_.owner.gid;
  if (!files_ || lent_to_ || !fit ||
      std::rename(own_.directory.c_str(), options.directory.c_str()) != 0)
    return nullptr;
  lent_to_ = options.directory;
  return &*files_;
}

bool SpareRings::TakeBack(const std::string& directory) {
  if (directory.empty() || lent_to_ != directory) return false;
  lent_to_->clear();
  return std::rename(directory.c_str(), own_.directory.c_str()) == 0;
}

}  // namespace cmapsim::server
