// For tests with long tables: each build tests a part, drawn by the program under test. So builds
// together test the whole table, and a test that is repeated tests the same part.
//
//   testing::ValuesIn(Drawn(Libraries(), 3, "tools/cmapsim"))
//
// With `--test_env=CMAPSIM_WHOLE=1` a test takes the whole table (docs/reference/testing.md).
// tools/tests/run_testing.sh has the same for scripts.
#pragma once

#include <cstddef>
#include <cstdlib>
#include <fstream>
#include <functional>
#include <iterator>
#include <string>
#include <vector>

namespace cmapsim {

// Returns every `each`-th row.
template <typename Row>
std::vector<Row> Drawn(const std::vector<Row>& table, size_t each, const std::string& program) {
  if (std::getenv("CMAPSIM_WHOLE") != nullptr) return table;
  std::ifstream file(program, std::ios::binary);
  const std::string bytes{std::istreambuf_iterator<char>(file), {}};
  std::vector<Row> part;
  for (size_t i = std::hash<std::string>()(bytes) % each; i < table.size(); i += each) {
    part.push_back(table[i]);
  }
  return part;
}

}  // namespace cmapsim
