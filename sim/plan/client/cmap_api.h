// The functions of a libcmap, as found in one loaded library.
//
//   CmapApi api;
//   std::vector<std::string> missing = ResolveCmapApi(dl_handle, api);
//
// A function that the library lacks is null. Nothing here links libcmap: see
// docs/development/architecture.md.
#pragma once

#include <corosync/cmap.h>

#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace client {

// Every function that a plan's step can call. `true`: no conformance case can run without it.
// clang-format off
#define CMAPSIM_CMAP_FUNCTIONS(X) \
  X(cmap_initialize,      true)   \
  X(cmap_initialize_map,  false)  \
  X(cmap_finalize,        true)   \
  X(cmap_fd_get,          true)   \
  X(cmap_dispatch,        true)   \
  X(cmap_context_get,     false)  \
  X(cmap_context_set,     false)  \
  X(cmap_set,             true)   \
  X(cmap_get,             true)   \
  X(cmap_set_int8,        false)  \
  X(cmap_set_uint8,       false)  \
  X(cmap_set_int16,       false)  \
  X(cmap_set_uint16,      false)  \
  X(cmap_set_int32,       false)  \
  X(cmap_set_uint32,      false)  \
  X(cmap_set_int64,       false)  \
  X(cmap_set_uint64,      false)  \
  X(cmap_set_float,       false)  \
  X(cmap_set_double,      false)  \
  X(cmap_set_string,      false)  \
  X(cmap_get_int8,        false)  \
  X(cmap_get_uint8,       false)  \
  X(cmap_get_int16,       false)  \
  X(cmap_get_uint16,      false)  \
  X(cmap_get_int32,       false)  \
  X(cmap_get_uint32,      false)  \
  X(cmap_get_int64,       false)  \
  X(cmap_get_uint64,      false)  \
  X(cmap_get_float,       false)  \
  X(cmap_get_double,      false)  \
  X(cmap_get_string,      false)  \
  X(cmap_delete,          true)   \
  X(cmap_inc,             false)  \
  X(cmap_dec,             false)  \
  X(cmap_iter_init,       false)  \
  X(cmap_iter_next,       false)  \
  X(cmap_iter_finalize,   false)  \
  X(cmap_track_add,       true)   \
  X(cmap_track_delete,    true)
// clang-format on

// One row for each type of number with shortcuts: its names in ValueType, in functions and in C.
#define CMAPSIM_NUMBERS(X)    \
  X(Int8, int8, int8_t)       \
  X(UInt8, uint8, uint8_t)    \
  X(Int16, int16, int16_t)    \
  X(UInt16, uint16, uint16_t) \
  X(Int32, int32, int32_t)    \
  X(UInt32, uint32, uint32_t) \
  X(Int64, int64, int64_t)    \
  X(UInt64, uint64, uint64_t) \
  X(Float, float, float)      \
  X(Double, double, double)

// A pointer to each function of libcmap that a plan can call.
struct CmapApi {
#define CMAPSIM_X(name, needed) decltype(&::name) name = nullptr;
  CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
  bool is_driver = false;        // the functions only pass the calls on to a driver
  bool changed_signals = false;  // the library did so while it was loaded
};

// A function returns this if it cannot make one particular call, for example because its language
// has no NULL. It is neither an error of corosync nor a result of the library.
inline constexpr int64_t kCallNotOffered = 0x4e6f74;

// Fills `api` from a dlopen handle; returns the names of the needed functions that the library
// lacks.
[[nodiscard]] std::vector<std::string> ResolveCmapApi(void* dl_handle, CmapApi& api);

// Loads the library under test, and fills `api`. Returns whether that has started a thread.
[[nodiscard]] ErrorOr<bool> LoadCmapApi(const std::string& path, CmapApi& api);

// The names of the functions that the library lacks.
[[nodiscard]] std::vector<std::string> NotOffered(const CmapApi& api);

// The number of threads of this process. Loading a library may add some.
[[nodiscard]] size_t CountOwnThreads();

}  // namespace client
}  // namespace cmapsim
