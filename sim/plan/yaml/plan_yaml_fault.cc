#include "sim/plan/yaml/plan_yaml_fault.h"

#include <algorithm>
#include <vector>

#include "sim/core/words.h"
#include "sim/plan/corosync/library_functions.h"
#include "sim/plan/yaml/plan_forms.h"

namespace cmapsim {
inline namespace plan {
namespace {

constexpr std::string_view kOfAllFaults[] = {"fault", "nth", "from", "one_in", "optional"};

std::span<const std::string_view> FieldNames() {
  static const std::vector<std::string_view> names = [] {
    std::vector<std::string_view> all(std::begin(kOfAllFaults), std::end(kOfAllFaults));
    all.insert(all.end(), FaultFieldNames().begin(), FaultFieldNames().end());
    all.emplace_back("process");
    return all;
  }();
  return names;
}

std::string FieldNamesTakenBy(const FaultRow& row) {
  std::vector<std::string_view> names(std::begin(kOfAllFaults), std::end(kOfAllFaults));
  for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
    if (row.Takes(static_cast<FaultField>(i))) names.push_back(FaultFieldNames()[i]);
  }
  if (row.OfHost()) names.emplace_back("process");
  return JoinWords(names);
}

void ReadOccurrenceFields(const FieldMap& fields, Fault& fault) {
  const YamlNode* said = nullptr;
  for (const std::string_view name : {"nth", "from", "one_in"}) {
    const YamlNode* node = fields[name];
    if (node == nullptr) continue;
    if (said != nullptr) Fail(fields.Name(name), "nth, from and one_in are mutually exclusive");
    said = node;
    if (name == "nth") fault.nth = ReadNumber<int64_t>(*node, 0);
    if (name == "from") fault.from = ReadNumber<int64_t>(*node, 1);
    if (name == "one_in") fault.one_in = ReadNumber<int64_t>(*node, 1, 1'000'000'000);
  }
}

void ReadProcess(const FieldMap& fields, Fault& fault) {
  const YamlNode* const node = fields["process"];
  if (node == nullptr) return;
  if (!RowOf(fault.kind).OfHost()) {
    Fail(fields.Name("process"), FaultName(fault) +
                                     " cannot be limited to one process; the field \"process\" is "
                                     "allowed only with host.* and libcmap.* faults");
  }
  constexpr std::string_view kExpected =
      "a program name without a directory, such as corosync-cmapctl (up to 31 letters, digits and "
      ". _ + -)";
  const std::string_view name = ReadScalar(*node, kExpected);
  if (name.empty() || name.size() >= fault.process.size() ||
      !std::all_of(name.begin(), name.end(), &FitsProgramName)) {
    FailExpected(*node, kExpected);
  }
  name.copy(fault.process.data(), name.size());
}

void CheckLibcmapFault(const FieldMap& fields, const Fault& fault) {
  if (fields["key"] != nullptr && !TakesKey(fault.function)) {
    Fail(fields.Name("key"),
         std::string(NameOf(fault.function)) +
             " has no key argument; a key can be given only for cmap_iter_init, cmap_track_add, "
             "and functions that get, set, delete, increment or decrement a key");
  }
  constexpr int kOk = 1;  // in cs_error_t
  if (fault.kind == FaultKind::kLibcmapError && fault.number <= kOk)
    FailExpected(fields.Needed("error"), "an error, such as CS_ERR_TRY_AGAIN");
}

}  // namespace

Fault ReadFault(const YamlNode& node) {
  const FieldMap fields(node, FieldNames(), "a fault");
  const YamlNode& name = fields.Needed("fault");
  Fault fault;
  if (!ParseFaultName(ReadScalar(name, "the name of a fault"), fault)) {
    FailUnknown(name, "fault", name.text, FaultNames());
  }
  const FaultRow& row = RowOf(fault.kind);
  ReadOccurrenceFields(fields, fault);
  ReadProcess(fields, fault);
  if (const YamlNode* optional = fields["optional"]) fault.optional = ReadBool(*optional);
  for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
    const auto field = static_cast<FaultField>(i);
    const std::string_view word = FaultFieldNames()[i];
    if (!row.Takes(field)) {
      if (fields[word] == nullptr) continue;
      Fail(fields.Name(word), name.text + " does not accept the field " + Quoted(word) +
                                  "; expected one of " + FieldNamesTakenBy(row));
    }
    if (IsOptional(field) && fields[word] == nullptr) continue;
    VisitField(field, fault, [&]<typename T>(T& member, const auto& form) {
      member = static_cast<T>(form.Read(fields.Needed(word)));
    });
  }
  if (row.OfLibcmap()) CheckLibcmapFault(fields, fault);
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
    if (field == FaultField::kKey && fault.key[0] == '\0') continue;
    if (field == FaultField::kFor && fault.delay_ns == 0) continue;
    out.append(", ").append(FaultFieldNames()[i]).append(": ");
    VisitField(field, fault, [&out](auto member, const auto& form) { out += form.Text(member); });
  }
  if (fault.process[0] != '\0') out.append(", process: \"").append(fault.process.data()) += '"';
  if (fault.optional) out += ", optional: true";
  out += '}';
}

}  // namespace plan
}  // namespace cmapsim
