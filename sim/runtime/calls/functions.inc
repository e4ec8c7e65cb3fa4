// The library functions that cmapsim wraps in a client: one row for each. See wrapper.h.
//
//   WRAPPED(function, Op, HandleEffect, HandleKind, (parameters), (CallArguments),
//           fields of the call, fields after CS_OK[, statement that wraps the callbacks])
//
// The fields go into `line`, which is a CallLine. The statement may use `call`, a LibraryCall.
// Define WRAPPED before you include this file, which undefines it.

// libcmap -----------------------------------------------------------------------------------------

#define HANDLE line.Handle(kConnection, handle)
#define HANDLE_AND_KEY HANDLE.Field("key", KeyText(key))
#define OF_KEY(function, op, parameters, inputs, outputs)                                 \
  WRAPPED(function, op, kUses, kConnection, parameters, (.connection = handle, .key = key), \
          inputs, outputs)

WRAPPED(cmap_initialize, kInitialize, kOpens, kConnection, (handle), (.opened = handle),
        , line.Handle(kConnection, *handle))
WRAPPED(cmap_initialize_map, kInitializeMap, kOpens, kConnection, (handle, map), (.opened = handle),
        line.Field("map", int64_t{map}), line.Handle(kConnection, *handle))
WRAPPED(cmap_finalize, kFinalize, kCloses, kConnection, (handle), (.connection = handle), HANDLE, )
WRAPPED(cmap_fd_get, kFdGet, kUses, kConnection, (handle, fd), (.connection = handle),
        HANDLE, line.Field("fd", int64_t{*fd}))
// A context is an address, and so is not traced.
WRAPPED(cmap_context_get, kContextGet, kUses, kConnection, (handle, context),
        (.connection = handle), HANDLE, )
WRAPPED(cmap_context_set, kContextSet, kUses, kConnection, (handle, context),
        (.connection = handle), HANDLE, )
WRAPPED(cmap_dispatch, kDispatch, kUses, kConnection, (handle, mode), (.connection = handle),
        HANDLE.Field("mode", DispatchModeName(mode)), )

OF_KEY(cmap_delete, kDelete, (handle, key), HANDLE_AND_KEY, )
OF_KEY(cmap_inc, kInc, (handle, key), HANDLE_AND_KEY, )
OF_KEY(cmap_dec, kDec, (handle, key), HANDLE_AND_KEY, )
OF_KEY(cmap_set, kSet, (handle, key, value, size, type),
       HANDLE_AND_KEY.Field("value", ValueText(value, size, type)), )
OF_KEY(cmap_get, kGet, (handle, key, value, size, type),
       HANDLE_AND_KEY, AddOutputsOfGet(line, value, size, type))
OF_KEY(cmap_set_string, kSetString, (handle, key, value),
       HANDLE_AND_KEY.Field("value", StringText(value)), )
OF_KEY(cmap_get_string, kGetString, (handle, key, value),
       HANDLE_AND_KEY, line.Field("value", StringText(*value)))
#define NUMBER(name, Type)                                                       \
  OF_KEY(cmap_set_##name, kSet##Type, (handle, key, value),                      \
         HANDLE_AND_KEY.Field("value", NumberText(&value, ValueType::k##Type)), ) \
  OF_KEY(cmap_get_##name, kGet##Type, (handle, key, value),                      \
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

WRAPPED(cmap_iter_init, kIterInit, kOpens, kIterator, (handle, key, iterator),
        (.connection = handle, .opened = iterator, .key = key),
        HANDLE_AND_KEY, line.Handle(kIterator, *iterator))
WRAPPED(cmap_iter_next, kIterNext, kUses, kIterator, (handle, iterator, key, size, type),
        (.connection = handle, .object = iterator, .listed_key = key),
        HANDLE.Handle(kIterator, iterator), AddOutputsOfIterNext(line, key, size))
WRAPPED(cmap_iter_finalize, kIterFinalize, kCloses, kIterator, (handle, iterator),
        (.connection = handle, .object = iterator), HANDLE.Handle(kIterator, iterator), )
WRAPPED(cmap_track_add, kTrackAdd, kOpens, kTracker, (handle, key, mask, notify, user_data, track),
        (.connection = handle, .opened = track, .key = key, .mask = mask, .user_data = user_data),
        HANDLE_AND_KEY.Field("track", int64_t{mask}), line.Handle(kTracker, *track),
        WrapNotify(call, notify, user_data))
WRAPPED(cmap_track_delete, kTrackDelete, kCloses, kTracker, (handle, track),
        (.connection = handle, .object = track), HANDLE.Handle(kTracker, track), )

#undef NUMBER
#undef OF_KEY
#undef HANDLE_AND_KEY
#undef HANDLE

#undef WRAPPED
