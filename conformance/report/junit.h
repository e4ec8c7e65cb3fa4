// Formats reports as JUnit XML, for tools that show test results. Each target is a suite, and each
// clause is a test case in it.
//
//   std::string xml = JunitDocument(SuitesOfCheck(record));
//
// A case fails if the target does not keep the clause. It has a failure for each failing property,
// with the evidence: what was seen, the plan, and how to replay it. If another clause failed first,
// the message begins with "follows from CLAUSE: ". The suite's properties list these causes, the
// likeliest first. The property "outcome" is the target's result in one line.
//
// A case is skipped, with the reason, if all its results are not reached, skipped or inconclusive.
// It is an error if the clause needs more evidence. A known departure is in the case's output, and
// again as a skipped case in a suite "TARGET: known departures". Targets that were not tested are
// skipped cases in a suite "not done".
//
// The text is well-formed XML 1.0 in UTF-8, whatever bytes a library's name or an outcome has.
// Bytes that XML does not allow are written \xNN.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/report/identity.h"
#include "conformance/report/record/recorded_check.h"

namespace cmapsim {
inline namespace report {

// Returns the <testsuite> elements of one target: its clauses, and its known departures.
[[nodiscard]] std::string SuitesOfCheck(const RecordedCheck& report);
// Returns the whole document of a check. `skipped`: what was not done, each with the reason.
[[nodiscard]] std::string JunitOfChecks(const std::vector<RecordedCheck>& records,
                                        const std::vector<std::string>& skipped);

// The helpers below also serve the JUnit reports of other searches.

// Escapes a text for an element, or for an attribute between quotation marks.
[[nodiscard]] std::string XmlText(std::string_view text);

// The names and values of an element's attributes.
using XmlAttributes = std::initializer_list<std::pair<std::string_view, std::string>>;
// Returns an XML element for the inside of a test case, such as <failure>, as a line.
[[nodiscard]] std::string JunitElement(std::string_view tag, XmlAttributes attributes,
                                       const std::optional<std::string>& text = {});

// Builds one <testsuite> element from properties and test cases.
class JunitSuite {
 public:
  JunitSuite(std::string name, std::string class_name)
      : name_(std::move(name)), class_name_(std::move(class_name)) {}

  void AddProperty(std::string_view name, const std::string& value);
  // Adds the properties that name what was tested.
  void AddIdentity(const Identity& identity);
  // `elements` are of JunitElement. The first decides whether the case fails, is an error, or is
  // skipped.
  void AddCase(const std::string& name, const std::string& elements);
  // Adds the case "complete", which is an error if there is a reason why the search is not.
  void AddCompleteness(const std::string& why_not);
  // Empty: the suite has neither a case nor a property.
  [[nodiscard]] std::string Text(std::optional<double> seconds = {});

 private:
  std::string name_;
  std::string class_name_;
  std::string properties_;
  std::string cases_;
  int64_t tests_ = 0;
  std::map<std::string, int64_t> by_tag_;
};

// Makes a document of the texts of suites.
[[nodiscard]] std::string JunitDocument(const std::string& suites);

}  // namespace report
}  // namespace cmapsim
