#include "conformance/cluster/generate/configuration_table.h"

#include <algorithm>
#include <array>
#include <compare>
#include <optional>
#include <set>
#include <utility>

#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {

namespace {

// udpu has one link and no encryption, and refuses or ignores knet's settings.
int ConflictsWithUdpu(const ConfigurationRow& row) {
  int conflicts = 0;
  for (size_t i = 0; i < row.choices.size(); ++i) {
    const std::string_view key = VariedSettings()[i].key;
    const std::string_view value = VariedSettings()[i].values[row.choices[i]];
    const bool needs_knet = key.find("knet_") != key.npos || key.starts_with("totem.crypto_");
    if ((key == "links" && value != "0") || (key == "totem.secauth" && value == "on") ||
        (needs_knet && !value.empty() && value != "none"))
      ++conflicts;
  }
  return conflicts;
}

struct ChosenValue {
  size_t setting = 0;
  size_t choice = 0;

  auto operator<=>(const ChosenValue&) const = default;
};
using ValuePair = std::array<ChosenValue, 2>;  // in the order of the settings

std::set<ValuePair> AllPairs() {
  std::vector<ChosenValue> values;
  for (size_t i = 0; i < VariedSettings().size(); ++i) {
    for (size_t choice = 0; choice < VariedSettings()[i].values.size(); ++choice)
      values.push_back({i, choice});
  }
  std::set<ValuePair> pairs;
  for (const ChosenValue& one : values) {
    for (const ChosenValue& other : values) {
      if (one.setting < other.setting) pairs.insert({one, other});
    }
  }
  return pairs;
}

ValuePair PairIn(const ConfigurationRow& row, size_t one, size_t other) {
  if (one > other) std::swap(one, other);
  return {{{one, row.choices[one]}, {other, row.choices[other]}}};
}

// Gives the setting the value with the fewest conflicts, and then with the most wanted pairs.
void ChooseBestValue(ConfigurationRow& row, size_t setting, const std::set<ValuePair>& wanted,
                     const GeneratorOptions& options, Random& random) {
  const size_t count = VariedSettings()[setting].values.size();
  const size_t first = random.Below(count);
  std::optional<std::pair<int, int>> least;
  size_t best = 0;
  for (size_t i = 0; i < count; ++i) {
    row.choices[setting] = (first + i) % count;
    std::pair cost(row.Conflicts(options), 0);
    for (size_t other = 0; other < row.choices.size() && !wanted.empty(); ++other)
      cost.second -= wanted.contains(PairIn(row, setting, other)) ? 1 : 0;
    if (least && *least <= cost) continue;
    least = cost;
    best = row.choices[setting];
  }
  row.choices[setting] = best;
}

// Searches an accepted row that has the given values, and else this transport. The transport stays,
// because a change to udpu pays only after many others. Nothing: there seems to be no such row.
std::optional<ConfigurationRow> RowWith(const ValuePair& given, size_t transport,
                                        const std::set<ValuePair>& wanted,
                                        const GeneratorOptions& options, Random& random) {
  constexpr int kPasses = 3;
  const std::set<ValuePair> none;
  ConfigurationRow row;
  for (const VariedSetting& setting : VariedSettings())
    row.choices.push_back(random.Below(setting.values.size()));
  row.choices[0] = transport % VariedSettings()[0].values.size();
  for (const auto& [setting, choice] : given) row.choices[setting] = choice;
  for (int pass = 0; pass < kPasses; ++pass) {
    for (size_t setting = 1; setting < row.choices.size(); ++setting) {
      // Later passes choose among equal values at random, and so get out of a dead end.
      if (setting != given[0].setting && setting != given[1].setting)
        ChooseBestValue(row, setting, pass == 0 ? wanted : none, options, random);
    }
    if (row.Conflicts(options) == 0) return row;
  }
  return std::nullopt;
}

}  // namespace

