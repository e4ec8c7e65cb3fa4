#include "tools/commands/search/status_screen.h"

#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "conformance/report/terminal/wrap.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::chrono::milliseconds kBetweenUpdates{200};
constexpr std::chrono::seconds kBetweenLines{30};
constexpr size_t kUsualWidth = 80;

std::string Seconds(double seconds) {
  constexpr int64_t kMinute = 60;
  const auto whole = static_cast<int64_t>(std::ceil(std::max(seconds, 0.0)));
  if (whole < 2 * kMinute) return std::to_string(whole) + " s";
  return std::to_string((whole + kMinute - 1) / kMinute) + " min";
}

std::string TimeLeft(const SearchStatus& status, double seconds) {
  if (status.for_ns > 0) {
    return Seconds(static_cast<double>(status.for_ns) / static_cast<double>(kSecond) - seconds);
  }
  if (status.runs == 0 || status.total == 0) return {};
  const double each = seconds / static_cast<double>(status.runs);
  return Seconds(each * static_cast<double>(status.total - status.runs));
}

std::string FindingsText(const std::map<FindingKind, int64_t>& findings) {
  int64_t all = 0;
  std::string kinds;
  for (const auto& [kind, count] : findings) {
    all += count;
    kinds += (kinds.empty() ? ": " : ", ") + std::to_string(count) + " " +
             std::string(FindingKindName(kind));
  }
  return std::to_string(all) + kinds;
}

size_t WidthOf(std::FILE* out) {
  const size_t width = TerminalWidth(fileno(out));
  return width > 0 ? width : kUsualWidth;
}

}  // namespace

std::vector<StatusRow> StatusRows(const SearchStatus& status, double seconds) {
  std::string runs = std::to_string(status.runs);
  if (status.total > 0) runs += " of " + std::to_string(status.total);
  if (seconds > 0) {
    runs += ", " + std::to_string(std::llround(static_cast<double>(status.runs) / seconds)) +
            " per second";
  }
  const std::string left = TimeLeft(status, seconds);
  if (!left.empty()) runs += ", " + left + " left";
  std::vector<StatusRow> rows = {
      {"runs", runs}, {"reached", status.reached}, {"findings", FindingsText(status.findings)}};
  if (status.last_new > 0)
    rows.push_back({"last new", "in run " + std::to_string(status.last_new)});
  return rows;
}

StatusScreen::StatusScreen(std::FILE* out, std::string title)
    : out_(out), title_(std::move(title)), terminal_(isatty(fileno(out)) == 1) {
  next_ = terminal_ ? begin_ : begin_ + kBetweenLines;
}

double StatusScreen::Seconds() const {
  return std::chrono::duration<double>(Clock::now() - begin_).count();
}

void StatusScreen::Update(const SearchStatus& status) {
  const Clock::time_point now = Clock::now();
  if (now < next_) return;
  next_ = now + (terminal_ ? Clock::duration(kBetweenUpdates) : Clock::duration(kBetweenLines));
  const std::vector<StatusRow> rows = StatusRows(status, Seconds());
  if (!terminal_) {
    std::string line = title_;
    for (const auto& [name, text] : rows)
      line += (&name == &rows[0].name ? ": " : "; ") + name + " " + text;
    std::fprintf(out_, "%s\n", line.c_str());
    return;
  }
  End();
  // Truncate each line, because a wrapped line would occupy two rows of the screen.
  const size_t width = WidthOf(out_) - 1;
  std::string screen = title_.substr(0, width) + "\n";
  for (const auto& [name, text] : rows) {
    constexpr size_t kNameWidth = 10;
    std::string line = "  " + name;
    line.resize(std::max(line.size(), kNameWidth + 2), ' ');
    screen += (line + text).substr(0, width) + "\n";
  }
  std::fputs(screen.c_str(), out_);
  std::fflush(out_);
  rendered_ = rows.size() + 1;
}

void StatusScreen::End() {
  if (rendered_ == 0) return;
  std::fprintf(out_, "\x1b[%zuA\r\x1b[J", rendered_);
  std::fflush(out_);
  rendered_ = 0;
}

}  // namespace tools
}  // namespace cmapsim
