#include "conformance/report/error_codes.h"

#include <gtest/gtest.h>

#include "conformance/report/made_up_reports.h"

namespace cmapsim {
inline namespace report {
namespace made_up {
namespace {

Result ResultForErrorCode(const std::string& function, const std::string& code, Verdict verdict,
                          const std::string& detail = {}, const std::string& plan = {}) {
  return Of(function + ".errors." + code, "errors/" + function + "/" + code, verdict, verdict,
            detail, plan);
}

const std::vector<Result>& SampleResults() {
  static const std::vector<Result> results = {
      ResultForErrorCode("cmap_get", "CS_ERR_TRY_AGAIN", kPass, "No space.", "a.yaml"),
      ResultForErrorCode("cmap_get", "CS_ERR_LIBRARY", kPass, "Dead.", "b.yaml"),
      ResultForErrorCode("cmap_get", "CS_ERR_LIBRARY/closed", kFail, "expected it", "c.yaml"),
      ResultForErrorCode("cmap_get", "CS_ERR_NOT_EXIST", kKnown, "expected it", "d.yaml"),
      ResultForErrorCode("cmap_finalize", "CS_ERR_TRY_AGAIN", kNotReached, "It asks nobody."),
      ResultForErrorCode("cmap_finalize", "CS_ERR_LIBRARY", kNotReached, "It asks nobody."),
      {.clause = "cmap_get.returns", .property = "dispatch/one", .verdict = kPass},
  };
  return results;
}

TEST(ErrorCodesTable, HasOneRowForEachFunctionAndOneColumnForEachCode) {
  EXPECT_EQ(FormatErrorCodes(SampleResults(), /*details=*/false),
            "                      TRY_AGAIN      LIBRARY\n  cmap_get            observed       "
            "departs\n  cmap_finalize       not reached    not reached\n\n                      "
            "NOT_EXIST\n  cmap_get            departs\n\n  error codes of these functions: 1 "
            "observed, 2 not reached, 2 departs (5 in total)\n");
}

TEST(ErrorCodesTable, CountsAFlakyPair) {
  EXPECT_TRUE(FormatErrorCodes({ResultForErrorCode("cmap_get", "CS_ERR_LIBRARY", kFlaky)}, false)
                  .ends_with(": 1 flaky (1 in total)\n"));
}

TEST(ErrorCodesTable, TellsEachPlanAndEachReasonOnce) {
  const std::string text = FormatErrorCodes(SampleResults(), /*details=*/true);
  EXPECT_NE(text.find("  cmap_get            TRY_AGAIN      observed: No space.\n"
                      "                                     plan: a.yaml\n"),
            std::string::npos)
      << text;
  EXPECT_NE(text.find("  not reached: cmap_finalize: TRY_AGAIN LIBRARY\n    It asks nobody.\n"),
            std::string::npos)
      << text;
}

TEST(ErrorCodesTable, IsEmptyWithoutErrorCodes) {
  EXPECT_EQ(FormatErrorCodes({SampleResults().back()}, /*details=*/true), "");
}

}  // namespace
}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
