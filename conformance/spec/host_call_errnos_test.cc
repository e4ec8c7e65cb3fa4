// Compares the errnos in the table of host calls with the manual pages. A page must name each errno
// of its row. A row must list each errno under ERRORS of its page, or unlisted_errnos.inc must give
// a reason.
#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <optional>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <string_view>

#include "conformance/spec/output_for_test.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace spec {
namespace {

constexpr std::string_view kPages = "/usr/share/man/";

// Pages that refer to the ERRORS of another page.
const std::map<std::string_view, std::string_view> kReferred = {
    {"readv", "read"}, {"writev", "write"}, {"posix_spawn", "fork"}};

// Calls without a page: Debian does not have the pages of POSIX, and manpages-dev has no others.
// Their errnos come from POSIX.1-2017.
const std::set<std::string_view> kWithoutPage = {
    "pthread_mutex_lock",    "pthread_mutex_trylock",  "pthread_mutex_timedlock",
    "pthread_mutex_unlock",  "pthread_cond_wait",      "pthread_cond_timedwait",
    "pthread_cond_signal",   "pthread_cond_broadcast", "pthread_rwlock_rdlock",
    "pthread_rwlock_wrlock", "pthread_rwlock_unlock",  "pthread_barrier_wait"};

struct Page {
  std::set<std::string> tagged;  // errnos with an entry under ERRORS
  std::set<std::string> named;   // errnos anywhere on the page
};

// Adds the words in capitals that begin with E: EINTR, but not O_EXCL or SO_ERROR.
void AddNames(const std::string& text, std::set<std::string>& names) {
  static const std::regex kName(R"(\bE[A-Z0-9]{2,}\b)");
  names.insert(std::sregex_token_iterator(text.begin(), text.end(), kName), {});
}

// An entry of ERRORS begins with a line in bold, which has its errnos.
Page ParsePage(const std::string& roff) {
  Page page;
  AddNames(roff, page.named);
  std::istringstream lines(roff);
  bool in_errors = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(".SH")) in_errors = line.find("ERRORS") != line.npos;
    const bool bold = line.starts_with(".B ") || line.starts_with(".BR ");
    if (in_errors && bold) AddNames(line, page.tagged);
  }
  return page;
}

std::optional<Page> FindPage(std::string_view call) {
  for (const std::string_view section : {"2", "3"}) {
    const std::string path = std::string(kPages) + "man" + std::string(section) + "/" +
                             std::string(call) + "." + std::string(section) + ".gz";
    if (!std::filesystem::exists(path)) continue;
    const std::string roff = OutputOf("gzip -dc " + path);
    // The page can be a link to another one: ".so man2/poll.2".
    if (!roff.starts_with(".so ")) return ParsePage(roff);
    const size_t slash = roff.find('/');
    return FindPage(std::string_view(roff).substr(slash + 1, roff.find('.', slash) - slash - 1));
  }
  return std::nullopt;
}

// Returns "CALL ERRNO" for each errno that unlisted_errnos.inc gives a reason for.
std::set<std::string> Unlisted() {
  std::set<std::string> all;
#define CMAPSIM_UNLISTED(call, errnos, reason) \
  for (const std::string& name : SplitWords(errnos)) all.insert(#call " " + name);
#include "conformance/spec/unlisted_errnos.inc"
#undef CMAPSIM_UNLISTED
  return all;
}

class HostCallErrnosTest : public testing::Test {
 protected:
  void SetUp() override {
    if (FindPage("epoll_ctl")) return;
    GTEST_SKIP() << "the manual pages of the C library's calls are not installed; install the "
                    "package manpages-dev (tools/setup tests does)";
  }
};

TEST_F(HostCallErrnosTest, RowsAndPagesNameTheSameErrnos) {
  const std::set<std::string> unlisted = Unlisted();
  std::set<std::string> reasons_used;
  int compared = 0;
  for (const std::string_view call : LibcCallNames()) {
    if (kWithoutPage.contains(call)) continue;
    auto page = FindPage(call);
    if (!page) {
      ADD_FAILURE() << call
                    << " has no manual page: the package manpages-dev is incomplete, or the "
                    << "row's name is not that of a page";
      continue;
    }
    ++compared;
    if (const auto referred = kReferred.find(call); referred != kReferred.end()) {
      const auto other = FindPage(referred->second);
      ASSERT_TRUE(other.has_value()) << referred->second;
      page->named.insert(other->named.begin(), other->named.end());
    }
    std::set<int> named;
    for (const std::string& name : page->named) {
      if (const auto number = ParseErrno(name)) named.insert(*number);
    }
    std::set<int> listed;
    for (const int error : DocumentedErrnos(*ParseLibcCall(call))) {
      listed.insert(error);
      EXPECT_TRUE(named.contains(error))
          << call << ": " << ErrnoName(error) << " is listed, and its page does not name it";
    }
    for (const std::string& name : page->tagged) {
      if (const std::string entry = std::string(call) + " " + name; unlisted.contains(entry)) {
        reasons_used.insert(entry);
        continue;
      }
      EXPECT_TRUE(listed.contains(ParseErrno(name).value_or(0)))
          << call << ": its page names " << name << ", which is not listed: list it (a new errno "
          << "also in host_calls.cc), or say in unlisted_errnos.inc why not";
    }
  }
  EXPECT_GT(compared, 80);
  // Debian 13's pages name these, and Debian 12's do not.
  reasons_used.insert({"clock_gettime EOVERFLOW", "time EOVERFLOW"});
  for (const std::string& entry : unlisted) {
    EXPECT_TRUE(reasons_used.contains(entry)) << entry << " is not on its page";
  }
}

}  // namespace
}  // namespace spec
}  // namespace cmapsim
