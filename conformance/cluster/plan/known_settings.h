// The settings that corosync 3.1 and corosync-qdevice read, by keys such as "totem.token".
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace cluster {

[[nodiscard]] bool IsKnownSetting(std::string_view key);
// Whether the key is in a section that only corosync 1 reads, such as `service`.
[[nodiscard]] bool IsInObsoleteSection(std::string_view key);
// The known key that is most likely meant: the same name in its section, or a similar name. Empty:
// there is none.
[[nodiscard]] std::string SettingMeantBy(std::string_view key);
// How corosync.conf says true or false for this key. Empty: the key is not a boolean.
[[nodiscard]] std::string_view TruthOfSetting(std::string_view key, bool truth);

}  // namespace cluster
}  // namespace cmapsim
