#include "conformance/compare/omissions.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace compare {
namespace {

// The end of ShardIdentity::search for a sweep that injects only some of its faults.
constexpr std::string_view kSampleMark = " (a sample)";
// These name the tested build, or do not choose the kind of runs. Any option that none of the three
// lists has must be the same in both searches.
constexpr std::string_view kNeutralOptions[] = {"--library",
                                                "--corosync-library-dir",
                                                "--other-library-dir",
                                                "--reference",
                                                "--baseline",
                                                "--seed",
                                                "--cases",
                                                "--runs",
                                                "--for",
                                                "--shard",
                                                "--snapshot",
                                                "--strict",
                                                "--margins",
                                                "--each-failure"};
constexpr std::string_view kWideningOptions[] = {"--pairs", "--unfair", "--every-point",
                                                 "--wrong-service"};
constexpr std::string_view kNarrowingOptions[] = {"--faults", "--clause", "--documented-only"};
// The roles of the files that decide what is run and what is a finding.
constexpr std::string_view kDecisiveInputs[] = {"plan", "--plan", "--config", "--expectations",
                                                "--check"};

std::string_view OptionNameIn(std::string_view word) { return word.substr(0, word.find('=')); }

struct SearchWords {
  std::vector<std::string> options;    // with the subcommand
  std::vector<std::string> arguments;  // of the program
};

SearchWords SplitSearch(std::string_view text, SearchSubject subject) {
  const std::vector<std::string> words = SplitWords(text);
  const auto dashes = std::ranges::find(words, "--");
  SearchWords split = {{words.begin(), dashes}, {}};
  if (words.end() - dashes > 2) split.arguments.assign(dashes + 2, words.end());
  for (std::string& option : split.options) {
    if (OptionNameIn(option) == "--corosync") option = "--corosync";
  }
  // For a program, --corosync replaces the simulated service. A cluster always has a daemon.
  std::erase_if(split.options, [subject](const std::string& word) {
    const std::string_view name = OptionNameIn(word);
    return IsListed(name, kNeutralOptions) ||
           (subject == SearchSubject::kCluster && name == "--corosync");
  });
  return split;
}

}  // namespace

std::string OmissionByOptions(const Identity& before, const Identity& after,
                              SearchSubject subject) {
  // Results of earlier versions have only the whole command.
  const bool has_searches = !before.shard.search.empty() && !after.shard.search.empty();
  const auto words_of = [&](const Identity& one) {
    std::string_view text = has_searches ? one.shard.search : one.command;
    if (!has_searches) static_cast<void>(TakeTo(text, " "));
    if (text.ends_with(kSampleMark)) text.remove_suffix(kSampleMark.size());
    return SplitSearch(text, subject);
  };
  if (after.shard.search.ends_with(kSampleMark)) return "it injected only a sample of the faults";
  const SearchWords old = words_of(before);
  const SearchWords now = words_of(after);
  for (const std::string& word : now.options) {
    // A result does not say which findings --again has repeated.
    const bool is_new = !IsListed(word, old.options) || OptionNameIn(word) == "--again";
    if (is_new && !IsListed(OptionNameIn(word), kWideningOptions)) return "it uses " + word;
  }
  for (const std::string& word : old.options) {
    if (!IsListed(word, now.options) && !IsListed(OptionNameIn(word), kNarrowingOptions))
      return "it does not use " + word;
  }
  return old.arguments == now.arguments ? "" : "the program has different arguments";
}

std::string OmissionByInputs(const Identity& before, const Identity& after) {
  for (const FileIdentity& old : before.shard.inputs) {
    const auto is_same = [&old](const FileIdentity& one) {
      return one.role == old.role && one.sha256 == old.sha256;
    };
    if (IsListed(old.role, kDecisiveInputs) && std::ranges::none_of(after.shard.inputs, is_same))
      return old.path + " has changed, or is not used";
  }
  return {};
}

}  // namespace compare
}  // namespace cmapsim