const std::vector<VariedSetting>& VariedSettings() {
  static const std::vector<VariedSetting> settings = {
      {"totem.transport", {"", "knet", "udpu"}},
      {"nodes", {"2", "3"}},
      {"links", {"0", "0 1", "0 2", "1 3 4"}},
      {"ids", {"1 2 3", "7 300 65000", "30 2 11", ""}},
      {"names", {"given", ""}},
      {"addresses", {"IPv4", "IPv6", "names"}},
      {"totem.ip_version", {"", "ipv4", "ipv6", "ipv4-6"}},
      {"totem.secauth", {"", "on", "off"}},
      {"totem.crypto_cipher", {"", "none", "aes128", "aes256"}},
      {"totem.crypto_hash", {"", "none", "sha1", "sha512"}},
      {"totem.keyfile", {"", "/etc/corosync/key"}},
      {"totem.key", {"", "given"}},
      {"totem.link_mode", {"", "passive", "active", "rr"}},
      {"link.knet_link_priority", {"", "5"}},
      {"link.knet_ping_interval", {"", "100"}},
      {"link.knet_pong_count", {"", "1", "4"}},
      {"link.mcastport", {"", "5500"}},
      {"totem.knet_compression_model", {"", "zlib"}},
      {"totem.knet_mtu", {"", "1300"}},
      {"totem.block_unlisted_ips", {"", "no"}},
      // Always set `token`, because its default would make a run three times as long.
      {"totem.token", {"1000", "1200"}},
      {"totem.token_coefficient", {"", "0", "100"}},
      {"totem.consensus", {"", "2400"}},
      {"quorum.two_node", {"", "0", "1"}},
      {"quorum.wait_for_all", {"", "0", "1"}},
      {"quorum.auto_tie_breaker", {"", "1"}},
      {"quorum.auto_tie_breaker_node", {"", "highest", "list"}},
      {"quorum.last_man_standing", {"", "1"}},
      {"quorum.expected_votes", {"", "all", "one more"}},
      {"nodelist.node.0.quorum_votes", {"", "2"}}};
  return settings;
}

std::string_view ConfigurationRow::operator[](std::string_view key) const {
  const auto setting = std::ranges::find(VariedSettings(), key, &VariedSetting::key);
  return setting->values[choices[static_cast<size_t>(setting - VariedSettings().begin())]];
}

int ConfigurationRow::Conflicts(const GeneratorOptions& options) const {
  const ConfigurationRow& row = *this;
  const auto is_on = [&](std::string_view key) {
    return row[key].empty() ? row["totem.secauth"] == "on" : row[key] != "none";
  };
  const std::string_view addresses = row["addresses"];
  const std::string_view version = row["totem.ip_version"];
  const bool waits =
      row[row["quorum.wait_for_all"].empty() ? "quorum.two_node" : "quorum.wait_for_all"] == "1";
  const bool has_odd_votes = (row["nodes"] == "3") == row["nodelist.node.0.quorum_votes"].empty();
  const std::array conflicts = {
      has_udpu() && !options.has_udpu,
      is_on("totem.crypto_cipher") ? !is_on("totem.crypto_hash") : options.needs_cipher,
      addresses != "names" && version == (addresses == "IPv6" ? "ipv4" : "ipv6"),
      // corosync derives a missing node id only with udpu, and only from an IPv4 address.
      row["ids"].empty() && !has_udpu(),
      row["ids"].empty() && (addresses == "IPv6" || version == "ipv6"),
      row["names"].empty() && row["links"] != "0",
      has_odd_votes && !row["quorum.auto_tie_breaker"].empty() &&
          !row["quorum.last_man_standing"].empty() && !waits,
      // The cluster would wait for a vote that never comes.
      waits && row["quorum.expected_votes"] == "one more"};
  return static_cast<int>(std::ranges::count(conflicts, true)) +
         (has_udpu() ? ConflictsWithUdpu(row) : 0);
}

ConfigurationTable::ConfigurationTable(uint64_t seed, const GeneratorOptions& options)
    : seed_(seed), options_(options) {
  constexpr size_t kTries = 9;
  Random random(seed);
  for (std::set<ValuePair> wanted = AllPairs(); !wanted.empty();) {
    const ValuePair pair =
        *std::next(wanted.begin(), static_cast<ptrdiff_t>(random.Below(wanted.size())));
    std::optional<ConfigurationRow> row;
    for (size_t tries = 0, first = random.Below(kTries); tries < kTries && !row; ++tries)
      row = RowWith(pair, first + tries, wanted, options, random);
    wanted.erase(pair);
    if (!row) continue;
    for (size_t one = 0; one < row->choices.size(); ++one) {
      for (size_t other = 0; other < one; ++other) wanted.erase(PairIn(*row, one, other));
    }
    rows_.push_back(std::move(*row));
  }
}

ConfigurationRow ConfigurationTable::Nth(size_t nth) const {
  if (nth < rows_.size()) return rows_[nth];
  for (Random random = NthRandom(seed_, nth);;) {
    // Prefer two nodes, because their runs are cheaper than those of three.
    const ChosenValue nodes = {1, random.Below(4) == 0 ? 1U : 0U};
    const size_t transport = random.Below(VariedSettings()[0].values.size());
    if (auto row = RowWith({nodes, nodes}, transport, {}, options_, random)) return *row;
  }
}

}  // namespace cluster
}  // namespace cmapsim
