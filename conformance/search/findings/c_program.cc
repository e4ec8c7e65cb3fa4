#include "conformance/search/findings/c_program.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <vector>

#include "conformance/judge/function_clauses.h"
#include "conformance/judge/model/map_model.h"
#include "sim/core/lists.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace search {
namespace {

constexpr size_t kLongestLiteral = 64 << 10;
constexpr Nanos kLongestSleep = 60 * kSecond;

constexpr std::string_view kHead = R"(
#include <corosync/cmap.h>
#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static int said(int step, const char *call, cs_error_t result) {
  printf("%d %s: ", step, call);
  switch (result) {
)";
// The results that the program prints by name.
constexpr std::string_view kNamedResults =
    "OK ERR_LIBRARY ERR_TRY_AGAIN ERR_INVALID_PARAM ERR_NO_MEMORY ERR_BAD_HANDLE ERR_BUSY "
    "ERR_ACCESS ERR_NOT_EXIST ERR_NAME_TOO_LONG ERR_EXIST ERR_NO_SPACE ERR_INTERRUPT "
    "ERR_NO_RESOURCES ERR_NOT_SUPPORTED ERR_MESSAGE_ERROR ERR_NO_SECTIONS";
constexpr std::string_view kHeadsEnd = R"(    default: printf("%d", (int)result); break;
  }
  printf("\n");
  return result == CS_OK;
}
)";
// The C function that prints a value. Only programs that read values get it.
constexpr std::string_view kShowValue = R"(
#define SHOW(tag, ctype, format) \
  if (type == CMAP_VALUETYPE_##tag && len == sizeof(ctype)) { \
    ctype number; memcpy(&number, data, len); printf(#tag " %" format "\n", number); return; }
void show(const char *name, cmap_value_types_t type, const void *data, size_t len) {
  printf("  %s: ", name);
  if (data == NULL || len == 0) { printf("none\n"); return; }
  SHOW(INT8, int8_t, PRId8) SHOW(INT16, int16_t, PRId16) SHOW(INT32, int32_t, PRId32)
  SHOW(UINT8, uint8_t, PRIu8) SHOW(UINT16, uint16_t, PRIu16) SHOW(UINT32, uint32_t, PRIu32)
  SHOW(INT64, int64_t, PRId64) SHOW(UINT64, uint64_t, PRIu64)
  SHOW(FLOAT, float, ".9g") SHOW(DOUBLE, double, ".17g")
  const int shown = len < 64 ? (int)len : 64;
  if (type == CMAP_VALUETYPE_STRING) printf("\"%.*s\"", shown, (const char *)data);
  else for (int i = 0; i < shown; ++i) printf("%02x", ((const unsigned char *)data)[i]);
  printf(", %zu %s\n", len, len == 1 ? "byte" : "bytes");
}
)";

// How a step is written in C. The function Statement fills in each {name}. {out} is `output`, or
// NULL if the step passes no place for its result. With `before`, the statement is a block.
struct StepInC {
  Page page;
  bool typed;  // a shortcut, such as cmap_get_uint8
  const char* call;
  const char* output = "";
  const char* before = "";
  const char* if_ok = "";  // prints its outputs
};
// clang-format off
constexpr StepInC kStepsInC[] = {
    {Page::kInitialize, false, "cmap_initialize({out})", "&connection[{connection}]"},
    {Page::kInitializeMap, false, "cmap_initialize_map({out}, (cmap_map_t){map})", "&connection[{connection}]"},
    {Page::kFinalize, false, "cmap_finalize({handle})"},
    {Page::kContextSet, false, "cmap_context_set({handle}, (const void *)(uintptr_t)UINT64_C({context}))"},
    {Page::kContextGet, false, "cmap_context_get({handle}, {out})", "&context",
     "const void *context = NULL;", R"(printf("  context: %" PRIuPTR "\n", (uintptr_t)context);)"},
    {Page::kFdGet, false, "cmap_fd_get({handle}, {out})", "&fd", "int fd = -1;", R"(printf("  fd: %d\n", fd);)"},
    {Page::kDispatch, false, "cmap_dispatch({handle}, {mode})"},
    {Page::kSet, false, "cmap_set({handle}, {key}, {value})", "", "{variable}"},
    {Page::kSet, true, "cmap_{op}({handle}, {key}, {value})"},
    {Page::kGet, false, "cmap_get({handle}, {key}, {buffer}, {len}, {type})", "",
     "static char value[{size}]; size_t len = {given_len}; cmap_value_types_t type = CMAP_VALUETYPE_BINARY;",
     R"(printf("  type: %d, length: %zu\n", (int)type, len); show("value", type, {buffer}, len < sizeof value ? len : sizeof value);)"},
    {Page::kGet, true, "cmap_{op}({handle}, {key}, {out})", "&value", "{variable}", "{show}"},
    {Page::kDelete, false, "cmap_delete({handle}, {key})"},
    {Page::kInc, false, "cmap_inc({handle}, {key})"},
    {Page::kDec, false, "cmap_dec({handle}, {key})"},
    {Page::kIterInit, false, "cmap_iter_init({handle}, {key}, {out})", "&iterator[{iterator}]"},
    {Page::kIterNext, false, "cmap_iter_next({handle}, {iter}, {out}, {len}, {type})", "key",
     R"(char key[CMAP_KEYNAME_MAXLEN + 1] = ""; size_t len = 0; cmap_value_types_t type = CMAP_VALUETYPE_UINT8;)",
     R"(printf("  key: %s, type: %d, length: %zu\n", key, (int)type, len);)"},
    {Page::kIterFinalize, false, "cmap_iter_finalize({handle}, {iter})"},
    {Page::kTrackAdd, false, "cmap_track_add({handle}, {key}, {mask}, {notify}, NULL, {out})", "&tracker[{tracker}]"},
    {Page::kTrackDelete, false, "cmap_track_delete({handle}, {track})"},
    {Page::kPoll, false, "result", "",
     "struct pollfd entry = {{ -1, POLLIN, 0 }}; cs_error_t result = cmap_fd_get({handle}, &entry.fd); "
     "if (result == CS_OK) poll(&entry, 1, {ms});"},
    {Page::kSleep, false, "CS_OK", "", "struct timespec time = {{ {s}, {ns} }}; nanosleep(&time, NULL);"}};
constexpr char kGetListed[] =
    R"( static char value[{size}]; len = {given_len}; printf("  get: %d\n", (int)cmap_get({handle}, key, value, &len, &type));)"
    R"( printf("  type: %d, length: %zu\n", (int)type, len);)";
// clang-format on

// Null: no C program can take this step.
const StepInC* FindStepInC(const Step& step) {
  const bool typed = RowOf(step.op).type != ValueType::kUnset;
  for (const StepInC& row : kStepsInC) {
    if (row.page == PageOf(step.op) && row.typed == typed) return &row;
  }
  return nullptr;
}

// Returns the bytes as a C string literal. It uses octal escapes, because hexadecimal ones can have
// any length.
std::string Literal(std::string_view bytes) {
  std::string text = "\"";
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\' || c == '?') {
      text += std::string("\\") + c;
    } else if (byte < 0x20 || byte > 0x7E) {
      text += fmt::format("\\{:03o}", byte);
    } else {
      text += c;
    }
  }
  return text + "\"";
}

