// Keeps the last few checkpoints of worlds in memory, for this process and for those that it forks.
//
//   if (const auto kept = store.Find(key)) ... kept->fd() ...
//   if (auto place = store.Reserve(key)) place->MarkComplete();      // when it has been written
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>

#include "sim/core/machine/memory_file.h"

namespace cmapsim {
inline namespace cluster {

class CheckpointStore {
 public:
  // While a lease lives, its file is not given to another checkpoint.
  class Lease {
   public:
    Lease(CheckpointStore& store, size_t index) : store_(store), index_(index) {}
    ~Lease();
    Lease(const Lease&) = delete;
    Lease& operator=(const Lease&) = delete;

    [[nodiscard]] int fd() const { return store_.files_[index_].fd(); }
    // Marks the checkpoint as complete, so that Find returns it.
    void MarkComplete();
    // Marks the checkpoint as unusable, so that Find and Reserve refuse its key.
    void Reject(std::string_view why);

   private:
    CheckpointStore& store_;
    size_t index_;
  };

  CheckpointStore();

  // Null: the store has no complete checkpoint with this key.
  [[nodiscard]] std::unique_ptr<Lease> Find(std::string_view key);
  // Leases an empty file. Null: there is such a checkpoint, another process is making it, it has
  // been rejected, or all files are in use.
  [[nodiscard]] std::unique_ptr<Lease> Reserve(std::string_view key);
  // Why the first checkpoint was rejected, by any process. Empty: none was.
  [[nodiscard]] std::string WhyRejected() const;

 private:
  static constexpr size_t kFiles = 8;
  struct Table;

  // Locks end with their process, so one that is killed leaves none behind.
  bool Lock(size_t index, int type, int command) const;
  [[nodiscard]] bool EmptyIfUnused(size_t index) const;
  void EvictOldest();

  MemoryFile table_file_{"cmapsim-checkpoints"};
  Table* table_;  // null: the store keeps nothing
  std::deque<MemoryFile> files_;
  std::array<bool, kFiles> leased_ = {};  // the files that this process has leased
};

}  // namespace cluster
}  // namespace cmapsim
