// The tests that unit_tests.cc measures. With -DMOCKED, a map replaces libcmap and cmapsim.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <cstdint>

#include "fixtures/example_workspace/client/quota.h"

#ifdef MOCKED
#include <map>
#include <string>

#define CMAPSIM_TEST TEST

namespace {
std::map<std::string, uint32_t> g_keys;
void Set(const char* key, uint32_t value) { g_keys[key] = value; }
void Property(const auto& body) { body(); }
}  // namespace

cs_error_t cmap_initialize(cmap_handle_t* handle) {
  *handle = 1;
  return CS_OK;
}
cs_error_t cmap_finalize(cmap_handle_t) { return CS_OK; }
cs_error_t cmap_dispatch(cmap_handle_t, cs_dispatch_flags_t) { return CS_ERR_LIBRARY; }
cs_error_t cmap_track_add(cmap_handle_t, const char*, int32_t, cmap_notify_fn_t, void*,
                          cmap_track_handle_t*) {
  return CS_OK;
}
cs_error_t cmap_get_uint32(cmap_handle_t, const char* key, uint32_t* value) {
  if (!g_keys.contains(key)) return CS_ERR_NOT_EXIST;
  *value = g_keys[key];
  return CS_OK;
}
#else
#include <cmapsim/gtest.hpp>
#include <cmapsim/rapidcheck.hpp>

using cmapsim::Property;
using cmapsim::Set;
#endif

namespace {

bool ReadsQuota(uint32_t value) {
  Set("app.quota", value);
  quota client;
  const bool has_read = quota_open(&client) == 0 && client.value == value;
  quota_close(&client);
  return has_read;
}

CMAPSIM_TEST(Quota, IsTheKey) { EXPECT_TRUE(ReadsQuota(20)); }

TEST(Property, QuotaIsTheKey) {
  EXPECT_TRUE(rc::check([](uint32_t value) { Property([&] { RC_ASSERT(ReadsQuota(value)); }); }));
}

}  // namespace
