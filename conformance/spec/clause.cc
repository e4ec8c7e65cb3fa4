#include "conformance/spec/clause.h"

#include <algorithm>
#include <utility>

#include "conformance/spec/clause_pattern.h"
#include "conformance/spec/embedded.h"
#include "conformance/spec/packed/packed_yaml.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/yaml_tree.h"

namespace cmapsim {
inline namespace spec {

extern const EmbeddedTexts kPackedClauses;

namespace {

constexpr std::string_view kHeader = "cmap.h.";
constexpr std::string_view kShortcuts = ".shortcuts.";
constexpr std::string_view kSharedFile = "shared.yaml";
constexpr std::string_view kLevels[] = {"must", "should", "undocumented"};  // by ClauseLevel

// Returns "cmap_get" for "cmap_get(3)", and "cmap.h" for "corosync/cmap.h".
std::string BareName(const std::string& page) {
  const size_t slash = page.rfind('/');
  const size_t begin = slash == std::string::npos ? 0 : slash + 1;
  return page.substr(begin, page.find('(') - begin);
}

// Counts the fields that say how the clause is judged.
int CountVerdictSources(const Clause& clause) {
  return (clause.judged_as.empty() ? 0 : 1) + (clause.offered.empty() ? 0 : 1) +
         (clause.not_judged.empty() ? 0 : 1);
}

// Replaces `word` in all texts below `node`.
void ReplacePlaceholder(YamlNode& node, std::string_view word, std::string_view value) {
  for (size_t at = 0; (at = node.text.find(word, at)) != std::string::npos; at += value.size()) {
    node.text.replace(at, word.size(), value);
  }
  for (YamlNode& child : node.children) ReplacePlaceholder(child, word, value);
}

// Returns the fields of an entry and of one of its rows, with the row's words filled in. If both
// have a field, the entry's holds.
YamlNode MergeEntryWithRow(const YamlNode& entry, const YamlNode& row, const std::string& page) {
  YamlNode clause = {YamlNode::Kind::kMap, entry.line, entry.column, {}, {}};
  std::vector<std::pair<std::string, std::string>> words = {{"$page", BareName(page)}};
  for (const YamlNode* map : {&entry, &row}) {
    for (size_t i = 0; i + 1 < map->children.size(); i += 2) {
      const YamlNode& name = map->children[i];
      const YamlNode& value = map->children[i + 1];
      if (name.text.starts_with('$')) {
        words.emplace_back(name.text, value.text);
      } else if (name.text != "each" && name.text != "shared" &&
                 (map == &entry || FieldReader(entry, "").Find(name.text) == nullptr)) {
        clause.children.insert(clause.children.end(), {name, value});
      }
    }
  }
  for (const auto& [word, value] : words) ReplacePlaceholder(clause, word, value);
  return clause;
}

// Returns the clauses that an entry stands for. None: it names rows that do not exist.
std::vector<YamlNode> ClausesOf(const YamlNode& entry, const YamlNode& shared,
                                const std::string& page) {
  FieldReader fields(entry, "");
  const std::string list = fields.TextOr("shared", "");
  if (list.empty() && fields.Find("each") == nullptr) return {entry};
  std::vector<YamlNode> clauses;
  for (const YamlNode* row :
       list.empty() ? fields.Maps("each") : FieldReader(shared, kSharedFile).Maps(list)) {
    clauses.push_back(MergeEntryWithRow(entry, *row, page));
  }
  return clauses;
}

using Pages = decltype(Clause::fails_in);

Pages ReadFailsIn(FieldReader& fields, const Pages& usual) {
  const std::vector<std::string> words = fields.TextsOrNone("fails_in");
  if (words.empty()) return usual;
  std::vector<Page> pages;
  for (const std::string& word : words) {
    if (word == "any plan") return std::nullopt;
    if (const auto op = ParseOp(word)) {
      pages.push_back(PageOf(*op));
    } else if (word != "own cases") {
      fields.Refuse("fails_in", "expected the name of an operation, \"own cases\" or \"any plan\"");
    }
  }
  return pages;
}

ErrorOr<Clause> ReadClause(const YamlNode& node, const std::string& page,
                           std::string_view usual_level, const Pages& usual_pages,
                           std::string_view file) {
  FieldReader fields(node, file);
  Clause clause;
  clause.id = fields.Text("id");
  clause.page = fields.TextOr("page", page);
  clause.place = fields.Text("place");
  clause.text = fields.Text("text");
  const auto* const level = std::ranges::find(kLevels, fields.TextOr("level", usual_level));
  if (level == std::end(kLevels))
    fields.Refuse("level", "expected \"must\", \"should\" or \"undocumented\"");
  clause.level = static_cast<ClauseLevel>(level - kLevels);
  clause.sentence = fields.TextOr("sentence", "");
  clause.sha256 = fields.TextOr("sha256", "");
  const bool of_page = !clause.page.empty();
  if (of_page && clause.sha256.size() != 64)
    fields.Refuse("sha256", "expected 64 hexadecimal digits");
  if (of_page && !clause.id.starts_with(BareName(clause.page) + ".")) {
    fields.Refuse("id", "the id must start with the name of the clause's manual page");
  }
  clause.judged_as = fields.TextsOrNone("judged_as");
  clause.fails_in = ReadFailsIn(fields, usual_pages);
  clause.offered = fields.TextOr("offered", "");
  clause.not_judged = fields.TextOr("not_judged", "");
  if ((clause.id + clause.place + clause.text).find('$') != std::string::npos) {
    fields.Refuse("id", "the clause uses an undefined $ placeholder");
  }
  if (CountVerdictSources(clause) > 1) {
    fields.Refuse("id", "judged_as, offered and not_judged are mutually exclusive");
  }
  if (auto error = fields.Finish()) return Error(*error);
  return clause;
}

// Checks that the clauses in `judged_as` exist and are exercised themselves.
ErrorOr<void> CheckJudgedAs(const ClauseRegister& clauses, const Clause& clause) {
  for (const std::string& id : clause.judged_as) {
    const Clause* base = clauses.Find(id);
    if (base == nullptr)
      return Error(clause.id + ": judged_as names " + id + ", which does not exist");
    if (CountVerdictSources(*base) > 0) {
      return Error(clause.id + ": judged_as names " + id + ", which is not tested directly");
    }
  }
  return {};
}

std::vector<const Clause*> MatchingClauses(const std::vector<Clause>& clauses,
                                           const ClausePattern& pattern) {
  std::vector<const Clause*> found;
  for (const Clause& clause : clauses) {
    if (pattern.Matches(clause.id)) found.push_back(&clause);
  }
  return found;
}

}  // namespace

std::string_view ClauseLevelName(ClauseLevel level) { return kLevels[static_cast<size_t>(level)]; }

ErrorOr<ClauseRegister> ClauseRegister::Load(const YamlNode& files) {
  ClauseRegister all;
  const YamlNode none;
  const YamlNode* const lists = FieldReader(files, "").Find(kSharedFile);
  const YamlNode& shared = lists == nullptr ? none : *lists;
  for (size_t i = 0; i + 1 < files.children.size(); i += 2) {
    const std::string& file_name = files.children[i].text;
    if (file_name == kSharedFile) continue;
    FieldReader fields(files.children[i + 1], file_name);
    const std::string page = fields.TextOr("page", "");
    const std::string level = fields.TextOr("level", "must");
    const Pages pages = ReadFailsIn(fields, std::nullopt);
    for (const YamlNode* entry : fields.Maps("clauses")) {
      const std::vector<YamlNode> nodes = ClausesOf(*entry, shared, page);
      if (nodes.empty())
        fields.RefuseAt(*entry,
                        "the entry defines no clause; \"each\" must be a non-empty list, and "
                        "\"shared\" must name a list in shared.yaml");
      for (const YamlNode& node : nodes) {
        auto clause = ReadClause(node, page, level, pages, file_name);
        if (!clause) return Error(clause.error());
        if (all.Find(clause->id) != nullptr) return Error("duplicate clause " + clause->id);
        all.clauses_.push_back(std::move(*clause));
      }
    }
    if (auto error = fields.Finish()) return Error(*error);
  }
  for (const Clause& clause : all.clauses_) {
    if (auto fits = CheckJudgedAs(all, clause); !fits) return Error(fits.error());
  }
  return all;
}

const ClauseRegister& ClauseRegister::Get() {
  static const ClauseRegister instance = Embedded(Load(UnpackYaml(kPackedClauses.front().text)));
  return instance;
}

const Clause* ClauseRegister::Find(std::string_view id) const {
  const auto at = std::ranges::find(clauses_, id, &Clause::id);
  return at == clauses_.end() ? nullptr : &*at;
}

std::vector<const Clause*> ClauseRegister::Match(std::string_view glob) const {
  return MatchingClauses(clauses_, {{Glob::Checked(glob)}, {}});
}

std::vector<const Clause*> ClauseRegister::Select(std::string_view pattern) const {
  return MatchingClauses(clauses_, ClausePattern::Checked(pattern));
}

std::string_view LackingFunction(const std::vector<std::string>& missing, std::string_view clause) {
  if (clause.starts_with(kHeader)) clause.remove_prefix(kHeader.size());
  const auto at = std::ranges::find_if(
      missing, [clause](const std::string& name) { return ShowsCallOf(name, clause); });
  return at == missing.end() ? std::string_view() : *at;
}

bool ShowsCallOf(std::string_view function, std::string_view clause) {
  const std::string_view page = clause.substr(0, clause.find('.'));
  if (page == function) return true;
  // The clause of a shortcut such as cmap_set_int8 is "cmap_set.shortcuts.int8", or one below it.
  if (!function.starts_with(page) || !clause.substr(page.size()).starts_with(kShortcuts)) {
    return false;
  }
  std::string_view type = clause.substr(page.size() + kShortcuts.size());
  type = type.substr(0, type.find('.'));
  return function.substr(page.size()) == "_" + std::string(type);
}

}  // namespace spec
}  // namespace cmapsim
