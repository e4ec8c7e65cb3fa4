#include "testing/fuzz/inputs/corosync_keys.h"

#include <algorithm>

#include "sim/core/text.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/store.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

struct KeyOfFile {
  std::string_view name;  // with 0 for each number
  ValueType type;
  std::string_view words = {};  // the parser takes no others
};

constexpr KeyOfFile kKeysOfFile[] = {
    {"logging.debug", ValueType::kString, "off on trace"},
    {"nodelist.node.0.nodeid", ValueType::kUInt32},
    {"nodelist.node.0.quorum_votes", ValueType::kUInt32},
    {"nodelist.node.0.ring1_addr", ValueType::kString},
    {"quorum.auto_tie_breaker", ValueType::kUInt8},
    {"quorum.device.model", ValueType::kString},
    {"quorum.device.sync_timeout", ValueType::kUInt32},
    {"quorum.device.timeout", ValueType::kUInt32},
    {"quorum.device.votes", ValueType::kUInt32},
    {"quorum.expected_votes", ValueType::kUInt32},
    {"quorum.last_man_standing", ValueType::kUInt8},
    {"quorum.provider", ValueType::kString, "corosync_votequorum"},
    {"quorum.two_node", ValueType::kUInt8},
    {"quorum.wait_for_all", ValueType::kUInt8},
    {"system.move_to_root_cgroup", ValueType::kString, "no yes auto"},
    {"system.qb_ipc_type", ValueType::kString, "shm socket native"},
    {"system.sched_rr", ValueType::kString, "no yes"},
    {"totem.config_version", ValueType::kUInt64},
    {"totem.crypto_cipher", ValueType::kString, "none aes256 aes192 aes128"},
    {"totem.crypto_hash", ValueType::kString, "none md5 sha1 sha256 sha384 sha512"},
    {"totem.crypto_model", ValueType::kString, "nss openssl"},
    {"totem.interface.0.knet_transport", ValueType::kString, "udp sctp"},
    {"totem.ip_version", ValueType::kString, "ipv4 ipv6 ipv4-6 ipv6-4"},
    {"totem.token", ValueType::kUInt32},
    {"totem.transport", ValueType::kString, "knet udpu udp"},
};

const KeyOfFile* RowOfKey(std::string_view key) {
  std::string name;
  for (const std::string_view part : SplitAt(key, '.'))
    name.append(name.empty() ? "" : ".").append(ParseNumber<uint32_t>(part) ? "0" : part);
  const auto* const row = std::ranges::find(kKeysOfFile, name, &KeyOfFile::name);
  return row == std::end(kKeysOfFile) ? nullptr : row;
}

}  // namespace

KeySource SourceOf(std::string_view key) {
  if (MapOfKey(key) == kStatsMap || key.starts_with("runtime.services."))
    return KeySource::kCounter;
  if (cmap::IsOfFile(key, /*has_nodes=*/true) && key != "totem.version") return KeySource::kFile;
  return cmap::FreshCorosyncKeys().IsReadOnly(key) ? KeySource::kDerived : KeySource::kClients;
}

ValueType TypeAssignedByParser(std::string_view key, ValueType known) {
  if (const KeyOfFile* const row = RowOfKey(key)) return row->type;
  return IsIntegerType(known) && !key.starts_with("nodelist.") ? known : ValueType::kString;
}

Value ValueThatParserAccepts(std::string_view key, Value value) {
  constexpr size_t kLongestText = 480;  // a line has at most 511 bytes
  if (value.type != ValueType::kString) return value;
  if (const KeyOfFile* const row = RowOfKey(key); row != nullptr && !row->words.empty()) {
    const auto words = SplitAt(row->words, ' ');
    if (std::ranges::count(words, value.bytes) > 0) return value;
    return Value::String(words[static_cast<uint8_t>(value.bytes[0]) % words.size()]);
  }
  const auto ends_value = [](uint8_t byte) { return byte < ' ' || byte == '{' || byte == '}'; };
  std::ranges::replace_if(value.bytes, ends_value, 'x');
  const std::string_view text =
      Trimmed(std::string_view(value.bytes).substr(0, kLongestText), " :");
  return Value::String(text.empty() ? "x" : text);
}

std::vector<FirstKey> CommonConfigurationKeys() {
  std::vector<FirstKey> keys = {{"config.reload_in_progress", {ValueType::kUInt8, {}}}};
  for (const KeyOfFile& row : kKeysOfFile) keys.push_back({std::string(row.name), {row.type, {}}});
  return keys;
}

}  // namespace fuzz
}  // namespace cmapsim