std::string TypeOf(ValueType type) {
  std::string name(ValueTypeName(type));
  if (type == ValueType::kUnset || name.empty()) {
    return fmt::format("(cmap_value_types_t){}", static_cast<int>(type));
  }
  for (char& c : name) c = 'a' <= c && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return "CMAP_VALUETYPE_" + name;
}

bool IsFloating(ValueType type) { return type == ValueType::kFloat || type == ValueType::kDouble; }

// Returns the number as a C constant. The smallest int64 has no literal, so it needs its name.
std::string NumberOf(const Value& value) {
  const std::string text = FormatValue(value);
  const std::string digits = text.substr(text.find(':') + 1);
  if (value.type == ValueType::kInt64 && digits == "-9223372036854775808") return "INT64_MIN";
  if (value.type == ValueType::kUInt64) return "UINT64_C(" + digits + ")";
  if (value.type == ValueType::kInt64) return "INT64_C(" + digits + ")";
  return value.type == ValueType::kUInt32 ? digits + "U" : digits;
}

// Returns a handle in C: the literal number if the step gives one, or else its slot in `array`.
std::string HandleOf(const std::optional<uint64_t>& raw, std::string_view array, int32_t slot) {
  return raw ? fmt::format("UINT64_C({})", *raw) : fmt::format("{}[{}]", array, slot);
}

std::string ModeOf(int32_t mode) {
  return (IsDispatchType(mode) ? "CS_DISPATCH_" : "(cs_dispatch_flags_t)") + DispatchModeName(mode);
}

