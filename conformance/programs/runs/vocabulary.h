// The English words by which the judges classify the lines that a program prints. Words within the
// names of programs and keys do not count. docs/development/words.md has the rules.
//
//   vocabulary.AddName("./error-watch");
//   vocabulary.Says(Topic::kError, "error-watch has started")      // false
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace programs {

// What a printed line or a value can be about, as recognised by its words.
enum class Topic : uint8_t {
  kError,
  kMessage,     // an error message for people, and not an answer that a program reads
  kGap,         // the program does not know a value
  kAbsence,     // a key has no value
  kCorruption,  // damaged memory
  kBadHealth,   // "corosync_up 0", which a missing key may cause, too
  kGoodHealth,  // the program has current data, or it leads
  kLead,
  kOff,  // a key's value that means "off"
  kTerminal,
  kTraceback,  // of an exception or a panic that nobody has handled
  kCount,
};
// Returns the regular expression that matches the words of a topic.
[[nodiscard]] std::string_view ExpressionOf(Topic topic);

// Decides whether a line of one program is about a topic, given its names and its usual output.
class Vocabulary {
 public:
  // Adds a word of the command line, or a key.
  void AddName(std::string_view name);
  // Adds what the program prints without a fault.
  void AddUsualWords(std::string_view text);
  [[nodiscard]] bool Says(Topic topic, const std::string& line) const;
  [[nodiscard]] std::string WithoutPrefix(std::string line) const;

 private:
  std::set<std::string> names_;
  std::set<std::string> usual_;
};

}  // namespace programs
}  // namespace cmapsim
