#include "conformance/cluster/run/checkpoint_store.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <string>

namespace cmapsim {
inline namespace cluster {
namespace {

void Store(CheckpointStore& store, const std::string& key) {
  const auto lease = store.Reserve(key);
  ASSERT_NE(lease, nullptr);
  ASSERT_EQ(pwrite(lease->fd(), key.data(), key.size(), 0), std::ssize(key));
  lease->MarkComplete();
}

TEST(CheckpointStoreTest, HasWhatAChildHasFinishedAndNotWhatOneHasBegun) {
  CheckpointStore store;
  const pid_t child = fork();
  if (child == 0) {
    Store(store, "whole");
    _exit(store.Reserve("half").release() == nullptr ? 1 : 0);
  }
  int status = -1;
  waitpid(child, &status, 0);
  ASSERT_EQ(status, 0);
  EXPECT_NE(store.Find("whole"), nullptr);
  EXPECT_EQ(store.Find("half"), nullptr);
}

TEST(CheckpointStoreTest, DropsTheOldestThatIsNotInUse) {
  CheckpointStore store;
  Store(store, "in use");
  const auto lease = store.Find("in use");
  for (int i = 0; i < 20; ++i) Store(store, std::to_string(i));
  EXPECT_EQ(lseek(lease->fd(), 0, SEEK_END), 6);
  EXPECT_EQ(store.Find("0"), nullptr);
  EXPECT_NE(store.Find("19"), nullptr);
}

TEST(CheckpointStoreTest, NeverOffersAgainWhatWasRejected) {
  CheckpointStore store;
  Store(store, "bad");
  store.Find("bad")->Reject("so");
  EXPECT_EQ(store.WhyRejected(), "so");
  EXPECT_EQ(store.Find("bad"), nullptr);
  EXPECT_EQ(store.Reserve("bad"), nullptr);
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
