#include "conformance/search/findings/call_frames.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace search {

namespace {

TEST(CallFrames, ShortNamesAreTheSameInEachBuild) {
  EXPECT_EQ(ShortNameOf("(anonymous namespace)::Count(int*) [clone .constprop.0]"), "Count");
  EXPECT_EQ(ShortNameOf("app::Table::Add(std::function<void (int)>, std::string) const"),
            "app::Table::Add");
  EXPECT_EQ(ShortNameOf("Less::operator()(int, int)"), "Less::operator()");
  EXPECT_EQ(ShortNameOf("operator()"), "operator()");
  EXPECT_EQ(ShortNameOf("parse.part.0"), "parse");
  EXPECT_EQ(ShortNameOf("app::parse::h0123456789abcdef"), "app::parse");
  EXPECT_EQ(ShortNameOf("app::handle_one_change"), "app::handle_one_change");
  EXPECT_EQ(ShortNameOf("main.(*Node).partition"), "main.(*Node).partition");
}

TEST(CallFrames, AReservedNameWithASourceIsTheUsers) {
  CallStack stack;
  stack.frames = {{"app", 1, 0, "__strlen_avx2", "", 0},
                  {"app", 2, 0, "__list_add", "/src/list.h", 7}};
  EXPECT_EQ(PlaceOf(stack), "__list_add at list.h:7");
}

}  // namespace

}  // namespace search
}  // namespace cmapsim
