#include "sim/plan/client/trace_writer.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>

namespace cmapsim {
inline namespace client {
namespace {

constexpr size_t kCapacity = size_t{3} * 8192;  // the writer keeps two times 8192 bytes free

class TraceWriterTest : public testing::Test {
 protected:
  SharedState shared_{};
  std::string text_ = std::string(kCapacity, '#');
  TraceWriter trace_{&shared_, text_.data(), text_.size()};
};

TEST_F(TraceWriterTest, WordsOfEachLengthAreWhole) {
  std::string expected;
  const std::string letters = "abcdefghijklmnopqrstuvwxyz0123456789";
  for (size_t size = 0; size < 200; size = size < 36 ? size + 1 : size + 41) {
    std::string word;
    while (word.size() < size) word += letters;
    word.resize(size);
    trace_.BeginLine(0, '|').Word(word).Field(word, word).End();
    expected.append("0 | ").append(word).append(" ").append(word);
    expected.append("=").append(word).append("\n");
  }
  EXPECT_EQ(trace_.text(), expected);
}

TEST_F(TraceWriterTest, NumbersAreDecimal) {
  std::string expected;
  for (const int64_t number : {int64_t{0}, int64_t{9}, int64_t{10}, int64_t{99}, int64_t{100},
                               int64_t{-1}, INT64_MIN, INT64_MAX}) {
    trace_.BeginLine(number, '>').Int(number).Named("a", "h", number).End();
    const std::string text = std::to_string(number);
    expected.append(text).append(" > ").append(text).append(" a=h").append(text).append("\n");
  }
  EXPECT_EQ(trace_.text(), expected);
}

// Result writes a line in one step. It must be the same line that its parts make.
TEST_F(TraceWriterTest, ResultWritesTheSameLineAsItsParts) {
  const TraceWriter::CallStart call("pthread_mutex_timedlock");
  for (const Nanos now_ns : {Nanos{0}, Nanos{0}, Nanos{86'400'000'000'000}, Nanos{7}}) {
    trace_.Reset();
    trace_.BeginLine(now_ns, '|')
        .Word("pthread_mutex_timedlock")
        .Int(64)
        .Field("result", -11)
        .End();
    trace_.BeginLine(now_ns, '|').Word("pthread_mutex_timedlock").Field("result", 110).End();
    const std::string expected(trace_.text());
    trace_.Reset();
    trace_.Result(now_ns, call, 64, -11);
    trace_.Result(now_ns, call, 110);
    EXPECT_EQ(trace_.text(), expected);
  }
}

TEST_F(TraceWriterTest, AFullTraceStillTakesItsEnding) {
  const TraceWriter::CallStart call("poll");
  int lines = 0;
  for (; !trace_.full(); ++lines) trace_.Result(0, call, 1, 1);
  const std::string full(trace_.text());
  trace_.Result(0, call, 1);
  trace_.BeginLine(0, '|').Word("more").End();
  EXPECT_EQ(trace_.text(), full);
  EXPECT_EQ(full.size(),
            static_cast<size_t>(lines - 1) * std::string("0 | poll 1 result=1\n").size());
  trace_.BeginLast(5, '=').Word("finished").EndLast();
  EXPECT_EQ(trace_.text(), full + "5 = finished\n");
}

}  // namespace
}  // namespace client
}  // namespace cmapsim