std::string MaskOf(int32_t mask) {
  std::string text;
  const auto add = [&](int32_t bit, std::string_view name) {
    if ((mask & bit) == 0) return;
    AddListed(text, name, /*between=*/" | ");
    mask &= ~bit;
  };
  add(kTrackDelete, "CMAP_TRACK_DELETE");
  add(kTrackModify, "CMAP_TRACK_MODIFY");
  add(kTrackAdd, "CMAP_TRACK_ADD");
  add(kTrackPrefix, "CMAP_TRACK_PREFIX");
  if (mask != 0 || text.empty()) AddListed(text, std::to_string(mask), /*between=*/" | ");
  return text;
}

// What a setter or a typed getter passes.
struct Passed {
  std::string arguments;
  std::string variable = {};  // a declaration that the call needs
};

Passed ArgumentsOfSet(const Value& value) {
  if (!IsIntegerType(value.type) || value.bytes.size() != FixedValueSize(value.type)) {
    return {
        fmt::format("{}, {}, {}", Literal(value.bytes), value.bytes.size(), TypeOf(value.type))};
  }
  return {"&value, sizeof value, " + TypeOf(value.type),
          fmt::format("const {}_t value = {};", ValueTypeName(value.type), NumberOf(value))};
}

Passed ArgumentsOfStep(const Step& step) {
  const ValueType type = RowOf(step.op).type;
  const bool is_text = type == ValueType::kString;
  if (type == ValueType::kUnset) {
    return step.value ? ArgumentsOfSet(*step.value) : Passed{"NULL, 0, CMAP_VALUETYPE_UINT8"};
  }
  if (PageOf(step.op) == Page::kGet) {
    if (is_text) return {"", "char *value = NULL;"};
    return {"", fmt::format("{}{} value = 0;", ValueTypeName(type), IsFloating(type) ? "" : "_t")};
  }
  if (!step.value) return {is_text ? "NULL" : "0"};
  return {is_text ? Literal(step.value->bytes.c_str()) : NumberOf(*step.value)};
}

std::string StatementThatPrints(ValueType type) {
  return "show(\"value\", " + TypeOf(type) +
         (type == ValueType::kString ? ", value, value ? strlen(value) + 1 : 0); free(value);"
                                     : ", &value, sizeof value);");
}

std::string BlockWithDeclaration(const std::string& before, const std::string& statement) {
  return before.empty() ? statement : "{ " + before + "\n    " + statement + " }";
}

std::string Statement(const Step& step) {
  using fmt::arg;
  const StepInC& row = *FindStepInC(step);
  const Passed passed = ArgumentsOfStep(step);
  const uint64_t size = step.buffer_size.value_or(0);
  const bool by_peer = step.by == Actor::kPeer;
  const auto fill = [&](const char* text, const std::string& out = {}) {
    return fmt::format(
        fmt::runtime(text), arg("out", out), arg("op", OpName(step.op)),
        arg("connection", step.connection), arg("tracker", step.tracker),
        arg("iterator", step.iterator),
        arg("handle", by_peer ? "peer" : HandleOf(step.raw_handle, "connection", step.connection)),
        arg("track", HandleOf(step.raw_track, "tracker", step.tracker)),
        arg("iter", HandleOf(step.raw_iterator, "iterator", step.iterator)),
        arg("key", step.key ? Literal(*step.key) : "NULL"), arg("value", passed.arguments),
        arg("variable", passed.variable), arg("map", step.mode), arg("mode", ModeOf(step.mode)),
        arg("show", StatementThatPrints(RowOf(step.op).type)), arg("context", step.context),
        arg("mask", MaskOf(step.track)),
        arg("notify", step.null_notify ? "NULL" : fmt::format("notify_{}", step.id)),
        arg("buffer", step.buffer_size ? "value" : "NULL"),
        arg("size", std::max<uint64_t>(size, 1)), arg("given_len", step.value_len.value_or(size)),
        arg("len", step.null_value_len ? "NULL" : "&len"),
        arg("type", step.null_type ? "NULL" : "&type"),
        arg("ms", step.duration_ns < 0 ? -1 : step.duration_ns / kMillisecond),
        arg("s", step.duration_ns / kSecond), arg("ns", step.duration_ns % kSecond));
  };
  const std::string call = fill(row.call, step.null_output ? "NULL" : fill(row.output));
  const std::string said = fmt::format("said({}, \"{}\", {})", step.id, OpName(step.op), call);
  const bool gets_listed = step.op == Op::kIterNext && step.buffer_size;
  const std::string if_ok = fill(row.if_ok) + (gets_listed ? fill(kGetListed) : "");
  return BlockWithDeclaration(
      fill(row.before),
      if_ok.empty() ? said + ";" : fmt::format("if ({}) {{\n      {} }}", said, if_ok));
}

