#include "conformance/cluster/judge/spec/clauses.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <regex>
#include <set>
#include <sstream>
#include <string>

#include "conformance/spec/output_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Headings, and examples of corosync.conf, promise nothing.
bool IsPromise(const std::string& sentence) {
  static const std::regex kOther(
      R"((NAME|BUGS|SEE ALSO): .*|[A-Z ]+: ((Example|The following) .*:|\d\) .*:|\w+ \{.*|\w+: .*))");
  return sentence.find(": NOTES: ") != sentence.npos || !std::regex_match(sentence, kOther);
}

TEST(VotequorumTest, ThePageSaysWhatItsClausesRestate) {
  const std::string file = "../system/share/man/man5/votequorum.5.gz";
  if (!std::filesystem::exists(file)) GTEST_SKIP() << "install corosync, with its manual pages";
  std::set<std::string> restated;
  for (const Clause& clause : VotequorumClauses().clauses()) restated.insert(clause.sha256);
  std::set<std::string> hashes;
  std::istringstream lines(OutputOf("/usr/bin/python3 -S conformance/spec/sentences.py " + file));
  for (std::string hash, text; lines >> hash >> std::ws && std::getline(lines, text);) {
    hashes.insert(hash);
    EXPECT_TRUE(restated.contains(hash) || !IsPromise(text)) << "no clause restates " << text;
  }
  for (const Clause& clause : VotequorumClauses().clauses()) {
    EXPECT_TRUE(hashes.contains(clause.sha256))
        << clause.id << ": the page says something else than before";
  }
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
