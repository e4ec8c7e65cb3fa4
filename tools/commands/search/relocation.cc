#include "tools/commands/search/relocation.h"

#include <fmt/format.h>

#include <filesystem>
#include <string_view>
#include <vector>

#include "conformance/cluster/plan/plan_text.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/core/sha256.h"
#include "tools/commands/core/target/library.h"

namespace cmapsim {
inline namespace tools {
namespace {

using Path = std::filesystem::path;
using Moves = std::map<std::string, std::string>;

struct KeptPlan {
  std::string* path;
  std::string* text;
  std::vector<std::string*> commands;
  std::string file_in_path = {};  // if the path is that of a directory
};

std::vector<KeptPlan> PlansStoredIn(RecordedTarget& target) {
  std::vector<KeptPlan> plans;
  if (!IsClusterRecord(target)) {
    for (ExamplePlan& plan : target.plans)
      plans.push_back({&plan.plan, &plan.text, {&plan.replay}});
  }
  for (ClusterFinding& one : target.clusters.findings)
    plans.push_back({&one.path, &one.plan, {&one.replay}});
  for (FailureRow& row : target.clusters.table.rows)
    plans.push_back({&row.path, &row.plan, {&row.replay}});
  return plans;
}

std::vector<KeptPlan> PlansStoredIn(RecordedSearch& search) {
  std::vector<KeptPlan> plans;
  for (ProgramCause& one : search.findings) {
    plans.push_back({&one.path,
                     &one.texts.plan,
                     {&one.texts.again, &one.texts.debug},
                     search.concerns_library ? "" : "/plan.yaml"});
  }
  return plans;
}

// Replaces whole words. `quote` makes the word of a path.
void ReplacePaths(const Moves& moves, std::string (*quote)(std::string_view), std::string& text) {
  constexpr std::string_view kBetween = " \n=,{}[]";
  const auto is_between = [&](size_t at) {
    return at >= text.size() || kBetween.find(text[at]) != kBetween.npos;
  };
  for (const auto& [from, to] : moves) {
    const std::string old_word = quote(from);
    const std::string new_word = quote(to);
    for (size_t at = 0; (at = text.find(old_word, at)) != text.npos; ++at) {
      if (!is_between(at - 1) || !is_between(at + old_word.size())) continue;
      text.replace(at, old_word.size(), new_word);
      at += new_word.size() - 1;
    }
  }
}

}  // namespace

std::string Relocation::FindLocalCopy(const FileIdentity& file, const std::string& directory,
                                      const std::string& result_path) {
  const Path path = file.path;
  std::vector<Path> places;
  for (const Path& base : {Path(), Path(result_path).parent_path()}) {
    places.push_back(base / path.lexically_relative(directory));
    places.push_back(base / path.filename());
  }
  // Try the original path last if it is in the worker's directory, which may be removed soon.
  places.insert(file.path.starts_with(directory + "/") ? places.end() : places.begin(), path);
  for (const Path& place : places) {
    std::error_code error;
    if (!std::filesystem::is_regular_file(place, error)) continue;
    const auto [hash, is_new] = hashes_.try_emplace(place);
    if (is_new) hash->second = FileSha256(place);
    if (hash->second == file.sha256) return std::filesystem::absolute(place).lexically_normal();
  }
  return {};
}

template <typename Record>
void Relocation::RewritePaths(const std::string& result_path, Record& shard) {
  ShardIdentity& own = shard.identity.shard;
  Moves moves;
  std::vector<std::string> lost;
  for (const auto* const files : {&shard.identity.files, &own.inputs}) {
    for (const FileIdentity& file : *files) {
      const std::string found = FindLocalCopy(file, own.directory, result_path);
      if (found.empty()) lost.push_back(file.path);
      // Map the parent directories too, because a command may name the directory of a build.
      for (Path from = file.path, to = found; from != to && to.has_filename();
           from = from.parent_path(), to = to.parent_path()) {
        moves.emplace(from, to);
        if (from.filename() != to.filename()) break;
      }
    }
  }
  const auto move_command = [&](const Moves& paths, std::string& command) {
    if (command.starts_with(own.program + " "))
      command.replace(0, own.program.size(), OwnCommand());
    ReplacePaths(paths, &ShellWord, command);
  };
  move_command(moves, own.command);
  std::string all_hashes = own.search;
  for (const FileIdentity& file : own.inputs) all_hashes += file.sha256;
  for (const FileIdentity& file : shard.identity.files) all_hashes += file.sha256;
  if constexpr (requires { shard.target; }) all_hashes += shard.target.name;
  const std::string directory =
      fmt::format("{}/merged-{}/shard-{}-of-{}/", findings_, Sha256Hex(all_hashes).substr(0, 8),
                  own.index, own.count);
  FileNames names;
  for (const KeptPlan& plan : PlansStoredIn(shard)) {
    Moves paths = moves;
    const std::string old_path = *plan.path;
    // Plans in fixtures/ keep their paths, because each installation has them.
    if (!old_path.empty() && !plan.text->empty() && !old_path.starts_with("fixtures/")) {
      *plan.path = directory + names.Of(Path(old_path).filename());
      moved_.emplace(*plan.path, old_path);
      const Path there = Path(own.directory) / (old_path + plan.file_in_path);
      paths[there] = paths[there.lexically_normal()] =
          std::filesystem::absolute(*plan.path + plan.file_in_path).lexically_normal();
    }
    if constexpr (requires { shard.results; }) {
      for (Result& one : shard.results) one.plan = one.plan == old_path ? *plan.path : one.plan;
      for (CheckCause& one : shard.causes) one.plan = one.plan == old_path ? *plan.path : one.plan;
    }
    ReplacePaths(moves, &FormatScalar, *plan.text);
    for (std::string* const command : plan.commands) move_command(paths, *command);
    for (const std::string& path : lost) {
      if ((*plan.text + *plan.commands.front()).find(path) != std::string::npos)
        AddIfNew(path, missing_);
    }
  }
}

template <typename Record>
void Relocation::CollectPlansToWrite(Record& merged) {
  for (const KeptPlan& plan : PlansStoredIn(merged)) {
    if (moved_.contains(*plan.path)) kept_[*plan.path + plan.file_in_path] = *plan.text;
  }
}

void Relocation::WritePlans() const {
  for (const std::string& path : missing_) {
    Inform("cmapsim: note: a plan or its command refers to " + path +
           ", which is missing or different on this machine");
  }
  for (const auto& [path, text] : kept_) {
    if (auto written = WriteFindingFile(path, text); !written)
      return Inform(
          "cmapsim: note: the plans could not be extracted to files, so they are available only in "
          "the report: " +
          written.error());
  }
}

template void Relocation::RewritePaths(const std::string&, RecordedTarget&);
template void Relocation::RewritePaths(const std::string&, RecordedSearch&);
template void Relocation::CollectPlansToWrite(RecordedTarget&);
template void Relocation::CollectPlansToWrite(RecordedSearch&);

}  // namespace tools
}  // namespace cmapsim
