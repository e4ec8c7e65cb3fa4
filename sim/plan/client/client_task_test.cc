// Tests the client task with a library of the test's own. Every operation calls its function, and
// the trace has the library's results.
#include "sim/plan/client/client_task.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <cstring>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/host/process/imports.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace client {
namespace {

constexpr char kLibrary[] = "../system/lib/x86_64-linux-gnu/libcmap.so.4";

constexpr std::string_view kFunctions[] = {
#define CMAPSIM_X(name, needed) #name,
    CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
};

// The functions that ran, in order.
std::vector<std::string_view> g_called;

// A function of any signature that fails.
template <size_t index, typename Function>
struct Failing;
template <size_t index, typename... Args>
struct Failing<index, cs_error_t(Args...)> {
  static cs_error_t Call(Args...) {
    g_called.push_back(kFunctions[index]);
    return CS_ERR_BAD_OPERATION;
  }
};

enum FunctionIndex : size_t {
#define CMAPSIM_X(name, needed) kIndexOf_##name,
  CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
};

CmapApi FailingLibrary() {
  CmapApi api;
#define CMAPSIM_X(name, needed) api.name = &Failing<kIndexOf_##name, decltype(::name)>::Call;
  CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
  return api;
}

class StillEnvironment : public ClientEnvironment {
 public:
  Nanos Now() override { return 0; }
  void EnterClient() override {}
  void LeaveClient() override {}
  void OtherStep(const Step& /*step*/) override {}
  void Sleep(Nanos /*duration_ns*/) override {}
  int Poll(struct pollfd* /*fds*/, int /*count*/, Nanos /*timeout_ns*/) override { return 0; }
};

std::string TraceOf(const Plan& plan, const CmapApi& api) {
  g_called.clear();
  StillEnvironment world;
  SharedState shared{};
  constexpr size_t kCapacity = 1 << 20;
  const auto text = std::make_unique<char[]>(kCapacity);
  TraceWriter trace(&shared, text.get(), kCapacity);
  ClientTask task(api, world, trace);
  task.Run(plan);
  return std::string(trace.text());
}

std::string TraceOf(const std::string& steps, const CmapApi& api) {
  const auto plan = ParsePlan("cmapsim: 1\nsteps: [" + steps + "]\n", "p");
  if (!plan) return plan.error();
  return TraceOf(*plan, api);
}

std::optional<Op> OperationOf(std::string_view function) { return ParseOp(function.substr(5)); }

TEST(CmapApiTest, EveryFunctionThatTheInstalledLibraryExportsIsAnOperation) {
  const auto symbols = ReadDynamicSymbols(kLibrary);
  ASSERT_TRUE(symbols) << symbols.error();
  std::set<std::string> exported;
  for (const std::string& name : symbols->exports) {
    if (name.starts_with("cmap_")) exported.insert(name);
  }
  EXPECT_EQ(exported, std::set<std::string>(std::begin(kFunctions), std::end(kFunctions)));
  EXPECT_EQ(exported.size(), 39U);
}

TEST(ClientTaskTest, EveryOperationCallsTheFunctionOfItsNameOrIsNotOffered) {
  const CmapApi api = FailingLibrary();
  std::set<Op> called;
  for (const std::string_view function : kFunctions) {
    const auto op = OperationOf(function);
    ASSERT_TRUE(op) << function;
    Plan plan;
    plan.steps.resize(1);
    plan.steps[0].op = *op;
    const std::string trace = TraceOf(plan, api);
    EXPECT_EQ(g_called, std::vector{function});
    EXPECT_NE(trace.find("< 0 CS_ERR_BAD_OPERATION\n"), trace.npos) << trace;
    const std::string lacking = TraceOf(plan, CmapApi());
    EXPECT_NE(lacking.find("< 0 NOT_OFFERED\n"), lacking.npos) << lacking;
    called.insert(*op);
  }
  EXPECT_EQ(called.size(), std::size(kFunctions));
}

// Each handle is the lowest number that is free, from 0, as a descriptor is.
TEST(ClientTaskTest, ACallShowsAnOpenHandleThatItHasNotGotByItsSlot) {
  CmapApi api = FailingLibrary();
  api.cmap_initialize = [](cmap_handle_t* handle) { return *handle = 0, CS_OK; };
  api.cmap_finalize = [](cmap_handle_t) { return CS_OK; };
  api.cmap_iter_init = [](cmap_handle_t, const char*, cmap_iter_handle_t* iter) {
    return *iter = 0, CS_OK;
  };
  api.cmap_iter_finalize = [](cmap_handle_t, cmap_iter_handle_t) { return CS_OK; };
  api.cmap_track_add = [](cmap_handle_t, const char*, int32_t, cmap_notify_fn_t, void*,
                          cmap_track_handle_t* track) { return *track = 0, CS_OK; };
  const auto issued_in = [&](const std::string& steps) {
    const std::string trace = TraceOf(
        "{op: initialize}, {op: iter_init}, {op: track_add, key: a, track: [add]}, " + steps, api);
    EXPECT_NE(trace.find("> 3 "), trace.npos) << trace;
    const size_t at = trace.find(" issued=");
    return at == trace.npos ? "" : trace.substr(trace.find('=', at) + 1, 2);
  };
  EXPECT_EQ(issued_in("{op: fd_get}, {op: iter_next}, {op: track_delete}"), "");
  EXPECT_EQ(issued_in("{op: fd_get, handle: 1}, {op: iter_next, iter_handle: 1}"), "");
  EXPECT_EQ(issued_in("{op: fd_get, handle: 0}"), "h1");
  EXPECT_EQ(issued_in("{op: fd_get, connection: 1}"), "h1");
  EXPECT_EQ(issued_in("{op: iter_next, iter_handle: 0}"), "i1");
  EXPECT_EQ(issued_in("{op: iter_finalize, iterator: 1}"), "i1");
  EXPECT_EQ(issued_in("{op: track_delete, track_handle: 0}"), "k1");
  EXPECT_EQ(issued_in("{op: iter_finalize}, {op: iter_next, iter_handle: 0}"), "");
  EXPECT_EQ(
      issued_in("{op: finalize}, {op: fd_get, handle: 0}, {op: track_delete, track_handle: 0}"),
      "");
  EXPECT_EQ(issued_in("{op: finalize}, {op: initialize, connection: 1}, {op: fd_get}"), "h1");
}

std::string g_key;
std::string g_bytes;

template <typename T>
cs_error_t SaveNumber(cmap_handle_t /*handle*/, const char* key, T value) {
  g_key = key;
  g_bytes.assign(reinterpret_cast<const char*>(&value), sizeof value);
  return CS_OK;
}

template <typename T>
cs_error_t OutputSavedNumber(cmap_handle_t /*handle*/, const char* /*key*/, T* value) {
  if (value == nullptr) return CS_OK;
  std::memcpy(value, g_bytes.data(), sizeof *value);
  return CS_OK;
}

// Every conversion would change these bits: a signalling NaN, and the smallest integer.
TEST(ClientTaskTest, ShortcutsPassNumbersUnchanged) {
  CmapApi api;
  api.cmap_set_float = &SaveNumber<float>;
  api.cmap_get_float = &OutputSavedNumber<float>;
  api.cmap_set_double = &SaveNumber<double>;
  api.cmap_get_double = &OutputSavedNumber<double>;
  api.cmap_set_int64 = &SaveNumber<int64_t>;
  api.cmap_get_int64 = &OutputSavedNumber<int64_t>;
  api.cmap_set_int8 = &SaveNumber<int8_t>;
  api.cmap_get_int8 = &OutputSavedNumber<int8_t>;
  for (const std::string value : {"float:0x7fa00001", "double:0x7ff4000000000001",
                                  "int64:-9223372036854775808", "int8:-128"}) {
    const std::string type = value.substr(0, value.find(':'));
    EXPECT_EQ(TraceOf("{op: set_" + type + ", key: a, value: " + value + "}, {op: get_" + type +
                          ", key: a}, {op: get_" + type + ", key: b, output: null}",
                      api),
              "0 > 0 set_" + type + " connection=0 key=a value=" + value +
                  "\n0 < 0 CS_OK\n0 > 1 get_" + type + " connection=0 key=a\n0 < 1 CS_OK value=" +
                  value + "\n0 > 2 get_" + type + " connection=0 key=b\n0 < 2 CS_OK\n");
    EXPECT_EQ(g_key, "a");
  }
}

cs_error_t OutputText(cmap_handle_t /*handle*/, const char* key, char** string) {
  if (std::strcmp(key, "text") == 0) *string = strdup("a b");
  if (std::strcmp(key, "null") == 0) *string = nullptr;
  return CS_OK;
}

TEST(ClientTaskTest, AReturnedStringIsShownAndFreed) {
  CmapApi api;
  api.cmap_get_string = &OutputText;
  EXPECT_EQ(TraceOf("{op: get_string, key: text}, {op: get_string, key: 'null'}, "
                    "{op: get_string, key: lie}",
                    api),
            "0 > 0 get_string connection=0 key=text\n0 < 0 CS_OK value=string:\"a\\x20b\"\n"
            "0 > 1 get_string connection=0 key=null\n0 < 1 CS_OK value=NULL\n"
            "0 > 2 get_string connection=0 key=lie\n0 < 2 CS_OK value=untouched\n");
}

cs_error_t SaveText(cmap_handle_t /*handle*/, const char* /*key*/, const char* value) {
  g_bytes = value == nullptr ? "a null pointer" : value;
  return CS_OK;
}

TEST(ClientTaskTest, AStringIsPassedOrNull) {
  CmapApi api;
  api.cmap_set_string = &SaveText;
  EXPECT_EQ(TraceOf("{op: set_string, key: a, value: 'string:\"x y\"'}", api),
            "0 > 0 set_string connection=0 key=a value=string:\"x\\x20y\"\n0 < 0 CS_OK\n");
  EXPECT_EQ(g_bytes, "x y");
  EXPECT_EQ(TraceOf("{op: set_string, key: a, value: null}", api),
            "0 > 0 set_string connection=0 key=a value=NULL\n0 < 0 CS_OK\n");
  EXPECT_EQ(g_bytes, "a null pointer");
}

// Writes to the outputs that the letters v, l and t in the key name. Fails unless the key has an o.
cs_error_t GetAndWrite(cmap_handle_t /*handle*/, const char* key, void* value, size_t* value_len,
                       cmap_value_types_t* type) {
  const std::string_view what = key;
  if (what.find('v') != what.npos) static_cast<char*>(value)[3] = 0;
  if (what.find('l') != what.npos) *value_len = 0;
  if (what.find('t') != what.npos) *type = CMAP_VALUETYPE_UINT8;
  return what.find('o') != what.npos ? CS_OK : CS_ERR_NOT_EXIST;
}

std::string ReturnsOf(const std::string& steps, const CmapApi& api) {
  std::string returns;
  const std::string trace = TraceOf(steps, api);
  for (std::string_view rest = trace; !rest.empty();) {
    TraceLine line = TakeLine(rest);
    if (line.mark != '<') continue;
    TakeWord(line.rest);
    returns.append(line.rest).append("\n");
  }
  return returns;
}

TEST(ClientTaskTest, TheTraceNamesOutputsThatAFailingCallWroteTo) {
  CmapApi api;
  api.cmap_get = &GetAndWrite;
  EXPECT_EQ(ReturnsOf("{op: get, key: a, buffer: 4}, {op: get, key: v, buffer: 4}, "
                      "{op: get, key: lt, buffer: 4}, {op: get, key: vlt, buffer: 4}, "
                      "{op: get, key: l}",
                      api),
            "CS_ERR_NOT_EXIST\nCS_ERR_NOT_EXIST touched=value\n"
            "CS_ERR_NOT_EXIST touched=value_len,type\n"
            "CS_ERR_NOT_EXIST touched=value,value_len,type\n"
            // The last get writes 0 to value_len, which was already 0, so the write is not seen.
            "CS_ERR_NOT_EXIST\n");
}

TEST(ClientTaskTest, BytesWrittenBeyondAValueAreCounted) {
  CmapApi api;
  api.cmap_get = &GetAndWrite;
  EXPECT_EQ(ReturnsOf("{op: get, key: ovlt, buffer: 9}, {op: get, key: ovt, buffer: 0}, "
                      "{op: get, key: olt, buffer: 9}",
                      api),
            "CS_OK type=uint8 len=0 value=uint8! beyond=1\n"
            "CS_OK type=uint8 len=0 value=uint8! beyond=1\n"
            "CS_OK type=uint8 len=0 value=uint8!\n");
}

// A function of any signature that writes 0 to its last argument, and fails.
template <cs_error_t kError, typename... Args>
cs_error_t WriteAndFail(Args... args) {
  *std::get<sizeof...(Args) - 1>(std::tuple(args...)) = {};
  return kError;
}

cs_error_t InitializeAndFail(cmap_handle_t* handle) {
  *handle = 1;
  return CS_ERR_LIBRARY;
}

cs_error_t NextAndFail(cmap_handle_t /*handle*/, cmap_iter_handle_t /*iter*/, char key_name[],
                       size_t* value_len, cmap_value_types_t* type) {
  key_name[0] = 0;
  if (value_len != nullptr) *value_len = 0;
  if (type != nullptr) *type = CMAP_VALUETYPE_UINT8;
  return CS_ERR_NO_SECTIONS;
}

TEST(ClientTaskTest, OutputsOfEveryFunctionAreWatched) {
  CmapApi api;
  api.cmap_initialize = &InitializeAndFail;
  api.cmap_fd_get = &WriteAndFail<CS_ERR_LIBRARY>;
  api.cmap_context_get = &WriteAndFail<CS_ERR_LIBRARY>;
  api.cmap_iter_init = &WriteAndFail<CS_ERR_LIBRARY>;
  api.cmap_iter_next = &NextAndFail;
  api.cmap_track_add = &WriteAndFail<CS_ERR_LIBRARY>;
  api.cmap_get_string = &WriteAndFail<CS_ERR_NO_MEMORY>;
  api.cmap_get_int16 = &WriteAndFail<CS_ERR_INVALID_PARAM>;
  EXPECT_EQ(ReturnsOf("{op: initialize}, {op: fd_get}, {op: context_get}, {op: iter_init}, "
                      "{op: iter_next}, {op: iter_next, type: null}, "
                      "{op: track_add, key: a, track: [add]}, "
                      "{op: get_string, key: a}, {op: get_int16, key: a}",
                      api),
            "CS_ERR_LIBRARY touched=handle\nCS_ERR_LIBRARY touched=fd\n"
            "CS_ERR_LIBRARY touched=context\nCS_ERR_LIBRARY touched=iter\n"
            "CS_ERR_NO_SECTIONS touched=key,value_len,type\n"
            "CS_ERR_NO_SECTIONS touched=key,value_len\n"
            "CS_ERR_LIBRARY touched=track\n"
            "CS_ERR_NO_MEMORY touched=value\nCS_ERR_INVALID_PARAM touched=value\n");
}

// The handle that a failing call wrote is ignored.
TEST(ClientTaskTest, ASlotKeepsItsHandleIfInitializeFails) {
  static cmap_handle_t finalized;
  CmapApi api;
  api.cmap_initialize = [](cmap_handle_t* handle) {
    const bool first = std::exchange(g_bytes, "again").empty();
    *handle = first ? 7 : 8;
    return first ? CS_OK : CS_ERR_TRY_AGAIN;
  };
  api.cmap_finalize = [](cmap_handle_t handle) {
    finalized = handle;
    return CS_OK;
  };
  g_bytes.clear();
  EXPECT_EQ(ReturnsOf("{op: initialize}, {op: initialize}, {op: finalize}", api),
            "CS_OK handle=h1\nCS_ERR_TRY_AGAIN touched=handle\nCS_OK\n");
  EXPECT_EQ(finalized, 7U);
}

// The null pointers that a call was given.
std::string g_nulls;

cs_error_t RecordNullArguments(cmap_handle_t /*handle*/, const char* /*key*/, void* value,
                               size_t* value_len, cmap_value_types_t* type) {
  g_nulls = std::string(value == nullptr ? "value " : "") +
            (value_len == nullptr ? "value_len " : std::to_string(*value_len) + " ") +
            (type == nullptr ? "type" : "");
  return CS_OK;
}

TEST(ClientTaskTest, OutputsOfAGetMayBeNull) {
  CmapApi api;
  api.cmap_get = &RecordNullArguments;
  EXPECT_EQ(TraceOf("{op: get, key: a, buffer: 4, value_len: null, type: null}", api),
            "0 > 0 get connection=0 key=a buffer=4 value_len=NULL type=NULL\n0 < 0 CS_OK\n");
  EXPECT_EQ(g_nulls, "value_len type");
  EXPECT_EQ(TraceOf("{op: get, key: a, buffer: 4, value_len: 2, type: null}", api),
            "0 > 0 get connection=0 key=a buffer=4 value_len=2 type=NULL\n"
            "0 < 0 CS_OK len=2 value=binary:d7d7\n");
  EXPECT_EQ(g_nulls, "2 type");
  EXPECT_EQ(TraceOf("{op: get, key: a, value_len: 0xffffffffffffffff}", api).substr(0, 66),
            "0 > 0 get connection=0 key=a value_len=18446744073709551615\n0 < 0 ");
  EXPECT_EQ(g_nulls, "value 18446744073709551615 ");
}

std::string g_given;

cs_error_t OutputKey(cmap_handle_t /*handle*/, cmap_iter_handle_t /*iter*/, char key_name[],
                     size_t* value_len, cmap_value_types_t* type) {
  std::strcpy(key_name, g_given.c_str());
  *value_len = 0;
  *type = CMAP_VALUETYPE_BINARY;
  return CS_OK;
}

TEST(ClientTaskTest, OverwritesNamesAndTextsAfterTheCall) {
  static const char* kept_key;
  static const char* kept_text;
  static std::string later;
  CmapApi api;
  api.cmap_set_string = [](cmap_handle_t, const char* key, const char* text) {
    kept_key = key;
    kept_text = text;
    return CS_OK;
  };
  api.cmap_finalize = [](cmap_handle_t) {
    later = std::string(kept_key) + " " + kept_text;
    return CS_OK;
  };
  TraceOf(R"({op: set_string, key: abc, value: string:"de"}, {op: finalize})", api);
  EXPECT_EQ(later, "\xa5\xa5\xa5 \xa5\xa5");
}

TEST(ClientTaskTest, ReadsTheArgumentsOfACallbackAgainAtItsEnd) {
  static cmap_notify_fn_t notify;
  static void* user_data;
  static char bytes[2];
  CmapApi api;
  api.cmap_track_add = [](cmap_handle_t, const char*, int32_t, cmap_notify_fn_t function,
                          void* data, cmap_track_handle_t*) {
    notify = function;
    user_data = data;
    return CS_OK;
  };
  api.cmap_dispatch = [](cmap_handle_t, cs_dispatch_flags_t) {
    notify(0, 0, CMAP_TRACK_MODIFY, "abc", {CMAP_VALUETYPE_UINT8, 1, &bytes[0]},
           {CMAP_VALUETYPE_UINT8, 1, &bytes[1]}, user_data);
    return CS_OK;
  };
  api.cmap_inc = [](cmap_handle_t, const char*) { return ++bytes[1], CS_OK; };
  const auto trace_with = [&api](const std::string& op) {
    return TraceOf("{op: track_add, key: abc, track: [modify], on_callback: [{steps: [{op: " + op +
                       ", key: abc}]}]}, {op: dispatch}",
                   api);
  };
  EXPECT_NE(trace_with("inc").find("\n0 ~ 0 changed=old\n"), std::string::npos);
  EXPECT_NE(trace_with("dec").find("\n0 ~ 0\n"), std::string::npos);
}

TEST(ClientTaskTest, ProcessIdsAndAddressesInKeysAreReplaced) {
  CmapApi api;
  api.cmap_iter_next = &OutputKey;
  const auto shown = [&api](const std::string& key) {
    g_given = key;
    const std::string returned = ReturnsOf("{op: iter_next}", api);
    return returned.substr(10, returned.find(" type") - 10);
  };
  EXPECT_EQ(shown("stats.ipcs.service0.1234.0x55ee50758480.requests"),
            "stats.ipcs.service0.p1.c1.requests");
  EXPECT_EQ(shown("stats.ipcs.service12.7.0x0"), "stats.ipcs.service12.p1.c1");
  for (const std::string key :
       {"stats.ipcs.service", "stats.ipcs.service0", "stats.ipcs.service0.",
        "stats.ipcs.service0.1", "stats.ipcs.service0.1.", "stats.ipcs.service0.1.0x",
        "stats.ipcs.service0.1.55.requests", "stats.ipcs.service0..0x1.requests",
        "stats.ipcs.servic", "totem.0x1.2.0x3"}) {
    EXPECT_EQ(shown(key), key);
  }
}

}  // namespace
}  // namespace client
}  // namespace cmapsim
