// The rows of functions.inc for libcmap.

#define HANDLE line.Handle(kConnection, handle)
#define HANDLE_AND_KEY HANDLE.Field("key", KeyText(key))
#define OF_KEY(function, parameters, inputs, outputs)                                   \
  WRAPPED(function, kUses, kConnection, parameters, (.connection = handle, .key = key), \
          inputs, outputs)

WRAPPED(cmap_initialize, kOpens, kConnection, (handle), (.opened = handle),
        , line.Handle(kConnection, *handle))
WRAPPED(cmap_initialize_map, kOpens, kConnection, (handle, map), (.opened = handle),
        line.Field("map", int64_t{map}), line.Handle(kConnection, *handle))
WRAPPED(cmap_finalize, kCloses, kConnection, (handle), (.connection = handle), HANDLE, )
WRAPPED(cmap_fd_get, kUses, kConnection, (handle, fd), (.connection = handle),
        HANDLE, line.Field("fd", int64_t{*fd}))
// A context is an address, and so is not traced.
WRAPPED(cmap_context_get, kUses, kConnection, (handle, context),
        (.connection = handle), HANDLE, )
WRAPPED(cmap_context_set, kUses, kConnection, (handle, context),
        (.connection = handle), HANDLE, )
WRAPPED(cmap_dispatch, kUses, kConnection, (handle, mode), (.connection = handle),
        HANDLE.Field("mode", DispatchModeName(mode)), )

OF_KEY(cmap_delete, (handle, key), HANDLE_AND_KEY, )
OF_KEY(cmap_inc, (handle, key), HANDLE_AND_KEY, )
OF_KEY(cmap_dec, (handle, key), HANDLE_AND_KEY, )
OF_KEY(cmap_set, (handle, key, value, size, type),
       HANDLE_AND_KEY.Field("value", ValueText(value, size, type)), )
OF_KEY(cmap_get, (handle, key, value, size, type),
       HANDLE_AND_KEY, AddOutputsOfGet(line, value, size, type))
OF_KEY(cmap_set_string, (handle, key, value),
       HANDLE_AND_KEY.Field("value", StringText(value)), )
OF_KEY(cmap_get_string, (handle, key, value),
       HANDLE_AND_KEY, line.Field("value", StringText(*value)))
#define NUMBER(name, Type)                                                       \
  OF_KEY(cmap_set_##name, (handle, key, value),                                  \
         HANDLE_AND_KEY.Field("value", NumberText(&value, ValueType::k##Type)), ) \
  OF_KEY(cmap_get_##name, (handle, key, value),                                  \
         HANDLE_AND_KEY, line.Field("value", NumberText(value, ValueType::k##Type)))
NUMBER(int8, Int8)
NUMBER(uint8, UInt8)
NUMBER(int16, Int16)
NUMBER(uint16, UInt16)
NUMBER(int32, Int32)
NUMBER(uint32, UInt32)
NUMBER(int64, Int64)
NUMBER(uint64, UInt64)
NUMBER(float, Float)
NUMBER(double, Double)

WRAPPED(cmap_iter_init, kOpens, kIterator, (handle, key, iterator),
        (.connection = handle, .opened = iterator, .key = key),
        HANDLE_AND_KEY, line.Handle(kIterator, *iterator))
WRAPPED(cmap_iter_next, kUses, kIterator, (handle, iterator, key, size, type),
        (.connection = handle, .object = iterator, .listed_key = key),
        HANDLE.Handle(kIterator, iterator), AddOutputsOfIterNext(line, key, size))
WRAPPED(cmap_iter_finalize, kCloses, kIterator, (handle, iterator),
        (.connection = handle, .object = iterator), HANDLE.Handle(kIterator, iterator), )
WRAPPED(cmap_track_add, kOpens, kTracker, (handle, key, mask, notify, user_data, track),
        (.connection = handle, .opened = track, .key = key, .mask = mask, .user_data = user_data),
        HANDLE_AND_KEY.Field("track", int64_t{mask}), line.Handle(kTracker, *track),
        WrapNotify(call, notify, user_data))
WRAPPED(cmap_track_delete, kCloses, kTracker, (handle, track),
        (.connection = handle, .object = track), HANDLE.Handle(kTracker, track), )

#undef NUMBER
#undef OF_KEY
#undef HANDLE_AND_KEY
#undef HANDLE
