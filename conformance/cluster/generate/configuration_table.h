// Pairwise testing of corosync.conf: the settings that generated runs vary, and a table of
// configurations in which each pair of their values occurs.
//
//   const ConfigurationRow row = ConfigurationTable(seed, options).Nth(7);
//   row["totem.secauth"] == "on"      // empty: the file leaves it out
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "conformance/cluster/generate/variations.h"

namespace cmapsim {
inline namespace cluster {

// A setting, and the values that generated runs give it.
struct VariedSetting {
  // A key of corosync.conf; without a dot, a word for something that takes several keys. Keys that
  // begin with "link." are those of the last link's `interface` section.
  std::string_view key;
  std::vector<std::string_view> values;
};
[[nodiscard]] const std::vector<VariedSetting>& VariedSettings();

// One configuration: a value for each of the varied settings.
struct ConfigurationRow {
  std::vector<size_t> choices;  // for each of VariedSettings, the index of its value

  [[nodiscard]] std::string_view operator[](std::string_view key) const;
  [[nodiscard]] bool has_udpu() const { return (*this)["totem.transport"] == "udpu"; }
  // Counts the reasons why the builds would refuse this file, or never become quorate with it.
  [[nodiscard]] int Conflicts(const GeneratorOptions& options) const;
};

class ConfigurationTable {
 public:
  ConfigurationTable(uint64_t seed, const GeneratorOptions& options);

  // The first rows have each pair of values that the builds accept. Later ones are random.
  [[nodiscard]] ConfigurationRow Nth(size_t nth) const;
  [[nodiscard]] size_t rows_of_all_pairs() const { return rows_.size(); }

 private:
  uint64_t seed_;
  GeneratorOptions options_;
  std::vector<ConfigurationRow> rows_;
};

// Returns a short plan for a cluster with these settings: a reload of one of them, a cut and its
// repair, a power failure, and a node with another key.
[[nodiscard]] ClusterPlan ProbeOf(const ConfigurationRow& row, uint64_t seed,
                                  const GeneratorOptions& options);

}  // namespace cluster
}  // namespace cmapsim