// Returns an error if a C program cannot make this step.
ErrorOr<void> CheckStepIsPossibleInC(const Step& step) {
  if (step.after_ns) return Error("the plan has a step that runs while the client waits");
  if (step.user != 0 || step.group != 0) return Error("the plan connects as another user");
  if (FindStepInC(step) == nullptr)
    return Error("the plan has " + std::string(OpName(step.op)) + " steps");
  if (step.duration_ns > kLongestSleep)
    return Error("the plan has a step that takes longer than a minute");
  if (step.value && step.value->bytes.size() > kLongestLiteral)
    return Error("the plan has a value that is too long");
  const auto shortcut = TypeSetBy(step.op);
  if (shortcut && IsFloating(*shortcut))
    return Error("the plan calls cmap_set_float or cmap_set_double");
  return {};
}

ErrorOr<void> CheckStepIsPossibleInC(const Plan& plan) {
  if (!plan.faults.empty()) return Error("the plan injects faults");
  if (!plan.tasks.empty()) return Error("the plan uses threads (`tasks`)");
  if (plan.watch_process) return Error("the plan checks the state of the process");
  if (IsOnlySimulated(plan)) return Error("the plan needs features of the simulated service");
  for (const FirstKey& key : plan.keys.value_or(std::vector<FirstKey>())) {
    if (key.read_only || !KeyLengthFits(key.key) || !KeyCharactersFit(key.key)) {
      return Error("the plan needs an initial key that clients cannot write");
    }
  }
  if (plan.steps.empty()) return Error("the plan has no steps");
  for (const Step* step : StepsById(plan)) {
    if (auto possible = CheckStepIsPossibleInC(*step); !possible) return possible;
  }
  return {};
}

// Tells whether this is the machine's library, which `-lcmap` alone finds.
bool IsInLinkersDirectory(const std::filesystem::path& library) {
  constexpr std::string_view kDirectories[] = {"/lib", "/lib64", "/usr/lib", "/usr/lib64"};
  const std::filesystem::path directory = library.parent_path();
  const bool is_multiarch = directory.filename().string().find("-linux-") != std::string::npos;
  return IsListed((is_multiarch ? directory.parent_path() : directory).string(), kDirectories);
}

std::string WordsToLink(const std::string& library) {
  if (library.empty() || IsInLinkersDirectory(library)) return {};
  const std::filesystem::path file = std::filesystem::absolute(library).lexically_normal();
  return " -x none " + ShellWord(file.string()) + " -Xlinker " +
         ShellWord("-rpath=" + file.parent_path().string());
}

class Program {
 public:
  explicit Program(const Plan& plan) : plan_(plan), steps_(StepsById(plan)) {}

  std::string Text(std::string_view shows, const std::string& file, const std::string& library) {
    const bool named = file.ends_with(".c");
    const std::string program = named ? file.substr(0, file.size() - 2) : file + ".out";
    const std::string run = program.find('/') == std::string::npos ? "./" + program : program;
    std::string comment = "// ";
    // A line break would end the C comment, and a final backslash would continue it.
    for (const char c : shows) comment += c == '\n' || c == '\\' ? ' ' : c;
    comment += fmt::format(
        ".\n// This program prints each call and callback with its step number and values, but\n"
        "// does not check them. It needs root and a running corosync, whose keys it changes.\n"
        "// Alternatively, start it with `cmapsim run --`, which needs neither.\n"
        "//   cc -Wall -Wextra -Werror -o {} {}{}{} -lcmap && {}\n",
        ShellWord(program), named ? "" : "-x c ", ShellWord(file), WordsToLink(library),
        ShellWord(run));
    std::string main_body;
    if (NeedsPeer()) main_body += "  if (cmap_initialize(&peer) != CS_OK) return 2;\n";
    for (const FirstKey& key : plan_.keys.value_or(std::vector<FirstKey>())) {
      const Passed passed = ArgumentsOfSet(key.value);
      const std::string call = "(void)cmap_set(peer, " + Literal(key.key) + ", " + passed.arguments;
      main_body += "  " + BlockWithDeclaration(passed.variable, call + ");") + "\n";
    }
    main_body += Body(plan_.steps, "  ");
    std::string head(kHead);
    for (std::string_view names = kNamedResults; !names.empty();) {
      head += fmt::format("    case CS_{0}: printf(\"CS_{0}\"); break;\n", TakeTo(names, " "));
    }
    return comment + head + std::string(kHeadsEnd) + std::string(ReadsValues() ? kShowValue : "") +
           Variables() + CallbackFunctions() +
           "\nint main(void) {\n  setvbuf(stdout, NULL, _IOLBF, 0);\n" + main_body +
           "  return 0;\n}\n";
  }

