// Compares the register with the installed manual pages and header. Each clause's sentence must
// still be there, word for word, and each sentence must have a clause.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/generate/suite.h"
#include "conformance/properties/properties.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/output_for_test.h"
#include "conformance/spec/packed/packed_yaml.h"

namespace cmapsim {
inline namespace spec {
namespace {

constexpr char kDirectory[] = "../system/share/man/man3/";
constexpr char kNoPages[] = "no manual page of cmap is installed: install libcmap-dev";

// Returns "cmap_dispatch" for "cmap_dispatch(3)".
std::string NameOf(const std::string& page) { return page.substr(0, page.find('(')); }

// Returns the names of the pages of section 3.
std::set<std::string> Pages() {
  std::set<std::string> pages;
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    if (clause.page.ends_with("(3)")) pages.insert(NameOf(clause.page));
  }
  return pages;
}

// The files that the clauses restate, by the name of their page.
std::map<std::string, std::string> Sources() {
  std::map<std::string, std::string> files = {
      {"corosync/cmap.h", "../system/include/corosync/cmap.h"},
      {"cmap_keys", "../system/share/man/man7/cmap_keys.7.gz"}};
  for (const std::string& page : Pages()) files[page] = kDirectory + page + ".3.gz";
  return files;
}

// Adds the error codes that a sentence names. cmap_iter_next(3) writes CS_NO_SECTION, which no
// header defines, for CS_ERR_NO_SECTIONS.
void AddCodes(const std::string& sentence, std::set<std::string>& codes) {
  static const std::regex kConstant("CS_[A-Z_]*[A-Z]");
  for (std::sregex_iterator at(sentence.begin(), sentence.end(), kConstant), end; at != end; ++at) {
    const std::string name = at->str();
    if (name == "CS_OK" || name.starts_with("CS_DISPATCH_")) continue;
    codes.insert(name == "CS_NO_SECTION" ? "CS_ERR_NO_SECTIONS" : name);
  }
}

// Sentences that only name other pages need no clause. Nor do those on corosync's own keys in
// cmap_keys(7), of which few promise something that a client can cause.
bool NeedsClause(const std::string& page, std::string_view sentence) {
  if (page == "cmap_keys") return sentence.starts_with("STATS KEYS: ");
  return !sentence.starts_with("SEE ALSO: ") || sentence.starts_with("SEE ALSO: CS_ERR_");
}

class PageTest : public testing::TestWithParam<std::pair<const std::string, std::string>> {};

TEST_P(PageTest, SaysWhatItsClausesRestate) {
  const auto& [page, file] = GetParam();
  if (!std::filesystem::exists(file)) {
    GTEST_SKIP() << file << " is not installed: install libcmap-dev and corosync, with their pages";
  }
  std::map<std::string, std::string> sentences;  // "SECTION: text", by its hash
  std::set<std::string> codes;
  std::istringstream lines(OutputOf("/usr/bin/python3 -S conformance/spec/sentences.py " + file));
  for (std::string hash, text; lines >> hash >> std::ws && std::getline(lines, text);) {
    sentences.emplace(hash, text);
    AddCodes(text, codes);
  }

  std::set<std::string> restated;
  std::set<std::string> codes_with_clause;
  const std::string errors = page + ".errors.";
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    if (NameOf(clause.page) != page) continue;
    EXPECT_TRUE(sentences.contains(clause.sha256))
        << clause.id << ": the page says something else than before: read it and see what the "
        << "clause is to say; hashes: conformance/spec/sentences.py " << file;
    restated.insert(clause.sha256);
    if (clause.id.starts_with(errors)) codes_with_clause.insert(clause.id.substr(errors.size()));
  }
  for (const auto& [hash, text] : sentences) {
    EXPECT_TRUE(restated.contains(hash) || !NeedsClause(page, text))
        << "no clause restates " << text;
  }

  if (!file.starts_with(kDirectory)) return;
  EXPECT_EQ(codes.size() >= 8U, page != "cmap_overview") << "that page describes no function";
  EXPECT_EQ(codes, codes_with_clause)
      << "each code needs a clause " << errors << "CODE and its row in the table of error codes";
}

INSTANTIATE_TEST_SUITE_P(Pages, PageTest, testing::ValuesIn(Sources()));

TEST(SentencesTest, TheExamplesOfTheSplitterHold) {
  EXPECT_EQ(OutputOf("/usr/bin/python3 -B -m doctest conformance/spec/sentences.py"), "");
}

TEST(ClausesTest, ExistForEveryPage) { EXPECT_EQ(Pages().size(), 18U); }

TEST(ClausesTest, ExistForEachInstalledPage) {
  if (!std::filesystem::exists(kDirectory)) GTEST_SKIP() << kNoPages;
  const std::set<std::string> pages = Pages();
  for (const auto& file : std::filesystem::directory_iterator(kDirectory)) {
    const std::string name = file.path().filename().string();
    if (!name.starts_with("cmap_")) continue;
    EXPECT_TRUE(pages.contains(name.substr(0, name.find('.')))) << name << " has no clauses";
  }
}

TEST(ClausesTest, AreFoundByIdAndByGlob) {
  const ClauseRegister& clauses = ClauseRegister::Get();
  ASSERT_NE(clauses.Find("cmap_dispatch.one"), nullptr);
  EXPECT_EQ(clauses.Find("cmap_dispatch.one")->page, "cmap_dispatch(3)");
  EXPECT_EQ(clauses.Find("cmap_dispatch"), nullptr);
  EXPECT_EQ(clauses.Match("cmap_dispatch.one").size(), 1U);
  EXPECT_EQ(clauses.Match("cmap_dispatch.errors.*").size(), 8U);
  EXPECT_EQ(clauses.Match("cmap_???.returns").size(), 4U);
  EXPECT_EQ(clauses.Match("*").size(), clauses.clauses().size());
  EXPECT_TRUE(clauses.Match("no_such*").empty());
}

// clause_ids.sh reads the files in its own way.
TEST(ClausesTest, ExistForEachConstant) {
  std::ifstream header("conformance/spec/clause_ids.h");
  int ids = 0;
  for (std::string id; std::getline(header, id, '"') && std::getline(header, id, '"'); ++ids) {
    EXPECT_NE(ClauseRegister::Get().Find(id), nullptr) << id;
  }
  EXPECT_GT(ids, 500) << "the header is data of this test";
}

TEST(ClausesTest, AreRestatedAndNotCopied) {
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    EXPECT_NE(clause.text, clause.sentence) << clause.id;
    EXPECT_FALSE(clause.text.empty()) << clause.id;
    EXPECT_EQ(clause.page.empty(), clause.sha256.empty()) << clause.id;
    EXPECT_EQ(clause.id.starts_with("undocumented."), clause.level == ClauseLevel::kUndocumented)
        << clause.id;
  }
}

