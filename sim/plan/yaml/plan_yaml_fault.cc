#include "sim/plan/yaml/plan_yaml_fault.h"

#include <algorithm>
#include <vector>

#include "sim/core/words.h"
#include "sim/plan/yaml/plan_forms.h"

namespace cmapsim {
inline namespace plan {
namespace {

// FieldNames() has fault, nth, from and one_in first, then all FaultFields in their order, and
// process last.
constexpr size_t kFirstField = 4;

std::span<const std::string_view> FieldNames() {
  static const std::vector<std::string_view> names = [] {
    std::vector<std::string_view> all = {"fault", "nth", "from", "one_in"};
    all.insert(all.end(), FaultFieldNames().begin(), FaultFieldNames().end());
    all.emplace_back("process");
    return all;
  }();
  return names;
}

std::string TakenNames(const FaultRow& row) {
  std::vector<std::string_view> names(FieldNames().begin(), FieldNames().begin() + kFirstField);
  for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
    if (row.Takes(static_cast<FaultField>(i))) names.push_back(FaultFieldNames()[i]);
  }
  if (row.OfHost()) names.push_back(FieldNames().back());
  return JoinWords(names);
}

void ReadWhen(const Fields& fields, Fault& fault) {
  const YamlNode* said = nullptr;
  for (size_t i = 1; i < kFirstField; ++i) {
    const YamlNode* node = fields.Value(i);
    if (node == nullptr) continue;
    if (said != nullptr) Fail(*fields.Name(i), "expected only one of nth, from and one_in");
    said = node;
    if (i == 1) fault.nth = ReadNumber<int64_t>(*node, 0);
    if (i == 2) fault.from = ReadNumber<int64_t>(*node, 1);
    if (i == 3) fault.one_in = ReadNumber<int64_t>(*node, 1, 1'000'000'000);
  }
}

void ReadProcess(const Fields& fields, Fault& fault) {
  const size_t index = FieldNames().size() - 1;
  const YamlNode* const node = fields.Value(index);
  if (node == nullptr) return;
  if (!RowOf(fault.kind).OfHost()) {
    Fail(*fields.Name(index),
         FaultName(fault) + " counts what all processes ask; expected process with host.* faults");
  }
  constexpr std::string_view kExpected =
      "the name of a program without its directory, such as corosync-cmapctl: up to 31 letters, "
      "digits and . _ + -";
  const std::string_view name = ReadScalar(*node, kExpected);
  if (name.empty() || name.size() >= fault.process.size() ||
      !std::all_of(name.begin(), name.end(), &FitsProgramName)) {
    FailExpected(*node, kExpected);
  }
  name.copy(fault.process.data(), name.size());
}

}  // namespace

Fault ReadFault(const YamlNode& node) {
  const Fields fields(node, FieldNames(), "a fault");
  const YamlNode& name = fields.Needed(0);
  Fault fault;
  if (!ParseFaultName(ReadScalar(name, "the name of a fault"), fault)) {
    FailUnknown(name, "fault", name.text, FaultNames());
  }
  const FaultRow& row = RowOf(fault.kind);
  ReadWhen(fields, fault);
  ReadProcess(fields, fault);
  for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
    const auto field = static_cast<FaultField>(i);
    const size_t index = kFirstField + i;
    if (!row.Takes(field)) {
      if (fields.Name(index) == nullptr) continue;
      Fail(*fields.Name(index), name.text + " takes no field " + Quoted(FaultFieldNames()[i]) +
                                    "; expected one of " + TakenNames(row));
    }
    if (IsOptional(field) && fields.Value(index) == nullptr) continue;
    VisitField(field, fault, [&]<typename T>(T& member, const auto& form) {
      member = static_cast<T>(form.Read(fields.Needed(index)));
    });
  }
  return fault;
}

// {fault: host.poll.errno, nth: 2, errno: EINTR}
void AppendFault(const Fault& fault, std::string& out) {
  const FaultRow& row = RowOf(fault.kind);
  out += "{fault: " + FaultName(fault);
  if (fault.from > 0) {
    out += ", from: " + std::to_string(fault.from);
  } else if (fault.one_in > 0) {
    out += ", one_in: " + std::to_string(fault.one_in);
  } else {
    out += ", nth: " + std::to_string(fault.nth);
  }
  for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
    const auto field = static_cast<FaultField>(i);
    if (!row.Takes(field)) continue;
    if (field == FaultField::kCall && fault.call == LibcCall::kCount) continue;
    if (field == FaultField::kFor && fault.delay_ns == 0) continue;
    out.append(", ").append(FaultFieldNames()[i]).append(": ");
    VisitField(field, fault, [&out](auto member, const auto& form) { out += form.Text(member); });
  }
  if (fault.process[0] != '\0') out.append(", process: \"").append(fault.process.data()) += '"';
  out += '}';
}

}  // namespace plan
}  // namespace cmapsim
