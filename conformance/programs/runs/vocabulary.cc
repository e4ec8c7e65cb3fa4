#include "conformance/programs/runs/vocabulary.h"

#include <array>
#include <cctype>
#include <filesystem>

#include "sim/core/match/pattern.h"

namespace cmapsim {
inline namespace programs {
namespace {

struct TopicWords {
  const char* expression;
  bool is_state = false;  // the usual output has these words too, and not as names
  Pattern::Case letters = Pattern::Case::kIgnored;
  Pattern pattern = *Pattern::Parse(expression, letters);
};

const TopicWords& WordsOn(Topic topic) {
  // In the order of Topic.
  static const auto* const table = new std::array<TopicWords, static_cast<size_t>(Topic::kCount)>{{
      {"err(or|no)?\\b|CS_ERR|fail(ed|ing|ures?)|fails?([^a-z]|$)|can ?not|can't|could ?n[o']t|"
       "unable|refused|timed? ?out|not (connected|available|reachable)|lost connection|"
       "connection lost|try again"},
      {"^(error[:!]|error [a-z]+ |could ?n[o']t |can ?not |can't |unable to |failed to )|"
       "^[^{}=\"#]* failed[^{}=\"#]*$"},
      {"unknown|n/a|\\bnan\\b|\\bnull\\b|unavailable|waiting|stale|\\?"},
      {"\\b(unset|not set|no such|absent|deleted|removed|default|off|left)\\b"},
      {"free\\(\\)|malloc\\(\\)|realloc\\(\\)|corrupt|smashing|buffer overflow"},
      {"(^|[^a-z])((up|ok|success|connected|healthy|valid|available|reachable|fresh)[\": =]+"
       "(0|false|no)|(errors?|failed|stale)[\": =]+(1|true|yes))\\b",
       true},
      {"(^|[^a-z])((up|success|connected|healthy|valid|fresh)[\": =]+(1|true|yes)|"
       "stale[\": =]+(0|false|no)|(am|as|role|state)[\": =]+(the )?(leader|master|primary))\\b",
       true},
      {"(^|[^a-z])(leader|master|primary|elected)[^a-z0-9]*$|as (the )?(leader|master|primary)",
       true},
      {"^(0|no|off|false|none|idle|free)?$", true, Pattern::Case::kMatters},
      {"[Tt]erminal|\\<(tty|TTY|TERM)\\>|Inappropriate ioctl", false, Pattern::Case::kMatters},
      {"^(Traceback |Exception in thread |Exception ignored |panic: |thread .* panicked at )|"
       "^ +at .*:[0-9]+|^[^ ]+:[0-9]+:in .* \\([A-Z][A-Za-z0-9:]*\\)$",
       false, Pattern::Case::kMatters},
  }};
  return (*table)[static_cast<size_t>(topic)];
}

// Takes a word such as "app.fail-count" or "/run/stale", or else one character.
std::string TakeToken(std::string_view& text) {
  size_t size = 1;
  for (size_t i = 0; i < text.size(); ++i) {
    if (std::isalnum(static_cast<unsigned char>(text[i])) != 0) {
      size = i + 1;
    } else if (std::string_view("-_./").find(text[i]) == text.npos) {
      break;
    }
  }
  std::string token(text.substr(0, size));
  text.remove_prefix(size);
  return token;
}

}  // namespace

std::string_view ExpressionOf(Topic topic) { return WordsOn(topic).expression; }

void Vocabulary::AddName(std::string_view name) {
  names_.emplace(name);
  // Do not split an argument with spaces: it may be a script that contains the program's messages.
  if (name.find(' ') != name.npos) return;
  while (!name.empty()) {
    const std::filesystem::path path = TakeToken(name);
    names_.insert({path.string(), path.filename().string(), path.stem().string()});
  }
}

void Vocabulary::AddUsualWords(std::string_view text) {
  while (!text.empty()) usual_.insert(TakeToken(text));
}

std::string Vocabulary::WithoutPrefix(std::string line) const {
  // A prefix must be followed by two words. Before a single value it is a label ("corosync-up: 0").
  static const auto* const compound =
      new Pattern(*Pattern::Parse("^\\[?[A-Za-z][a-z0-9]*[-_.][-_.A-Za-z0-9]+[]:[][^ ]* [^ ]+ "));
  constexpr std::string_view kLog = "syslog: ";
  if (line.starts_with(kLog)) line.erase(0, kLog.size());
  const size_t begin = line.starts_with('[') ? 1 : 0;
  const size_t end = line.find_first_of(":[]", begin);
  const size_t space = line.find(' ', end);
  const bool is_name = names_.contains(line.substr(begin, end - begin)) || compound->IsIn(line);
  return is_name && space != line.npos ? line.substr(space + 1) : line;
}

bool Vocabulary::Says(Topic topic, const std::string& line) const {
  const TopicWords& words = WordsOn(topic);
  if (!words.pattern.IsIn(line)) return false;
  const std::string message = WithoutPrefix(line);
  std::string plain;
  for (std::string_view rest = message; !rest.empty();) {
    const std::string token = TakeToken(rest);
    const bool is_known = names_.contains(token) || (!words.is_state && usual_.contains(token));
    // Do not mask a known token that is exactly a word of the topic: a program with the name
    // "leader" can still say that it is the leader.
    const std::string word = is_known ? words.pattern.FirstIn(token) : token;
    const bool is_name =
        word != token && (!word.empty() || token.find_first_of("-_./", 1) != token.npos);
    plain += is_name ? "name" : token;
  }
  return words.pattern.IsIn(plain);
}

}  // namespace programs
}  // namespace cmapsim