// Ids of clauses that properties exercise.
std::set<std::string> ExercisedClauseIds() {
  std::set<std::string> ids;
  for (const Property* property : EveryProperty()) {
    ids.insert(property->clauses.begin(), property->clauses.end());
  }
  return ids;
}

TEST(ClausesTest, AreJudgedAsClausesThatPropertiesExercise) {
  const std::set<std::string> exercised = ExercisedClauseIds();
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    for (const std::string& base : clause.judged_as) {
      EXPECT_TRUE(exercised.contains(base)) << clause.id << " is judged as " << base;
    }
  }
}

// Returns the ways in which a clause gets its verdict. Each clause must have exactly one.
std::vector<std::string> VerdictSourcesOf(const Clause& clause,
                                          const std::set<std::string>& exercised) {
  std::vector<std::string> ways;
  const std::vector<FunctionErrorCode>& pairs = ErrorPairs();
  const bool has_code = std::any_of(
      pairs.begin(), pairs.end(),
      [&clause](const FunctionErrorCode& pair) { return pair.clause->id == clause.id; });
  const bool written = clause.id == id::undocumented_dispatch_errno ||
                       clause.id == id::undocumented_recorded_runs ||
                       clause.id.starts_with("undocumented.abi.");  // conformance/fixed_cases/abi.h
  if (exercised.contains(clause.id) || has_code || written) {
    ways.emplace_back("exercised");
  }
  if (!clause.judged_as.empty()) ways.emplace_back("judged_as");
  if (!clause.offered.empty()) ways.emplace_back("offered");
  if (!clause.not_judged.empty()) ways.emplace_back("not_judged");
  return ways;
}

TEST(ClausesTest, GetTheirVerdictInOneWayEach) {
  const std::set<std::string> exercised = ExercisedClauseIds();
  std::map<std::string, int> counts;
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    if (clause.id.starts_with("harness.")) continue;
    const std::vector<std::string> ways = VerdictSourcesOf(clause, exercised);
    EXPECT_EQ(ways.size(), 1U)
        << clause.id
        << (ways.empty() ? ": a property has to exercise it, or judged_as, offered or "
                           "not_judged to say what is known of it"
                         : ": is " + ways.front() + " and more");
    if (!ways.empty()) ++counts[ways.front()];
  }
  EXPECT_EQ(counts.size(), 4U) << "all of the ways are there";
}

