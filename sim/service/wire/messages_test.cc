#include "sim/service/wire/messages.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <string>

#include "sim/service/wire/setup.h"

namespace cmapsim::wire {
namespace {

std::string RequestBytes(int32_t id, size_t size) {
  std::string bytes(size, '\0');
  Store<int32_t>(bytes.data(), 0, id);
  Store<int32_t>(bytes.data(), 8, static_cast<int32_t>(size));
  return bytes;
}

void PutName(std::string& bytes, std::string_view name) {
  Store<uint16_t>(bytes.data(), 16, static_cast<uint16_t>(name.size()));
  std::memcpy(bytes.data() + 24, name.data(), name.size());
}

TEST(MessagesTest, AKeyEndsAtItsFirstNul) {
  std::string bytes = RequestBytes(1, 280);
  PutName(bytes, std::string_view("ab\0cd", 5));
  EXPECT_EQ(ParseRequest(bytes).key, "ab");
}

TEST(MessagesTest, AGetReplyHasTheSizeThatTheClientAskedFor) {
  std::string reply;
  EncodeGetReply(cmap::CsError::kOk, {ValueType::kBinary, "abc"}, 10, reply);
  EXPECT_EQ(reply.size(), 50U);
  EXPECT_EQ(Load<uint64_t>(reply.data(), 24), 3U);
  EncodeGetReply(cmap::CsError::kNotExist, {}, 10, reply);
  EXPECT_EQ(reply.size(), 40U);
  EXPECT_EQ(Load<int32_t>(reply.data(), 16), 12);
}

RC_GTEST_PROP(MessagesTest, AnyBytesCanBeRead, (const std::string& bytes)) {
  const Request r = ParseRequest(bytes);
  RC_ASSERT(r.value.size() <= bytes.size());
  RC_ASSERT(r.key.size() <= bytes.size());
}

}  // namespace
}  // namespace cmapsim::wire
