#include "conformance/cluster/judge/missing_program.h"

#include <algorithm>
#include <initializer_list>
#include <utility>
#include <vector>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

bool IsOneOf(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

bool Contains(std::string_view text, std::string_view part) { return text.find(part) != text.npos; }

bool TakePrefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

bool IsShell(std::string_view path) { return IsOneOf(BaseNameOf(path), {"sh", "dash", "bash"}); }

// --- messages

std::vector<std::string_view> SplitMessageAtColons(std::string_view message) {
  std::vector<std::string_view> parts;
  for (size_t end = 0; (end = message.find(": ")) != message.npos; message.remove_prefix(end + 2)) {
    parts.push_back(message.substr(0, end));
  }
  parts.push_back(message);
  return parts;
}

// "nohup: failed to run command 'NAME'", "setsid: failed to execute NAME", "env: 'NAME'"
std::optional<std::string_view> ProgramInWrapperError(std::string_view tool,
                                                      std::string_view text) {
  if (!TakePrefix(text, "failed to run command ") && !TakePrefix(text, "failed to execute ") &&
      !IsOneOf(BaseNameOf(tool), {"env", "nice"})) {
    return std::nullopt;
  }
  for (const auto& [open, close] : {std::pair("'", "'"), std::pair("\u2018", "\u2019")}) {
    if (TakePrefix(text, open)) return text.substr(0, text.rfind(close));
  }
  return text;
}

// --- code

struct SimpleCommand {
  std::vector<std::string> words;  // without assignments in front
  int line = 0;
  std::string function;  // the function that contains it; empty: there is none
  FailureHandling handling = FailureHandling::kNone;
  bool quiet = false;  // it runs in the foreground, with 2>/dev/null
};

// Finds the simple commands of a shell's code. It looks into the text of `sh -c`, too.
class CodeReader {
 public:
  explicit CodeReader(std::string_view code) : rest_(code) {}

  std::vector<SimpleCommand> Read() && {
    while (!rest_.empty()) {
      if (!TakeOperator()) TakeWord();
    }
    return std::move(commands_);
  }

 private:
  // A compound command. The numbers are indices of simple commands.
  struct Block {
    bool in_parentheses = false;
    bool tested = false;
    bool negated = false;
    size_t list = 0;      // the first command of the present list of `&&` and `||`
    size_t previous = 0;  // the first command of the previous list
    std::string function = {};
  };

  bool TakeIfNext(std::string_view text) { return TakePrefix(rest_, text); }

  bool TakeOperator() {
    if (TakeIfNext(" ") || TakeIfNext("\t")) return true;
    if (TakeIfNext("\\\n")) {
      ++line_;
    } else if (rest_.starts_with('#')) {
      rest_.remove_prefix(std::min(rest_.find('\n'), rest_.size()));
    } else if (TakeIfNext("||")) {
      ContinueList(FailureHandling::kTested);
    } else if (TakeIfNext("&&")) {
      ContinueList(FailureHandling::kUnclear);
    } else if (TakeIfNext("|")) {
      ContinueList(FailureHandling::kNone);
    } else if (TakeIfNext("\n")) {
      ++line_;
      if (!continues_) EndList();
    } else if (TakeIfNext("&")) {
      if (in_command_) commands_.back().quiet = false;
      EndList();
    } else if (TakeIfNext(";")) {
      EndList();
    } else if (TakeIfNext("`")) {
      in_backquotes_ = !in_backquotes_;
      in_backquotes_ ? OpenBlock(/*in_parentheses=*/false) : CloseBlock();
    } else if (TakeIfNext("()")) {
      if (std::exchange(in_command_, false)) {
        function_ = std::exchange(commands_.back().words, {""}).back();
      }
    } else if (TakeIfNext("$(") || TakeIfNext("(")) {
      OpenBlock(/*in_parentheses=*/true);
    } else if (TakeIfNext(")")) {
      // Without a "(", a ")" ends a pattern of `case`.
      blocks_.back().in_parentheses ? CloseBlock() : EndList();
    } else {
      return false;
    }
    return true;
  }

  void TakeWord() {
    std::string word;
    while (!rest_.empty() && !rest_.starts_with("$(") && !rest_.starts_with("\\\n")) {
      const char c = rest_.front();
      const bool redirects = c == '&' && (word.ends_with('>') || word.ends_with('<'));
      if (std::string_view(" \t\n;&|()`").find(c) != rest_.npos && !redirects) break;
      rest_.remove_prefix(1);
      if (c == '"' || c == '\'') {
        word += TakeQuoted(c);
      } else if (c == '\\' && !rest_.empty()) {
        word += rest_.front();
        rest_.remove_prefix(1);
      } else {
        word += c;
      }
    }
    if (Contains(word, "$?"))
      MarkHandling(blocks_.back().previous, blocks_.back().list, FailureHandling::kTested);
    if (!word.empty() && (in_command_ || !TakeKeyword(word))) AddWord(word);
  }

  // Reads what follows a quote. Quoted text that has commands is not taken, and so is read as code.
  std::string_view TakeQuoted(char quote) {
    if (std::erase(closing_quotes_, rest_.size()) > 0) return {};
    const std::string_view text = rest_.substr(0, rest_.find(quote));
    const bool substitutes = quote == '"' && (Contains(text, "$(") || Contains(text, "`"));
    if (std::exchange(code_follows_, false) || substitutes) {
      closing_quotes_.push_back(rest_.size() - text.size() - 1);
      return {};
    }
    line_ += static_cast<int>(std::ranges::count(text, '\n'));
    return TakeTo(rest_, {&quote, 1});
  }

  bool TakeKeyword(std::string_view word) {
    if (IsOneOf(word, {"if", "while", "until", "for", "case", "{"})) {
      OpenBlock(/*in_parentheses=*/false);
      blocks_.back().tested = word == "if";
    } else if (IsOneOf(word, {"then", "elif", "else", "do"})) {
      blocks_.back().tested = word == "elif";
    } else if (IsOneOf(word, {"fi", "done", "esac", "}"})) {
      CloseBlock();
    } else if (word == "!") {
      blocks_.back().negated = true;
    } else {
      return Contains(word, "=");
    }
    return true;
  }

  void AddWord(const std::string& word) {
    continues_ = false;
    if (!std::exchange(in_command_, true)) {
      const bool tested = std::ranges::any_of(
          blocks_, [](const Block& block) { return block.tested || block.negated; });
      commands_.push_back({{},
                           line_,
                           blocks_.back().function,
                           tested ? FailureHandling::kTested : FailureHandling::kNone});
    }
    SimpleCommand& command = commands_.back();
    command.words.push_back(word);
    command.quiet = command.quiet || word == "2>/dev/null";
    code_follows_ = word == "eval" || (word.starts_with('-') && word.ends_with('c') &&
                                       std::ranges::any_of(command.words, &IsShell));
    if (code_follows_) in_command_ = false;
  }

  void MarkHandling(size_t from, size_t to, FailureHandling handling) {
    for (size_t i = from; i < to; ++i) {
      commands_[i].handling = std::min(commands_[i].handling, handling);
    }
  }

  void ContinueList(FailureHandling handling) {
    MarkHandling(blocks_.back().list, commands_.size(), handling);
    if (handling != FailureHandling::kNone) blocks_.back().negated = false;
    in_command_ = false;
    continues_ = true;
  }

  void EndList() {
    Block& block = blocks_.back();
    if (block.list < commands_.size()) block.previous = std::exchange(block.list, commands_.size());
    block.negated = in_command_ = continues_ = false;
  }

  void OpenBlock(bool in_parentheses) {
    const Block& outer = blocks_.back();
    blocks_.push_back({.in_parentheses = in_parentheses,
                       .list = commands_.size(),
                       .previous = outer.previous,
                       .function = function_.empty() ? outer.function : function_});
    function_.clear();
    in_command_ = false;
  }

  void CloseBlock() {
    if (blocks_.size() > 1) blocks_.pop_back();
    in_command_ = continues_ = false;
  }

  std::string_view rest_;
  int line_ = 1;
  std::vector<SimpleCommand> commands_;
  std::vector<Block> blocks_ = std::vector<Block>(1);
  std::string function_;     // the function whose body comes next
  bool in_command_ = false;  // the next word is an argument
  bool continues_ = false;   // the list goes on in the next line
  bool code_follows_ = false;
  bool in_backquotes_ = false;
  // For each open quote around code: the size that `rest_` will have behind its closing quote.
  std::vector<size_t> closing_quotes_;
};

class Code {
 public:
  // `is_script`: the text is a script, whose author may silence an expected error with 2>/dev/null.
  Code(std::string_view text, bool is_script)
      : commands_(CodeReader(text).Read()), is_script_(is_script) {}

  // If several commands may have started the program, the best of them counts.
  [[nodiscard]] FailureHandling HandlingOfProgram(std::string_view program, int line) const {
    std::vector<const SimpleCommand*> found;
    for (const auto starts : {&IsFirstWord, &IsArgument, &IsVariable}) {
      for (const SimpleCommand& command : commands_) {
        if (starts == &IsVariable && command.line != line) continue;
        if (starts(command, program)) found.push_back(&command);
      }
      if (!found.empty()) break;
    }
    if (found.empty()) return FailureHandling::kUnrelated;
    const auto elsewhere = [line](const SimpleCommand* command) { return command->line != line; };
    if (!std::ranges::all_of(found, elsewhere)) std::erase_if(found, elsewhere);
    FailureHandling best = FailureHandling::kNone;
    for (const SimpleCommand* command : found)
      best = std::min(best, HandlingWithCallers(*command, 0));
    return best;
  }

  // The directories of the code's `cd` commands.
  [[nodiscard]] std::vector<std::string> Directories() const {
    std::vector<std::string> directories;
    for (const SimpleCommand& command : commands_) {
      if (command.words.size() > 1 && command.words[0] == "cd") {
        directories.push_back(command.words[1]);
      }
    }
    return directories;
  }

  // The files that the code may start as scripts.
  [[nodiscard]] std::vector<std::string> Scripts() const {
    std::vector<std::string> scripts;
    for (const SimpleCommand& command : commands_) {
      for (const std::string& word : command.words) {
        const bool is_path = Contains(word, "/") || word.ends_with(".sh");
        if (is_path && (IsFirstWord(command, word) || IsArgument(command, word))) {
          scripts.push_back(word);
        }
      }
    }
    return scripts;
  }

 private:
  static bool IsFirstWord(const SimpleCommand& command, std::string_view program) {
    return BaseNameOf(command.words.front()) == BaseNameOf(program);
  }
  // Whether the program is the argument of a tool that starts it, such as `env` or `sudo`.
  static bool IsArgument(const SimpleCommand& command, std::string_view program) {
    const std::string_view tool = BaseNameOf(command.words.front());
    const bool starts =
        IsShell(tool) || IsOneOf(tool, {".", "chrt", "env", "eval", "exec", "flock", "ionice",
                                        "nice", "nohup", "runuser", "setpriv", "setsid", "source",
                                        "stdbuf", "sudo", "taskset", "time", "timeout"});
    return starts && std::ranges::count(command.words, BaseNameOf(program), &BaseNameOf) > 0;
  }
  static bool IsVariable(const SimpleCommand& command, std::string_view /*program*/) {
    const size_t first = command.words.size() > 1 && command.words[0] == "exec" ? 1 : 0;
    return BaseNameOf(command.words[first]).starts_with('$');
  }

  // A command in a function also counts as handled if a caller tests the function's result.
  [[nodiscard]] FailureHandling HandlingWithCallers(const SimpleCommand& command, int depth) const {
    constexpr int kDeepest = 4;
    FailureHandling best =
        is_script_ && command.quiet ? FailureHandling::kTested : command.handling;
    if (command.function.empty() || depth == kDeepest) return best;
    for (const SimpleCommand& caller : commands_) {
      if (caller.words.front() != command.function) continue;
      best = std::min(best, HandlingWithCallers(caller, depth + 1));
    }
    return best;
  }

  std::vector<SimpleCommand> commands_;
  bool is_script_;
};

// How `code` handles the failure of a script that it starts, itself or through other scripts.
FailureHandling HandlingOfScript(const Code& code, std::string_view script,
                                 const ScriptReader& read, int depth) {
  constexpr int kDeepest = 3;
  const FailureHandling direct = code.HandlingOfProgram(script, 0);
  if (direct != FailureHandling::kUnrelated || depth == kDeepest) return direct;
  for (const std::string& path : code.Scripts()) {
    const std::optional<std::string> text = read(path);
    if (!text || text->find('\0') != text->npos) continue;
    const FailureHandling inner =
        HandlingOfScript(Code(*text, /*is_script=*/true), script, read, depth + 1);
    if (inner != FailureHandling::kUnrelated)
      return std::min(inner, code.HandlingOfProgram(path, 0));
  }
  return FailureHandling::kUnrelated;
}

}  // namespace

