#include "conformance/report/progress.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "conformance/report/terminal/wrap.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kBetweenUpdates{100};
constexpr std::chrono::seconds kBetweenLines{30};
// Work that takes less time prints no line.
constexpr std::chrono::seconds kBeforeFirst{1};

}  // namespace

Progress::Progress(std::FILE* out) : out_(out), terminal_(isatty(fileno(out)) == 1) {}

void Progress::BeginPhase(std::string what) {
  End();
  what_ = std::move(what);
  findings_ = 0;
  begin_ = Clock::now();
  next_update_ = terminal_ ? begin_ : begin_ + kBeforeFirst;
}

void Progress::Update(int64_t done, int64_t total) {
  const Clock::time_point now = Clock::now();
  if (now < next_update_) return;
  if (!terminal_ && next_update_ == begin_ + kBeforeFirst) {
    next_update_ = now + kBetweenLines;
    return Say(what_ + " ...");
  }
  next_update_ =
      now + (terminal_ ? Clock::duration(kBetweenUpdates) : Clock::duration(kBetweenLines));
  const std::string line =
      ProgressLine({.done = done,
                    .total = total,
                    .findings = findings_,
                    .passed = std::chrono::duration_cast<std::chrono::milliseconds>(now - begin_)});
  std::string text = what_ + ": " + line;
  // Cut the line to the width, because a line that the terminal wraps cannot be overwritten.
  const size_t width = TerminalWidth(fileno(out_));
  if (width > 0 && text.size() >= width)
    text.erase(std::min(text.rfind(',', width - 1), width - 1));
  std::fprintf(out_, "%s%s%s", terminal_ ? "\r\x1b[K" : "", text.c_str(), terminal_ ? "" : "\n");
  std::fflush(out_);
  rendered_ = terminal_;
}

void Progress::SayFinding(const std::string& line) {
  ++findings_;
  if (!line.empty()) Say(line);
}

void Progress::Say(const std::string& line) {
  End();
  Inform(line, out_);
  std::fflush(out_);
}

void Progress::End() {
  if (!rendered_) return;
  std::fputs("\r\x1b[K", out_);
  std::fflush(out_);
  rendered_ = false;
}

std::string ProgressLine(const ProgressState& state) {
  std::string line = std::to_string(state.done) + " of " + Count(state.total, "case");
  const double seconds = static_cast<double>(state.passed.count()) / 1000;
  if (state.done > 0 && seconds > 0) {
    const double rate = static_cast<double>(state.done) / seconds;
    const auto left = static_cast<int64_t>(static_cast<double>(state.total - state.done) / rate);
    if (rate >= 1) line += ", " + std::to_string(static_cast<int64_t>(rate)) + " per second";
    line += ", " + std::to_string(left) + " s left";
  }
  if (state.findings > 0) line += ", " + Count(state.findings, "finding");
  return line;
}

}  // namespace report
}  // namespace cmapsim
