#include "conformance/cluster/run/coverage.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdint>
#include <cstring>
#include <filesystem>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/world_host.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The format is that of GCC's gcov-io.h, which clang writes too.
constexpr uint32_t kArcsTag = 0x01a10000;
constexpr uint32_t kSummaryTag = 0xa1000000;

struct CounterRecord {
  uint32_t tag;
  std::string data;
};
struct CounterFile {
  std::string head;  // with the stamp of the build
  size_t unit;       // of the lengths of records, in bytes
  std::vector<CounterRecord> records = {};
};

template <typename Number>
Number NumberAt(std::string_view bytes, size_t at) {
  Number number = 0;
  bytes.copy(reinterpret_cast<char*>(&number), sizeof number, at);
  return number;
}

template <typename Number>
void AddAt(std::string& sum, std::string_view added, size_t at) {
  const Number both = NumberAt<Number>(sum, at) + NumberAt<Number>(added, at);
  std::memcpy(sum.data() + at, &both, sizeof both);
}

std::optional<CounterFile> ParseCounters(std::string_view bytes) {
  constexpr size_t kMostZeros = 1 << 28;
  if (bytes.size() < 16 || !bytes.starts_with("adcg")) return std::nullopt;
  // Bytes 4 to 7 are GCC's version, backwards: "B22*" is 12.2. From GCC 12 on, the head is longer,
  // and lengths are in bytes and not in words.
  const bool is_new = bytes[7] > 'B' || (bytes[7] == 'B' && bytes[6] >= '2');
  CounterFile file = {std::string(bytes.substr(0, is_new ? 16 : 12)), is_new ? 1U : 4U};
  for (bytes.remove_prefix(file.head.size()); bytes.size() >= 8;) {
    const auto tag = NumberAt<uint32_t>(bytes, 0);
    const int64_t length = NumberAt<int32_t>(bytes, 4);
    const size_t size = static_cast<size_t>(std::abs(length)) * file.unit;
    bytes.remove_prefix(8);
    if (tag == 0) break;
    if (size > (length < 0 ? kMostZeros : bytes.size())) return std::nullopt;
    // A negative length means that the record has `size` zero bytes, which are not stored.
    file.records.push_back(
        {tag, length < 0 ? std::string(size, '\0') : std::string(bytes.substr(0, size))});
    if (length > 0) bytes.remove_prefix(size);
  }
  return file;
}

// The bytes of a .gcda file with the counters of both. If they are of different builds, `added`.
std::string MergeCounters(std::string_view old, std::string_view added) {
  const auto first = ParseCounters(old);
  auto sum = ParseCounters(added);
  if (!first || !sum || first->head != sum->head || first->records.size() != sum->records.size()) {
    return std::string(added);
  }
  std::string bytes = sum->head;
  for (size_t i = 0; i < sum->records.size(); ++i) {
    auto& [tag, data] = sum->records[i];
    const CounterRecord& other = first->records[i];
    if (tag != other.tag || data.size() != other.data.size()) return std::string(added);
    if (tag == kSummaryTag && data.size() >= 4) AddAt<uint32_t>(data, other.data, 0);  // run count
    for (size_t at = 0; tag == kArcsTag && at + 8 <= data.size(); at += 8) {
      AddAt<uint64_t>(data, other.data, at);
    }
    for (const uint32_t word : {tag, static_cast<uint32_t>(data.size() / sum->unit)}) {
      bytes.append(reinterpret_cast<const char*>(&word), sizeof word);
    }
    bytes += data;
  }
  return bytes.append(4, '\0');
}

// Adds the counters to a .gcda file. It locks the file as libgcov does, because other processes may
// write to it at the same time.
ErrorOr<void> AddToFile(const std::filesystem::path& path, std::string_view added) {
  std::error_code error;
  std::filesystem::create_directories(path.parent_path(), error);
  const int fd = open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
  const auto old = fd >= 0 && lockf(fd, F_LOCK, 0) == 0 ? ReadAll(fd) : Error("");
  ErrorOr<void> done;
  if (!old || ftruncate(fd, 0) != 0 || lseek(fd, 0, SEEK_SET) != 0 ||
      !WriteAll(fd, MergeCounters(*old, added))) {
    done = SystemError("writing the coverage to " + path.string());
  }
  if (fd >= 0) close(fd);
  return done;
}

// Returns where a .gcda file belongs, by GCOV_PREFIX and GCOV_PREFIX_STRIP as in gcov(1). `named`
// is the absolute path that the compiler gave it, without the first slash.
std::filesystem::path PlaceOfCounters(std::string_view named) {
  const char* const prefix = std::getenv("GCOV_PREFIX");
  const unsigned stripped = ParseNumber<unsigned>(OwnVariable("GCOV_PREFIX_STRIP")).value_or(0);
  for (unsigned i = 0; i < stripped && named.find('/') != named.npos; ++i) {
    named.remove_prefix(named.find('/') + 1);
  }
  const bool has_prefix = prefix != nullptr && *prefix != '\0';
  return std::filesystem::path(has_prefix ? prefix : stripped > 0 ? "." : "/") / named;
}

}  // namespace

CoverageOfRun::CoverageOfRun() : directory_("/tmp/cmapsim-coverage-XXXXXX") {
  if (mkdtemp(directory_.data()) == nullptr) directory_.clear();
  chmod(directory_.c_str(), S_IRWXU);  // whatever the umask is
}

CoverageOfRun::~CoverageOfRun() {
  if (!directory_.empty()) RemoveTree(directory_);
}

ErrorOr<void> CoverageOfRun::Save() const {
  std::error_code error;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory_, error)) {
    const std::string path = entry.path();
    const std::string added = path.ends_with(".gcda") ? ReadWhole(path).value_or("") : "";
    if (!ParseCounters(added)) continue;
    auto saved = AddToFile(PlaceOfCounters(path.substr(directory_.size() + 1)), added);
    if (!saved) return saved;
  }
  return {};
}

}  // namespace cluster
}  // namespace cmapsim