 private:
  [[nodiscard]] std::string Body(const std::vector<Step>& steps, const std::string& indent) const {
    const int error = ErrnoBeforeCalls(plan_);
    const std::string before = indent + (error == 0 ? "" : "errno = " + ErrnoName(error) + "; ");
    std::string text;
    for (const Step& step : steps) text += before + Statement(step) + "\n";
    return text;
  }

  [[nodiscard]] bool NeedsPeer() const {
    return (plan_.keys && !plan_.keys->empty()) ||
           std::ranges::count(steps_, Actor::kPeer, &Step::by) > 0;
  }

  [[nodiscard]] bool ReadsValues() const {
    return UsesAnyOperation({Op::kTrackAdd}) || std::ranges::any_of(steps_, [](const Step* step) {
             return PageOf(step->op) == Page::kGet;
           });
  }

  // Declares an array that has all slots of this kind.
  [[nodiscard]] std::string DeclareSlots(std::string_view array, int32_t Step::*slot) const {
    int32_t most = 0;
    for (const Step* step : steps_) most = std::max(most, step->*slot);
    return fmt::format("{}[{}];\n", array, most + 1);
  }

  bool UsesAnyOperation(std::initializer_list<Op> ops) const {
    return std::ranges::any_of(steps_, [&](const Step* step) { return IsListed(step->op, ops); });
  }

  [[nodiscard]] std::string Variables() const {
    std::string text = "\n";
    if (NeedsPeer()) text += "static cmap_handle_t peer;\n";
    text += DeclareSlots("cmap_handle_t connection", &Step::connection);
    if (UsesAnyOperation({Op::kTrackAdd, Op::kTrackDelete})) {
      text += DeclareSlots("cmap_track_handle_t tracker", &Step::tracker);
    }
    if (UsesAnyOperation({Op::kIterInit, Op::kIterNext, Op::kIterFinalize})) {
      text += DeclareSlots("cmap_iter_handle_t iterator", &Step::iterator);
    }
    return text;
  }

  // Declares a callback for each tracker. The declarations come first, because callbacks can add
  // trackers.
  [[nodiscard]] std::string CallbackFunctions() const {
    std::string declared;
    std::string defined;
    for (const Step* step : steps_) {
      if (step->op != Op::kTrackAdd || step->null_notify) continue;
      const std::string head = fmt::format(
          "static void notify_{}(cmap_handle_t handle, cmap_track_handle_t track, int32_t event,\n"
          "    const char *key, struct cmap_notify_value new_value,\n"
          "    struct cmap_notify_value old_value, void *user_data)",
          step->id);
      declared += head + ";\n";
      defined += "\n" + head + " {\n" + NotifyBody(*step) + "}\n";
    }
    return declared + defined;
  }

  [[nodiscard]] std::string NotifyBody(const Step& step) const {
    std::string text = fmt::format(
        "  (void)handle; (void)track; (void)user_data;\n"
        "  printf(\"callback of {}: %s %s\\n\", event == CMAP_TRACK_ADD ? \"ADD\" :\n"
        "         event == CMAP_TRACK_DELETE ? \"DELETE\" : event == CMAP_TRACK_MODIFY ? "
        "\"MODIFY\" : "
        "\"?\", key ? key : \"NULL\");\n"
        "  show(\"new\", new_value.type, new_value.data, new_value.len);\n"
        "  show(\"old\", old_value.type, old_value.data, old_value.len);\n",
        step.id);
    if (step.on_callback.empty()) return text;
    text += "  static int callbacks;\n  ++callbacks;\n";
    for (const Reaction& reaction : step.on_callback) {
      text +=
          reaction.nth == 0 ? "  {\n" : fmt::format("  if (callbacks == {}) {{\n", reaction.nth);
      text += Body(reaction.steps, "    ") + "    return;\n  }\n";
      // A reaction with nth 0 matches every callback, so omit the later reactions.
      if (reaction.nth == 0) break;
    }
    return text;
  }

  const Plan& plan_;
  std::vector<const Step*> steps_;
};

}  // namespace

ErrorOr<std::string> FormatCProgram(const Plan& plan, std::string_view shows,
                                    const std::string& file, const std::string& library) {
  if (auto possible = CheckStepIsPossibleInC(plan); !possible) return Error(possible.error());
  return Program(plan).Text(shows, file, library);
}

}  // namespace search
}  // namespace cmapsim
