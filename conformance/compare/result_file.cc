#include "conformance/compare/result_file.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "conformance/cluster/report/cluster_fields.h"
#include "conformance/cluster/report/cluster_results.h"
#include "conformance/programs/report/program_results.h"
#include "conformance/programs/report/search_fields.h"
#include "conformance/report/junit.h"
#include "sim/core/files/encoding.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace compare {
namespace {

void CheckShard(const ShardIdentity& shard, const std::string& place) {
  if (shard.index < 1 || shard.index > shard.count)
    throw WrongJson(place + ".identity.shard.index: expected a number from 1 to the shard count");
}

void ReadTarget(const nlohmann::json& json, const std::string& place, RecordedTarget& target) {
  if (json.contains("format") && json["format"].is_number() && json["format"] > kResultFormat) {
    throw WrongJson("written by a newer version of cmapsim in format " + json["format"].dump() +
                    ", but this version supports only formats up to " +
                    std::to_string(kResultFormat));
  }
  if (json.contains("search")) {
    throw WrongJson(
        "the file contains results for a program; only `cmapsim report` and `cmapsim compare` can "
        "read such files");
  }
  target.format = 0;
  target.has_ids = json.contains("ids");
  target.has_situations = json.contains("situations");
  JsonReader::ReadAt(json, target, [&place] { return place; });
  CheckShard(target.identity.shard, place);
}

void ReadSearch(const nlohmann::json& json, const std::string& place, RecordedSearch& search) {
  JsonReader::ReadAt(json, search, [&place] { return place; });
  CheckShard(search.identity.shard, place);
  if (search.program.empty()) throw WrongJson(place + ".program: expected a program");
  if (!json["counts"].contains("runs")) throw WrongJson(place + ".counts: runs is missing");
}

// What stands where the parser stopped.
std::string WhyNoJson(std::string_view text, size_t stop) {
  if (text.find_first_not_of(" \t\r\n") == text.npos) return "the file is empty";
  if (stop >= text.size()) return "unexpected end of file";
  std::string_view line = text.substr(stop == 0 ? 0 : text.rfind('\n', stop - 1) + 1);
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  return "syntax error in " + Quoted(TakeTo(line, "\r\n"));
}

}  // namespace

ErrorOr<ResultFile> ReadResults(std::string_view bytes, const std::string& path,
                                ResultKinds kinds) {
  ResultFile file = {path};
  const auto refused = [&file](const std::string& why) {
    const char* const writer = file.searches.empty() ? "check --format=json --output=PATH"
                                                     : "sweep --json=PATH -- PROGRAM";
    return Error(file.path + why + "; expected a file written by `cmapsim " + writer + "`");
  };
  const auto decoded = DecodeText(bytes);
  if (!decoded) return Error(path + ": " + decoded.error());
  const std::string_view text = *decoded;
  try {
    const nlohmann::json json = nlohmann::json::parse(text);
    if (!json.is_array()) return refused(": not a JSON array of targets");
    for (size_t i = 0; i < json.size(); ++i) {
      if (kinds == ResultKinds::kOnlyTargets || !json[i].contains("search")) {
        ReadTarget(json[i], "target " + std::to_string(i + 1), file.targets.emplace_back());
      } else {
        ReadSearch(json[i], "search " + std::to_string(i + 1), file.searches.emplace_back());
      }
    }
  } catch (const nlohmann::json::parse_error& e) {
    const size_t stop = std::min(std::max<size_t>(e.byte, 1) - 1, text.size());
    const auto line = 1 + std::ranges::count(text.substr(0, stop), '\n');
    return refused(":" + std::to_string(line) + ": invalid JSON: " + WhyNoJson(text, stop));
  } catch (const nlohmann::json::exception& e) {
    return refused(std::string(": ") + e.what());
  } catch (const WrongJson& wrong) {
    return refused((wrong.place.empty() ? ": " : ": " + wrong.place + ": ") + wrong.problem);
  }
  return file;
}

std::vector<RecordedTarget> RecordsOf(const CheckResults& check, const ReadTextFn& read) {
  std::vector<RecordedTarget> targets;
  for (RecordedCheck& record : RecordChecks(check, read)) targets.push_back({std::move(record)});
  return targets;
}

std::string FormatJunit(const ResultFile& records) {
  std::string suites;
  for (const RecordedTarget& one : records.targets)
    suites += IsClusterRecord(one) ? SuiteOfClusters(one) : SuitesOfCheck(one);
  for (const RecordedSearch& one : records.searches) suites += SuiteOfSearch(one);
  return JunitDocument(suites);
}

std::string FormatJson(const std::vector<RecordedTarget>& targets,
                       const std::vector<RecordedSearch>& searches) {
  JsonWriter::Json all = JsonWriter::Of(targets);
  for (const RecordedSearch& search : searches) all.push_back(JsonOfSearch(search));
  return TextOfFile(all);
}

nlohmann::ordered_json JsonOfSearch(const RecordedSearch& search) { return JsonWriter::Of(search); }

}  // namespace compare
}  // namespace cmapsim
