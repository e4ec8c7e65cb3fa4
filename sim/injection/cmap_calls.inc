// The functions of libcmap as a program's trace shows them, except cmap_track_add.
//
//   TRACED(FUNCTION without cmap_, (parameters), fields of the call, fields after CS_OK)
//
// The fields go into `line`, with the functions of cmap_lines.h. The file that includes this one
// has g_handles, g_trackers and g_iterators, which number the handles by their first appearance.
#define HANDLE line.Named("handle", "h", g_handles.Of(handle))
#define HANDLE_AND_KEY HANDLE.Field("key", KeyText(key))
#define NEW_HANDLE line.Named("handle", "h", g_handles.Of(*handle))

TRACED(initialize, (handle), , NEW_HANDLE)
TRACED(initialize_map, (handle, map), line.Field("map", int64_t{map}), NEW_HANDLE)
TRACED(finalize, (handle), HANDLE, )
TRACED(fd_get, (handle, fd), HANDLE, line.Field("fd", int64_t{*fd}))
// A context is an address, and so is not traced.
TRACED(context_get, (handle, context), HANDLE, )
TRACED(context_set, (handle, context), HANDLE, )
TRACED(dispatch, (handle, mode), HANDLE.Field("mode", DispatchModeName(mode)), )

TRACED(delete, (handle, key), HANDLE_AND_KEY, )
TRACED(inc, (handle, key), HANDLE_AND_KEY, )
TRACED(dec, (handle, key), HANDLE_AND_KEY, )
TRACED(set, (handle, key, value, size, type),
       HANDLE_AND_KEY.Field("value", ValueText(value, size, type)), )
TRACED(get, (handle, key, value, size, type), HANDLE_AND_KEY,
       AddOutputsOfGet(line, value, size, type))
TRACED(set_string, (handle, key, value), HANDLE_AND_KEY.Field("value", StringText(value)), )
TRACED(get_string, (handle, key, value), HANDLE_AND_KEY, line.Field("value", StringText(*value)))
#define NUMBER(enumerator, name, type)                                                  \
  TRACED(set_##name, (handle, key, value),                                              \
         HANDLE_AND_KEY.Field("value", NumberText(&value, ValueType::k##enumerator)), ) \
  TRACED(get_##name, (handle, key, value), HANDLE_AND_KEY,                              \
         line.Field("value", NumberText(value, ValueType::k##enumerator)))
CMAPSIM_NUMBERS(NUMBER)

TRACED(iter_init, (handle, key, iterator), HANDLE_AND_KEY,
       line.Named("iter", "i", g_iterators.Of(*iterator)))
TRACED(iter_next, (handle, iterator, key, size, type),
       HANDLE.Named("iter", "i", g_iterators.Of(iterator)), AddOutputsOfIterNext(line, key, size))
TRACED(iter_finalize, (handle, iterator), HANDLE.Named("iter", "i", g_iterators.Of(iterator)), )
TRACED(track_delete, (handle, track), HANDLE.Named("track", "k", g_trackers.Of(track)), )
