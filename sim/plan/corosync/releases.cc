#include "sim/plan/corosync/releases.h"

#include <cstddef>
#include <iterator>

namespace cmapsim {
inline namespace plan {
namespace {

constexpr ReleaseRow::Key kPortOfLink[] = {
    {"runtime.config.totem.interface.0.mcastport", "uint16:5405"}};

// A comment names the commit of corosync that brought the change.
constexpr ReleaseRow kReleases[] = {
    {.version = "3.1.7", .fixed_key = "totem.rrp_mode"},
    {.version = "3.1.8", .fixed_key = "totem.rrp_mode"},
    {.version = "3.1.9",
     .fixed_key = "totem.rrp_mode",
     .reload_deletes_error = true,     // ce03c683
     .counts_each_sent_token = true},  // 14a5e6f3
    {.version = "3.1.10",
     .new_keys = kPortOfLink,       // 5e5aa4ac
     .fixed_key = "totem.ip_dscp",  // 919d67de, 5678836c
     .reload_deletes_error = true,
     .counts_each_sent_token = true},
    {.version = "3.1.10.24",
     .new_keys = kPortOfLink,
     .fixed_key = "totem.ip_dscp",
     .reload_deletes_error = true,
     .counts_each_sent_token = true,
     .pings_follow_at_once = true},  // 29206cdf
    {.version = "3.2.0",
     .new_keys = kPortOfLink,
     .fixed_key = "totem.ip_dscp",
     .reload_deletes_error = true,
     .counts_each_sent_token = true,
     .pings_follow_at_once = true},
};

}  // namespace

std::span<const ReleaseRow> ReleaseTable() { return kReleases; }

const ReleaseRow& RowOf(CorosyncRelease release) { return kReleases[static_cast<size_t>(release)]; }

std::optional<CorosyncRelease> FindRelease(std::string_view version) {
  if (version.starts_with('v')) version.remove_prefix(1);
  version = version.substr(0, version.find_first_of("-+"));
  for (size_t i = 0; i < std::size(kReleases); ++i) {
    if (kReleases[i].version == version) return static_cast<CorosyncRelease>(i);
  }
  return std::nullopt;
}

}  // namespace plan
}  // namespace cmapsim
