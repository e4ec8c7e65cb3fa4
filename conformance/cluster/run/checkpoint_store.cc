#include "conformance/cluster/run/checkpoint_store.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <functional>
#include <numeric>

namespace cmapsim {
inline namespace cluster {
namespace {

// The limit for all files together. Beyond it, the least recently used ones are emptied.
constexpr int64_t kMostStoredBytes = int64_t{1} << 30;

// The hash is never 0, which marks an unused row.
size_t HashOfKey(std::string_view key) { return std::hash<std::string_view>()(key) | 1; }

}  // namespace

// A lock on byte i of the table's file guards checkpoint i. One on byte kFiles guards the table.
struct CheckpointStore::Table {
  struct Row {
    size_t key;
    bool is_whole;
    uint64_t used;  // the value of `uses` at the last use
  };
  std::array<Row, kFiles> rows;
  uint64_t uses;
  size_t rejections;
  std::array<size_t, 256> rejected;  // the hashes of the last rejected keys
  std::array<char, 256> why_rejected;

  // The indices of the rows, the least recently used first.
  [[nodiscard]] std::array<size_t, kFiles> RowsOldestFirst() const {
    std::array<size_t, kFiles> order = {};
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {}, [this](size_t index) { return rows[index].used; });
    return order;
  }

  class Guard {
   public:
    explicit Guard(const CheckpointStore& store) : store_(store) {
      while (!store_.Lock(kFiles, F_WRLCK, F_SETLKW) && errno == EINTR) {
      }
    }
    ~Guard() { store_.Lock(kFiles, F_UNLCK, F_SETLK); }
    Guard(const Guard&) = delete;
    Guard& operator=(const Guard&) = delete;

   private:
    const CheckpointStore& store_;
  };
};

CheckpointStore::CheckpointStore()
    : table_(reinterpret_cast<Table*>(table_file_.Map(sizeof(Table)))) {
  while (files_.size() < kFiles) {
    if (files_.emplace_back("cmapsim-world").fd() < 0) table_ = nullptr;
  }
}

bool CheckpointStore::Lock(size_t index, int type, int command) const {
  struct flock lock = {};
  lock.l_type = static_cast<short>(type);
  lock.l_start = static_cast<off_t>(index);
  lock.l_len = 1;
  return fcntl(table_file_.fd(), command, &lock) == 0;
}

bool CheckpointStore::EmptyIfUnused(size_t index) const {
  if (leased_[index] || !Lock(index, F_WRLCK, F_SETLK)) return false;
  table_->rows[index] = {};
  return ftruncate(files_[index].fd(), 0) == 0;
}

void CheckpointStore::EvictOldest() {
  constexpr int64_t kBlock = 512;
  const std::array<size_t, kFiles> order = table_->RowsOldestFirst();
  int64_t bytes = 0;
  for (auto index = order.rbegin(); index != order.rend(); ++index) {
    struct stat status = {};
    fstat(files_[*index].fd(), &status);
    bytes += status.st_blocks * kBlock;
    if (bytes > kMostStoredBytes && EmptyIfUnused(*index)) Lock(*index, F_UNLCK, F_SETLK);
  }
}

std::unique_ptr<CheckpointStore::Lease> CheckpointStore::Find(std::string_view key) {
  if (table_ == nullptr) return nullptr;
  const Table::Guard guard(*this);
  auto* const row = std::ranges::find(table_->rows, HashOfKey(key), &Table::Row::key);
  const auto index = static_cast<size_t>(row - table_->rows.begin());
  if (index == kFiles || !row->is_whole || !Lock(index, F_RDLCK, F_SETLK)) return nullptr;
  row->used = ++table_->uses;
  leased_[index] = true;
  return std::make_unique<Lease>(*this, index);
}

std::unique_ptr<CheckpointStore::Lease> CheckpointStore::Reserve(std::string_view key) {
  if (table_ == nullptr) return nullptr;
  const Table::Guard guard(*this);
  const size_t hash = HashOfKey(key);
  if (std::ranges::count(table_->rows, hash, &Table::Row::key) != 0 ||
      std::ranges::count(table_->rejected, hash) != 0) {
    return nullptr;
  }
  for (const size_t index : table_->RowsOldestFirst()) {
    if (!EmptyIfUnused(index)) continue;
    table_->rows[index] = {hash, false, ++table_->uses};
    leased_[index] = true;
    return std::make_unique<Lease>(*this, index);
  }
  return nullptr;
}

std::string CheckpointStore::WhyRejected() const {
  if (table_ == nullptr) return "the shared memory for checkpoints could not be created";
  const Table::Guard guard(*this);
  return table_->why_rejected.data();
}

CheckpointStore::Lease::~Lease() {
  store_.leased_[index_] = false;
  store_.Lock(index_, F_UNLCK, F_SETLK);
}

void CheckpointStore::Lease::MarkComplete() {
  const Table::Guard guard(store_);
  store_.table_->rows[index_].is_whole = true;
  store_.Lock(index_, F_RDLCK, F_SETLK);
  store_.EvictOldest();
}

void CheckpointStore::Lease::Reject(std::string_view why) {
  const Table::Guard guard(store_);
  Table& table = *store_.table_;
  if (table.rejections == 0) why.copy(table.why_rejected.data(), table.why_rejected.size() - 1);
  table.rejected[table.rejections++ % table.rejected.size()] = table.rows[index_].key;
  table.rows[index_] = {};
}

}  // namespace cluster
}  // namespace cmapsim
