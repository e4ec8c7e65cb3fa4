#include "testing/fuzz/search/missed_code.h"

#include <netdb.h>
#include <sys/un.h>

#include <array>
#include <cerrno>

#include "sim/core/lists.h"
#include "sim/runtime/elf/loaded_file.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/search/evidence.h"
#include "testing/fuzz/search/forks.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/search/search_summary.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// "/run/app.socket", "@abstract" or "192.0.2.1 port 5403"
std::string NameOfPeer(const sockaddr* address, socklen_t size) {
  if (address->sa_family == AF_UNIX) {
    const std::string_view path(reinterpret_cast<const sockaddr_un*>(address)->sun_path,
                                size - offsetof(sockaddr_un, sun_path));
    const bool is_abstract = path.starts_with('\0');
    return std::string(is_abstract ? "@" : "").append(cmap::BeforeNul(path.substr(is_abstract)));
  }
  std::array<char, 64> host = {};
  std::array<char, 8> port = {};
  if (getnameinfo(address, size, host.data(), host.size(), port.data(), port.size(),
                  NI_NUMERICHOST | NI_NUMERICSERV) != 0)
    return "an address of family " + std::to_string(address->sa_family);
  return std::string(host.data()) + " port " + port.data();
}

// cmapsim-cc leaves this text in what it links, before the name of each such object.
std::vector<std::string> FindUninstrumentedObjects() {
  constexpr std::string_view kMarker = "cmapsim-uninstrumented:";
  std::vector<std::string> names;
  for (const LoadedFile& file : LoadedFile::All()) {
    // The linker puts notes into the first segment.
    const Memory first = file.IsNamed("libcmapsim_") ? Memory() : file.Segments().front();
    const std::string_view all(first.data(), first.size());
    for (size_t at = all.find(kMarker); at != all.npos; at = all.find(kMarker, at + 1))
      AddIfNew(std::string(cmap::BeforeNul(all.substr(at + kMarker.size()))), names);
  }
  return names;
}

}  // namespace

void RecordReachOfInput(const TestedByInput& input) {
  Evidence& all = TheEvidence();
  // A fault does not count, because it may only postpone the error, or stop the program first.
  if (!input.has_error && !input.had_fault) all.has_input_without_error = true;
  if (BothSidesCallLibcmap()) all.has_calls_on_both_sides = true;
  if (const SearchSummary& summary = SearchSummary::Get(); summary.has_given_keys())
    (summary.has_seen_key() ? all.has_read_given_key : all.has_unread_keys) = true;
}

int ConnectAndRecordRefusal(int fd, const sockaddr* address, socklen_t size) {
  RunningInput* const input = RunningInput::Current();
  if (!InClient() || input == nullptr || !input->bytes().empty() || IsTryingForkSides())
    return connect(fd, address, size);
  const Pretended& pretended = input->host().pretended();
  const uint32_t before = pretended.count(Pretence::kRefusedConnection);
  const int result = connect(fd, address, size);
  if (result == 0 || pretended.count(Pretence::kRefusedConnection) == before) return result;
  const int error = errno;
  const HarnessScope harness;
  std::string peers(TheEvidence().refused_peers.view());
  const std::string name = NameOfPeer(address, size);
  if ((", " + peers + ", ").find(", " + name + ", ") == peers.npos) AddListed(peers, name);
  TheEvidence().refused_peers.Set(peers);
  errno = error;
  return result;
}

std::vector<std::string> SignsOfMissedCode() {
  const Evidence& all = TheEvidence();
  std::vector<std::string> signs;
  if (!all.failed_start.view().empty() && !all.has_input_without_error) {
    const std::string peers(all.refused_peers.view());
    signs.push_back("the run without faults " + std::string(all.failed_start.view()) +
                    ", and runs with other key values also failed; " +
                    (peers.empty() ? "check the program's arguments, keys and files"
                                   : "these connections were refused: " + peers));
  }
  if (all.awaiting_child > 0) {
    signs.push_back("in " + std::to_string(all.awaiting_child) +
                    " of the inputs, the program waited for a child process, but the fuzzer does "
                    "not run child processes");
  }
  if (all.has_calls_on_both_sides)
    signs.emplace_back(
        "both the parent and the child call corosync after a fork, but the fuzzer runs only one of "
        "them");
  if (all.has_unread_keys && !all.has_read_given_key)
    signs.emplace_back(
        "the client read none of the keys in `keys`, so fuzzing their values had no effect");
  static const auto& objects = *new std::vector<std::string>(
      SharesEvidence() ? FindUninstrumentedObjects() : std::vector<std::string>());
  if (!objects.empty()) {
    signs.push_back("the code in " + Few(objects, 8) +
                    " is not instrumented, because it was built with another compiler; rebuild all "
                    "objects with cmapsim-cc");
  }
  return signs;
}

}  // namespace fuzz
}  // namespace cmapsim
