#include "conformance/report/junit.h"

#include <expat.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstring>
#include <map>

#include "conformance/report/made_up_reports.h"
#include "sim/core/random.h"

// expat salts its hash tables with this (tools/bazel/system.BUILD).
// NOLINTNEXTLINE: the linker chooses the name
extern "C" void __wrap_arc4random_buf(void* bytes, size_t size) { std::memset(bytes, 1, size); }

namespace cmapsim {
inline namespace report {
namespace made_up {
namespace {

std::string JunitOf(const CheckResults& check) {
  return JunitOfChecks(RecordChecks(check), check.skipped);
}

using Attributes = std::map<std::string, std::string>;

struct Element {
  std::string name;
  Attributes attributes;
  std::string text;
};

struct Parsed {
  std::string error;  // empty: well-formed
  std::vector<Element> elements;
  std::vector<size_t> open;  // indices of the elements that are still open

  [[nodiscard]] std::vector<const Element*> Named(std::string_view name) const {
    std::vector<const Element*> found;
    for (const Element& element : elements) {
      if (element.name == name) found.push_back(&element);
    }
    return found;
  }
};

void Start(void* data, const char* name, const char** attributes) {
  Element element{.name = name, .attributes = {}, .text = {}};
  for (; *attributes != nullptr; attributes += 2) element.attributes[*attributes] = attributes[1];
  auto& parsed = *static_cast<Parsed*>(data);
  parsed.open.push_back(parsed.elements.size());
  parsed.elements.push_back(std::move(element));
}
void End(void* data, const char* /*name*/) { static_cast<Parsed*>(data)->open.pop_back(); }
void Text(void* data, const char* text, int size) {
  auto& parsed = *static_cast<Parsed*>(data);
  parsed.elements[parsed.open.back()].text.append(text, static_cast<size_t>(size));
}

// Reads the text with an independent parser.
Parsed Parse(const std::string& xml) {
  Parsed parsed;
  XML_ParserStruct* const parser = XML_ParserCreate(nullptr);
  XML_SetUserData(parser, &parsed);
  XML_SetElementHandler(parser, &Start, &End);
  XML_SetCharacterDataHandler(parser, &Text);
  if (XML_Parse(parser, xml.data(), static_cast<int>(xml.size()), 1) == XML_STATUS_ERROR)
    parsed.error = XML_ErrorString(XML_GetErrorCode(parser));
  XML_ParserFree(parser);
  return parsed;
}

TargetReport SomeReport() {
  TargetReport report = Report({});
  report.seed = 7;
  report.results = {
      Of("a.pass", "one", kPass, kPass, ""),
      Of("a.fails", "one", kPass, kPass, ""),
      Of("a.fails", "two", kFail, kPass, "expected <this>, got \"that\" & more"),
      Of("a.unlike", "one", kPass, kFail, "not as corosync"),
      Of("a.known", "one", kKnown, kPass, "departs"),
      Of("a.unreached", "one", kNotReached, kNotReached, "did not arise"),
      Of("a.unreached", "two", kSkipped, kSkipped, "needs a daemon"),
      Of("a.unclear", "one", Verdict::kInconclusive, Verdict::kInconclusive, "several were right"),
      Of("a.both", "one", kNotReached, kNotReached, "did not arise"),
      Of("a.both", "two", kPass, kPass, ""),
  };
  report.results[2].plan = "/findings/a.yaml";
  report.results[4].reason = "it is so";
  return report;
}

TEST(JunitTest, HasASuiteForEachTargetAndOneCaseForEachClause) {
  const Parsed xml = Parse(JunitOf({{SomeReport(), SomeReport()}}));
  ASSERT_EQ(xml.error, "");
  ASSERT_EQ(xml.Named("testsuite").size(), 2U);
  EXPECT_EQ(xml.Named("testcase").size(), 14U);
  const Attributes& suite = xml.Named("testsuite")[0]->attributes;
  EXPECT_EQ(suite.at("name"), "libcmap, simulated, shm");
  EXPECT_EQ(suite.at("tests"), "7");
  EXPECT_EQ(suite.at("failures"), "2");
  EXPECT_EQ(suite.at("skipped"), "3");
  const Attributes& first = xml.Named("testcase")[0]->attributes;
  EXPECT_EQ(first.at("name"), "a.pass");
  EXPECT_EQ(first.at("classname"), "libcmap.simulated.shm");
}

TEST(JunitTest, AFlakyResultIsAnError) {
  const TargetReport report =
      Report({Of("cmap_dispatch.all", "dispatch/all", kFlaky, kFlaky, "blocked")});
  const std::string xml = JunitOf({{report}});
  EXPECT_NE(xml.find("failures=\"0\" errors=\"1\""), std::string::npos) << xml;
  const Parsed parsed = Parse(xml);
  ASSERT_EQ(parsed.Named("error").size(), 1u) << xml;
  EXPECT_EQ(parsed.Named("error")[0]->attributes.at("message"),
            "dispatch/all: blocked; the likely cause is machine load or a bug in cmapsim, not the "
            "target");
}

TEST(JunitTest, AFailureHasItsEvidence) {
  const Parsed xml = Parse(JunitOf({{SomeReport()}}));
  const auto failures = xml.Named("failure");
  ASSERT_EQ(failures.size(), 2U);
  EXPECT_EQ(failures[0]->attributes.at("message"), "two: expected <this>, got \"that\" & more");
  EXPECT_EQ(failures[0]->attributes.at("type"), "documented: fail");
  EXPECT_EQ(failures[1]->attributes.at("type"), "compatible: fail");
  for (const char* evidence :
       {"property: two\n", "expected <this>, got \"that\" & more\n", "plan: /findings/a.yaml\n",
        "replay: cmapsim replay --library=/lib/libcmap.so.4 /findings/a.yaml\n", "seed: 7\n"}) {
    EXPECT_NE(failures[0]->text.find(evidence), std::string::npos) << failures[0]->text;
  }
}

TEST(JunitTest, AClauseThatIsJudgedAsAnotherIsACaseOfItsOwn) {
  TargetReport report = SomeReport();
  report.results = {Of("a.as", "", kFail, kFail, "as a.fails: it fails"),
                    Of("a.known_as", "", kKnown, kPass, "as a.known: so"),
                    Of("a.not_judged", "", kNotReached, kNotReached, "advice")};
  const Parsed xml = Parse(JunitOf({{report}}));
  ASSERT_EQ(xml.Named("testcase").size(), 3U);
  ASSERT_EQ(xml.Named("failure").size(), 1U);
  EXPECT_EQ(xml.Named("failure")[0]->attributes.at("message"), "as a.fails: it fails");
  EXPECT_EQ(xml.Named("failure")[0]->text.find("property:"), std::string::npos);
  EXPECT_EQ(xml.Named("skipped")[0]->attributes.at("message"), "expected fail: as a.known: so\n");
  EXPECT_EQ(xml.Named("skipped")[1]->attributes.at("message"), "not reached: advice");
}

TEST(JunitTest, CompatibilityThatIsNotClaimedDoesNotFail) {
  TargetReport report = SomeReport();
  report.claims_compatibility = false;
  EXPECT_EQ(Parse(JunitOf({{report}})).Named("failure").size(), 1U);
}

TEST(JunitTest, AClauseThatNoCaseJudgedIsSkippedWithTheReason) {
  const Parsed xml = Parse(JunitOf({{SomeReport()}}));
  const auto skipped = xml.Named("skipped");
  ASSERT_EQ(skipped.size(), 3U) << "a.both passed by one of its properties";
  EXPECT_EQ(skipped[1]->attributes.at("message"),
            "not reached: did not arise; skipped: needs a daemon");
  EXPECT_EQ(skipped[2]->attributes.at("message"), "inconclusive: several were right");
}

// Tools that show results hide the output of passing cases.
TEST(JunitTest, AKnownDepartureIsOneSkippedCase) {
  const Parsed xml = Parse(JunitOf({{SomeReport()}}));
  const auto is_it = [](const Element* one) { return one->attributes.at("name") == "a.known"; };
  EXPECT_EQ(std::ranges::count_if(xml.Named("testcase"), is_it), 1);
  const Attributes& skipped = xml.Named("skipped").front()->attributes;
  EXPECT_EQ(skipped.at("type"), "known departure");
  EXPECT_EQ(skipped.at("message"), "expected fail: one: departs (known: it is so)\n");
}

TEST(JunitTest, AFailureNamesItsCause) {
  TargetReport report = SomeReport();
  report.causes = {{.clause = "a.unlike", .cases = 3, .of = 4, .also = {"a.fails"}}};
  const Parsed xml = Parse(JunitOf({{report}}));
  const auto failures = xml.Named("failure");
  ASSERT_EQ(failures.size(), 2U);
  EXPECT_EQ(failures[0]->attributes.at("message"),
            "caused by a.unlike: two: expected <this>, got \"that\" & more");
  EXPECT_NE(failures[0]->text.find("\ncause: a.unlike\n"), std::string::npos);
  EXPECT_EQ(failures[1]->attributes.at("message"), "one: not as corosync") << "the cause itself";
  EXPECT_EQ(
      xml.Named("property").back()->attributes.at("value"),
      "a.unlike: first clause to fail in 3 of 4 cases; causes 1 other clause to fail: a.fails");
}

TEST(JunitTest, ATargetThatWasNotTestedIsSkipped) {
  const Parsed xml = Parse(JunitOf({.skipped = {"live: skipped: no corosync found"}}));
  ASSERT_EQ(xml.error, "");
  ASSERT_EQ(xml.Named("skipped").size(), 1U);
  EXPECT_EQ(xml.Named("testcase")[0]->attributes.at("name"), "live");
  EXPECT_EQ(xml.Named("skipped")[0]->attributes.at("message"), "live: skipped: no corosync found");
}

TEST(JunitTest, OfNothingIsWellFormed) { EXPECT_EQ(Parse(JunitOf({})).error, ""); }

TargetReport ReportWith(const std::string& bytes) {
  TargetReport report = SomeReport();
  report.target.name = report.target.library = report.target.version = bytes;
  for (Result& result : report.results) {
    result.clause += bytes;
    result.property = result.detail = result.reason = result.plan = bytes;
  }
  return report;
}

TEST(JunitTest, IsWellFormedWhateverBytesItHolds) {
  std::string all;
  for (int byte = 0; byte < 256; ++byte) {
    const std::string one(1, static_cast<char>(byte));
    EXPECT_EQ(Parse(JunitOf({{ReportWith(one)}, {one}})).error, "") << byte;
    all += one;
  }
  EXPECT_EQ(Parse(JunitOf({{ReportWith(all)}, {all}})).error, "");
  Random random(1);
  for (int i = 0; i < 2000; ++i) {
    // Mostly bytes that begin or continue a sequence of UTF-8, where mistakes are likely.
    std::string bytes;
    for (uint64_t n = random.Below(12); n > 0; --n) {
      static constexpr std::string_view kBytes =
          "a\x7f\x80\xa0\xbf\xbe\xc2\xe0\xed\xef\xf0\xf4\xf5]]>";
      bytes += kBytes[random.Below(kBytes.size())];
    }
    EXPECT_EQ(Parse("<a b=\"" + XmlText(bytes) + "\">" + XmlText(bytes) + "</a>").error, "");
  }
}

TEST(JunitTest, AParserReadsTheSameTextBack) {
  const std::string text = "a\tb\nc\rd <e> & 'f' \"g\" ]]> \xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80";
  const Parsed xml = Parse("<a b=\"" + XmlText(text) + "\">" + XmlText(text) + "</a>");
  ASSERT_EQ(xml.error, "");
  EXPECT_EQ(xml.elements[0].attributes.at("b"), text);
  EXPECT_EQ(xml.elements[0].text, text);
}

TEST(JunitTest, BytesThatXmlForbidsAreEscaped) {
  EXPECT_EQ(XmlText(std::string_view("\0\x1b", 2)), "\\x00\\x1b");
  EXPECT_EQ(XmlText("\xff\xed\xa0\x80"), "\\xff\\xed\\xa0\\x80") << "a surrogate";
  EXPECT_EQ(XmlText("\xef\xbf\xbe"), "\\xef\\xbf\\xbe") << "U+FFFE";
  EXPECT_EQ(XmlText("\xc0\xaf"), "\\xc0\\xaf") << "too long for what it stands for";
}

}  // namespace
}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
