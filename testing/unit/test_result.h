// Makes a test's result from the body's ending, its reports and its trace.
//
//   TestResult result;
//   result.Fill(RunBody(function, context));
//   result.view().passed;          // as in cmapsim/test.h
//
// Each way in which a body can fail becomes a failure of its own, and the last one carries an
// excerpt of the trace. So adapters of test frameworks only pass failures on.
#pragma once

#include <string>
#include <vector>

#include "testing/include/cmapsim/test.h"
#include "testing/unit/forked_body.h"
#include "testing/unit/reports.h"

namespace cmapsim {
inline namespace unit {

class TestResult {
 public:
  void Fill(BodyEnd end);
  // Valid until Fill is called again.
  [[nodiscard]] const cmapsim_result& view() const { return view_; }
  [[nodiscard]] const Notes& notes() const { return end_.notes; }
  // What the body wrote on standard error, unless a failure's message has it.
  [[nodiscard]] const std::string& other_errors() const { return end_.errors; }

 private:
  void AddEnding();

  BodyEnd end_;
  std::vector<cmapsim_failure> failures_;
  std::string message_;
  std::string summary_;
  std::string quoted_errors_;
  cmapsim_result view_ = {};
};

}  // namespace unit
}  // namespace cmapsim
