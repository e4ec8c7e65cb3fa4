#include "testing/unit/reports.h"

#include <algorithm>
#include <cstring>

namespace cmapsim {
inline namespace unit {

void Reports::Add(cmapsim_kind kind, std::string_view file, int line, std::string_view message,
                  std::string_view origin_notes) {
  const size_t size = head_->size.load(std::memory_order_relaxed);
  const size_t left = kCapacity - size;
  if (left < sizeof(Record) + file.size()) return;
  message = message.substr(0, left - sizeof(Record) - file.size());
  if (origin_notes.size() > left - sizeof(Record) - file.size() - message.size()) origin_notes = {};
  const Record record = {kind, line, static_cast<uint32_t>(file.size()),
                         static_cast<uint32_t>(message.size()),
                         static_cast<uint32_t>(origin_notes.size())};
  char* at = begin() + size;
  std::memcpy(at, &record, sizeof record);
  at += sizeof record;
  at += file.copy(at, file.size());
  at += message.copy(at, message.size());
  at += origin_notes.copy(at, origin_notes.size());
  head_->size.store(static_cast<uint32_t>(at - begin()), std::memory_order_release);
}

std::vector<Report> Reports::Read() const {
  std::vector<Report> reports;
  const char* at = begin();
  // Check every size that is read from this shared memory, because a faulty body may overwrite it.
  const char* const end =
      at + std::min<size_t>(head_->size.load(std::memory_order_acquire), kCapacity);
  while (static_cast<size_t>(end - at) >= sizeof(Record)) {
    Record record;
    std::memcpy(&record, at, sizeof record);
    at += sizeof record;
    const uint64_t size = uint64_t{record.file_size} + record.message_size + record.notes_size;
    if (size > static_cast<size_t>(end - at)) break;
    Report report;
    const bool known = record.kind == CMAPSIM_FATAL || record.kind == CMAPSIM_SKIPPED;
    report.kind = known ? static_cast<cmapsim_kind>(record.kind) : CMAPSIM_FAILED;
    report.line = record.line;
    report.file.assign(at, record.file_size);
    report.message.assign(at + record.file_size, record.message_size);
    report.origin_notes.assign(at + size - record.notes_size, record.notes_size);
    at += size;
    reports.push_back(std::move(report));
  }
  return reports;
}

void Reports::Note(cmapsim_topic topic, std::string_view text) {
  size_t& size = head_->note_sizes.at(topic);
  if (size < kNoteSize) size += text.copy(note_begin(topic) + size, kNoteSize - size);
}

Notes Reports::ReadNotes() const {
  Notes notes;
  for (size_t topic = 0; topic < kTopics; ++topic) {
    notes[topic].assign(note_begin(topic), std::min(head_->note_sizes[topic], kNoteSize));
  }
  return notes;
}

}  // namespace unit
}  // namespace cmapsim
