#include "conformance/programs/runs/vocabulary.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace programs {
namespace {

TEST(Vocabulary, IsListedInTheManual) {
  std::ifstream page("docs/development/words.md");
  std::vector<std::string> listed;
  bool in_block = false;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with("```")) {
      in_block = !in_block;
    } else if (in_block && !line.empty() && !line.starts_with('#')) {
      listed.push_back(line);
    }
  }
  ASSERT_EQ(listed.size(), static_cast<size_t>(Topic::kCount));
  for (size_t i = 0; i < listed.size(); ++i)
    EXPECT_EQ(listed[i], ExpressionOf(static_cast<Topic>(i)));
}

TEST(Vocabulary, IgnoresNames) {
  Vocabulary words;
  for (const char* name : {"bin/error-watch.py", "--tag=stalewatch", "app.up", "web-primary"}) {
    words.AddName(name);
  }
  EXPECT_FALSE(words.Says(Topic::kError, "this is error-watch."));
  EXPECT_TRUE(words.Says(Topic::kError, "error-watch: error 2"));
  EXPECT_FALSE(words.Says(Topic::kGap, "stalewatch has 0"));
  EXPECT_FALSE(words.Says(Topic::kBadHealth, "app.up = 0"));
  EXPECT_FALSE(words.Says(Topic::kLead, "created web-primary"));
}

TEST(Vocabulary, IgnoresPrefixesButNotLabels) {
  const Vocabulary words;
  for (const char* prefix :
       {"error-watch:", "[error-watch]", "fail_watch[7]:", "failover:", "syslog: error-watch:"}) {
    EXPECT_FALSE(words.Says(Topic::kError, prefix + std::string(" limit 0"))) << prefix;
    EXPECT_TRUE(words.Says(Topic::kError, prefix + std::string(" read failed"))) << prefix;
  }
  EXPECT_TRUE(words.Says(Topic::kError, "error: no map"));
  EXPECT_TRUE(words.Says(Topic::kError, "CS_ERR_LIBRARY: no map"));
  EXPECT_TRUE(words.Says(Topic::kBadHealth, "corosync-up: 0"));
}

TEST(Vocabulary, LearnsNamesFromUsualLines) {
  Vocabulary words;
  words.AddUsualWords("stale_limit 7\ncorosync_up 1\nmode n/a\n");
  EXPECT_FALSE(words.Says(Topic::kGap, "stale_limit 0"));
  EXPECT_TRUE(words.Says(Topic::kGap, "stale_limit n/a"));
  EXPECT_TRUE(words.Says(Topic::kBadHealth, "corosync_up 0"));
}

TEST(Vocabulary, KeepsAWordThatIsAlsoAName) {
  Vocabulary words;
  words.AddName("./leader");
  words.AddName("error");
  EXPECT_TRUE(words.Says(Topic::kLead, "leader: now the leader"));
  EXPECT_TRUE(words.Says(Topic::kError, "error: error 2"));
  EXPECT_FALSE(words.Says(Topic::kError, "error: limit 0"));
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