TEST(ClausesTest, NameFunctionsOfTheHeaderAsOffered) {
  const ClauseRegister& clauses = ClauseRegister::Get();
  for (const Clause& clause : clauses.clauses()) {
    if (clause.offered.empty()) continue;
    EXPECT_NE(clauses.Find("cmap.h." + clause.offered + ".declared"), nullptr) << clause.id;
    EXPECT_EQ(LackingFunction({clause.offered}, clause.id), clause.offered);
  }
}

TEST(ClausesTest, BelongToAFunction) {
  const std::vector<std::string> missing = {"cmap_inc", "cmap_set_int8", "cmap_get_string"};
  EXPECT_EQ(LackingFunction(missing, "cmap_inc.returns"), "cmap_inc");
  EXPECT_EQ(LackingFunction(missing, "cmap.h.cmap_inc.increases"), "cmap_inc");
  EXPECT_EQ(LackingFunction(missing, "cmap_set.shortcuts.int8"), "cmap_set_int8");
  EXPECT_EQ(LackingFunction(missing, "cmap.h.cmap_set_int8.declared"), "cmap_set_int8");
  EXPECT_EQ(LackingFunction(missing, "cmap_get.shortcuts.string.allocated"), "cmap_get_string");
  EXPECT_EQ(LackingFunction(missing, "cmap_set.shortcuts.int16"), "");
  EXPECT_EQ(LackingFunction(missing, "cmap_set.returns"), "");
  EXPECT_TRUE(ShowsCallOf("cmap_set", "cmap_set.returns"));
  EXPECT_TRUE(ShowsCallOf("cmap_set_int8", "cmap_set.shortcuts.int8"));
  EXPECT_FALSE(ShowsCallOf("cmap_set_int8", "cmap_set.shortcuts.int16"));
  EXPECT_FALSE(ShowsCallOf("cmap_set_int8", "cmap_set.returns"));
  EXPECT_FALSE(ShowsCallOf("cmap_initialize", "cmap_initialize_map.returns"));
}

std::string ErrorOf(const std::string& clauses) {
  const auto files = ReadYaml("some.yaml:\n clauses:\n" + clauses, "", kDepthOfRows + 1);
  const auto loaded = ClauseRegister::Load(files.value());
  return loaded ? "none" : loaded.error();
}

std::string ClauseText(const std::string& id, const std::string& more) {
  return "  - {id: " + id + ", place: somewhere, level: must, text: words" + more + "}\n";
}

TEST(ClausesTest, MistakesAreFound) {
  const std::string base = ClauseText("a.base", "");
  EXPECT_EQ(ErrorOf(base + ClauseText("a.as", ", judged_as: [a.base]")), "none");
  EXPECT_EQ(ErrorOf(base + ClauseText("a.as", ", judged_as: [a.bass]")),
            "a.as: judged_as names a.bass, which does not exist");
  EXPECT_EQ(ErrorOf(base + ClauseText("a.as", ", judged_as: [a.base]") +
                    ClauseText("a.far", ", judged_as: [a.as]")),
            "a.far: judged_as names a.as, which is not tested directly");
  EXPECT_EQ(
      ErrorOf(ClauseText("a.no", ", not_judged: why") + ClauseText("a.as", ", judged_as: [a.no]")),
      "a.as: judged_as names a.no, which is not tested directly");
  EXPECT_NE(ErrorOf(base + ClauseText("a.as", ", judged_as: [a.base], offered: cmap_set"))
                .find("mutually exclusive"),
            std::string::npos);
  EXPECT_EQ(ErrorOf(base + base), "duplicate clause a.base");
  EXPECT_EQ(ErrorOf(ClauseText("a.$x", ", each: [{$x: b}, {$x: b}]")), "duplicate clause a.b");
  EXPECT_NE(ErrorOf(ClauseText("a.$x", ", each: [{$y: b}]")).find("undefined $ placeholder"),
            std::string::npos);
  EXPECT_EQ(ErrorOf("  - shared: erors\n"),
            "some.yaml:3:5: the entry defines no clause; \"each\" must be a non-empty list, and "
            "\"shared\" must name a list in shared.yaml");
}

}  // namespace
}  // namespace spec
}  // namespace cmapsim
