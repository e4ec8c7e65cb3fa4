#include "testing/fuzz/resources/restart.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/text.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/output.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/resources/own_resources.h"
#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/search/stored_inputs.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The number of a memfd with the bytes of CountersOfSearch, and then one escaped input per line.
constexpr char kResumedVariable[] = "CMAPSIM_FUZZ_RESUMED";

struct ProcessImage {
  std::vector<std::string> arguments;
  std::vector<std::string> variables;
  std::vector<int> descriptors;
  std::chrono::steady_clock::time_point begin = std::chrono::steady_clock::now();
  std::string inherited;  // the content of the memfd

  int64_t inputs = 0;
  uint64_t threads = 0;
  int64_t first_kib = 0;
  std::set<std::string> corpus;
  std::vector<std::string> unmutated;  // what is left of the earlier corpus
  std::string last_mutation;
};

ProcessImage& ThisImage() {
  static auto* const image = new ProcessImage;
  return *image;
}

// A process that libFuzzer has started inherits the evidence again, which others change meanwhile.
std::vector<Memory> CountersOfSearch() {
  std::vector<Memory> parts = {MemoryOf(&SearchSummary::Get().own_counts())};
  if (!IsStartedByEngine()) parts.push_back(MemoryOf(&TheEvidence()));
  return parts;
}

std::vector<char*> PointersTo(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

void RestartSearch(ProcessImage& image) {
  const Engine& engine = TheEngine();
  const int64_t past_s = (std::chrono::steady_clock::now() - image.begin) / std::chrono::seconds(1);
  if (engine.runs >= 0 && image.inputs >= engine.runs) return;
  const auto replace = [&image](const std::string& option, int64_t old, int64_t value) {
    if (old <= 0) return;
    std::ranges::replace(image.arguments, option + std::to_string(old),
                         option + std::to_string(value));
  };
  replace("-runs=", engine.runs, engine.runs - image.inputs);
  replace("-max_total_time=", engine.total_time_s,
          std::max<int64_t>(engine.total_time_s - past_s, 1));
  replace("-seed=", engine.seed, engine.seed + 1);

  std::string state;
  for (const Memory part : CountersOfSearch()) state.append(part.data(), part.size());
  for (const std::string& input : image.corpus) {
    AppendEscaped(input, state);
    state += '\n';
  }
  for (const int fd : NumberedEntriesOf("/proc/self/fd")) {
    if (std::ranges::count(image.descriptors, fd) == 0) fcntl(fd, F_SETFD, FD_CLOEXEC);
  }
  const int memfd = memfd_create("cmapsim-restart", 0);
  if (memfd < 0 || !WriteAll(memfd, state))
    RefuseForResource("a memfd to restart the fuzzer", errno);
  image.variables.emplace_back(kResumedVariable).append("=").append(std::to_string(memfd));

  RestoreStandardError();
  Say("note: restarting the fuzzer to release the sanitizer's internal memory; the search "
      "continues");
  // libFuzzer's timer survives execve(2), and its handler does not.
  constexpr itimerval kOff = {};
  setitimer(ITIMER_REAL, &kOff, nullptr);
  execve("/proc/self/exe", PointersTo(image.arguments).data(), PointersTo(image.variables).data());
  RefuseForResource("the resources to restart the fuzzer", errno);
}

}  // namespace

void RecordStartOfProcess(std::span<char*> arguments) {
  ProcessImage& image = ThisImage();
  if (const char* const given = std::getenv(kResumedVariable)) {
    const int fd = ParseNumber<int>(given).value_or(-1);
    lseek(fd, 0, SEEK_SET);
    image.inherited = ReadAll(fd).value_or("");
    close(fd);
    unsetenv(kResumedVariable);
  }
  image.arguments.assign(arguments.begin(), arguments.end());
  for (char** variable = environ; *variable != nullptr; ++variable)
    image.variables.emplace_back(*variable);
  image.descriptors = NumberedEntriesOf("/proc/self/fd");
  // The listing's own descriptor is closed by now.
  std::erase_if(image.descriptors, [](int fd) { return fcntl(fd, F_GETFD) < 0; });
}

void ResumeSearch() {
  ProcessImage& image = ThisImage();
  const std::string state = std::exchange(image.inherited, {});
  if (state.empty()) return;
  std::string_view rest = state;
  for (const Memory part : CountersOfSearch())
    rest.remove_prefix(rest.copy(part.data(), part.size()));
  while (!rest.empty()) image.corpus.insert(Unescape(TakeTo(rest, "\n")).value_or(""));
  image.unmutated.assign(image.corpus.begin(), image.corpus.end());
}

// It restarts when half of the free memory is used, so that an input still has the other half.
void RestartIfMemoryIsShort(uint64_t threads) {
  constexpr uint64_t kInputsBetweenChecks = 32;
  constexpr int64_t kMostKibOfThread = 8;
  const Engine& engine = TheEngine();
  ProcessImage& image = ThisImage();
  image.threads += threads;
  if (!engine.searches || engine.rss_mib == 0 || image.inputs++ % kInputsBetweenChecks != 0) return;
  const std::vector<int64_t> resident = NumbersIn(FieldOf("/proc/self/status", "VmRSS:"));
  if (resident.empty()) return;
  if (image.first_kib == 0) image.first_kib = resident[0];
  const int64_t grown_kib = resident[0] - image.first_kib;
  const int64_t free_kib = engine.rss_mib * 1024 - image.first_kib;
  // An input of cmapsim-cc leaves nothing behind. Any other target may really be growing.
  const bool is_own =
      SharesEvidence() || std::cmp_less(grown_kib / kMostKibOfThread, image.threads);
  if (!is_own || free_kib <= 0 || grown_kib < free_kib / 2) return;
  // Each new image runs the corpus first, and must get beyond it.
  const size_t repeated = TheStoredInputs().files().size() + image.corpus.size();
  if (std::cmp_greater(image.inputs, 2 * repeated)) return RestartSearch(image);
  if (grown_kib > free_kib / 8 * 7)
    Refuse("the sanitizer's internal memory use is close to -rss_limit_mb; raise that limit");
}

size_t MutateAcrossRestarts(std::span<uint8_t> buffer, size_t size,
                            const std::function<size_t()>& mutate) {
  if (!TheEngine().searches || !TheEngine().paths.empty()) return mutate();
  ProcessImage& image = ThisImage();
  auto* const bytes = reinterpret_cast<char*>(buffer.data());
  // libFuzzer passes either an input of its corpus, or the last result again.
  if (size > 0 && image.last_mutation != std::string_view(bytes, size))
    image.corpus.emplace(bytes, size);
  if (image.unmutated.empty()) {
    size = mutate();
  } else {
    size = image.unmutated.back().copy(bytes, buffer.size());
    image.unmutated.pop_back();
  }
  image.last_mutation.assign(bytes, size);
  return size;
}

}  // namespace fuzz
}  // namespace cmapsim