std::optional<MissingProgram> MissingProgramIn(std::string_view message) {
  std::vector<std::string_view> parts = SplitMessageAtColons(message);
  const std::string_view reason = parts.back();
  const bool exists = IsOneOf(reason, {"Permission denied", "Exec format error", "Is a directory",
                                       "required file not found"});
  if (!exists && !IsOneOf(reason, {"not found", "command not found", "No such file",
                                   "No such file or directory"})) {
    return std::nullopt;
  }
  const bool surely = reason.ends_with("not found");
  parts.pop_back();
  std::erase_if(parts, [](auto part) { return IsOneOf(part, {"exec", "eval", "cannot execute"}); });
  if (parts.size() == 2) {
    const auto name = IsShell(parts[0]) ? parts[1] : ProgramInWrapperError(parts[0], parts[1]);
    if (name) return MissingProgram{.name = std::string(*name), .exists = exists, .surely = surely};
  }
  if (parts.size() != 3) return std::nullopt;
  TakePrefix(parts[1], "line ");
  const auto line = ParseNumber<int>(parts[1]);
  if (line == 0) TakePrefix(parts[2], "cannot open ");  // the shell's script
  if (!line || Contains(parts[2], " ")) return std::nullopt;
  return MissingProgram{std::string(parts[2]), exists,
                        IsShell(parts[0]) ? "" : std::string(parts[0]), *line, surely};
}

FailureHandling HandlingOf(const MissingProgram& missing, std::string_view command,
                           const ScriptReader& read) {
  const Code own(command, /*is_script=*/false);
  if (missing.script.empty()) {
    // The message may come from the shell of any program that calls system(3). So it counts only if
    // the command names the missing program.
    return Contains(command, BaseNameOf(missing.name))
               ? own.HandlingOfProgram(missing.name, missing.line)
               : FailureHandling::kUnrelated;
  }
  const ScriptReader find = [&](const std::string& path) {
    std::optional<std::string> text = read(path);
    for (const std::string& directory : own.Directories()) {
      if (!text) text = read(std::string(directory).append("/").append(path));
    }
    return text;
  };
  const FailureHandling of_script = HandlingOfScript(own, missing.script, find, 0);
  if (of_script == FailureHandling::kUnrelated) return of_script;
  const std::optional<std::string> text = find(missing.script);
  if (!text) return std::min(of_script, FailureHandling::kUnclear);
  const FailureHandling inner =
      Code(*text, /*is_script=*/true).HandlingOfProgram(missing.name, missing.line);
  return of_script == FailureHandling::kTested ? std::min(of_script, inner) : inner;
}

}  // namespace cluster
}  // namespace cmapsim
