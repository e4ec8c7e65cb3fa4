// The operations of plans: one row for each. See operations.h.
//
// CMAPSIM_OPERATION(enumerator, name, effect, service, traits, takes, needs): an operation
//   that has a page of its own.
// CMAPSIM_TYPED_OPERATION(enumerator, name, page, type, effect, service, traits, takes, needs): a
//   typed function, which is on the page of the function for all types.
//
// `takes` and `needs` are the fields of a client's step (plan_fields.h).

CMAPSIM_OPERATION(kInitialize, "initialize", kConnects, kAccept, kOfLibrary | kByPeerToo,
    Fields(kBy, kConnection, kOutput, kUser, kGroup), 0)
CMAPSIM_OPERATION(kInitializeMap, "initialize_map", kConnects, kAnswer, kOfLibrary | kByPeerToo,
    Fields(kBy, kConnection, kOutput), Fields(kMap))
CMAPSIM_OPERATION(kFinalize, "finalize", kFinalizes, kNothing, kOfLibrary | kOnConnection | kByPeerToo,
    kWhose, 0)
CMAPSIM_OPERATION(kFdGet, "fd_get", kDescriptor, kNothing, kOfLibrary | kOnConnection,
    kWhose | Fields(kOutput), 0)
CMAPSIM_OPERATION(kDispatch, "dispatch", kDispatches, kEvents, kOfLibrary | kOnConnection,
    kWhose | Fields(kMode), 0)
CMAPSIM_OPERATION(kContextSet, "context_set", kContext, kNothing, kOfLibrary | kOnConnection,
    kWhose, Fields(kContext))
CMAPSIM_OPERATION(kContextGet, "context_get", kContext, kNothing, kOfLibrary | kOnConnection,
    kWhose | Fields(kOutput), 0)
CMAPSIM_OPERATION(kSet, "set", kSets, kAnswer, kOfLibrary | kOnConnection | kByPeerToo,
    kWhose, Fields(kKey, kValue))
CMAPSIM_OPERATION(kGet, "get", kReads, kAnswer, kOfLibrary | kOnConnection | kByPeerToo,
    kWhose | Fields(kBuffer, kValueLen, kType), Fields(kKey))

#define CMAPSIM_SETTER(enumerator, name, type)                                           \
  CMAPSIM_TYPED_OPERATION(enumerator, name, kSet, type, kSets, kAnswer,                  \
                          kOfLibrary | kOnConnection, kWhose, Fields(kKey, kValue))
#define CMAPSIM_GETTER(enumerator, name, type)                                           \
  CMAPSIM_TYPED_OPERATION(enumerator, name, kGet, type, kReads, kAnswer,                 \
                          kOfLibrary | kOnConnection, kWhose | Fields(kOutput), Fields(kKey))
CMAPSIM_SETTER(kSetInt8, "set_int8", kInt8)
CMAPSIM_SETTER(kSetUInt8, "set_uint8", kUInt8)
CMAPSIM_SETTER(kSetInt16, "set_int16", kInt16)
CMAPSIM_SETTER(kSetUInt16, "set_uint16", kUInt16)
CMAPSIM_SETTER(kSetInt32, "set_int32", kInt32)
CMAPSIM_SETTER(kSetUInt32, "set_uint32", kUInt32)
CMAPSIM_SETTER(kSetInt64, "set_int64", kInt64)
CMAPSIM_SETTER(kSetUInt64, "set_uint64", kUInt64)
CMAPSIM_SETTER(kSetFloat, "set_float", kFloat)
CMAPSIM_SETTER(kSetDouble, "set_double", kDouble)
CMAPSIM_SETTER(kSetString, "set_string", kString)
CMAPSIM_GETTER(kGetInt8, "get_int8", kInt8)
CMAPSIM_GETTER(kGetUInt8, "get_uint8", kUInt8)
CMAPSIM_GETTER(kGetInt16, "get_int16", kInt16)
CMAPSIM_GETTER(kGetUInt16, "get_uint16", kUInt16)
CMAPSIM_GETTER(kGetInt32, "get_int32", kInt32)
CMAPSIM_GETTER(kGetUInt32, "get_uint32", kUInt32)
CMAPSIM_GETTER(kGetInt64, "get_int64", kInt64)
CMAPSIM_GETTER(kGetUInt64, "get_uint64", kUInt64)
CMAPSIM_GETTER(kGetFloat, "get_float", kFloat)
CMAPSIM_GETTER(kGetDouble, "get_double", kDouble)
CMAPSIM_GETTER(kGetString, "get_string", kString)
#undef CMAPSIM_GETTER
#undef CMAPSIM_SETTER

CMAPSIM_OPERATION(kDelete, "delete", kDeletes, kAnswer, kOfLibrary | kOnConnection | kByPeerToo,
    kWhose, Fields(kKey))
CMAPSIM_OPERATION(kInc, "inc", kCounts, kAnswer, kOfLibrary | kOnConnection | kByPeerToo,
    kWhose, Fields(kKey))
CMAPSIM_OPERATION(kDec, "dec", kCounts, kAnswer, kOfLibrary | kOnConnection | kByPeerToo,
    kWhose, Fields(kKey))
CMAPSIM_OPERATION(kIterInit, "iter_init", kIterates, kAnswer, kOfLibrary | kOnConnection,
    kWhose | Fields(kIterator, kKey, kOutput), 0)
CMAPSIM_OPERATION(kIterNext, "iter_next", kIterates, kAnswer, kOfLibrary | kOnConnection,
    kWhose | Fields(kIterator, kIterHandle, kBuffer, kValueLen, kType, kOutput), 0)
CMAPSIM_OPERATION(kIterFinalize, "iter_finalize", kIterates, kAnswer, kOfLibrary | kOnConnection,
    kWhose | Fields(kIterator, kIterHandle), 0)
CMAPSIM_OPERATION(kTrackAdd, "track_add", kTracks, kAnswer, kOfLibrary | kOnConnection,
    kWhose | Fields(kTracker, kNotify, kOutput, kOnCallback), Fields(kKey, kTrack))
CMAPSIM_OPERATION(kTrackDelete, "track_delete", kUntracks, kAnswer, kOfLibrary | kOnConnection,
    kWhose | Fields(kTracker, kTrackHandle), 0)

// Operations that are not functions of the library.
CMAPSIM_OPERATION(kPoll, "poll", kPolls, kNothing, kOnConnection, kWhose, Fields(kTimeout))
CMAPSIM_OPERATION(kSleep, "sleep", kSleeps, kNothing, kNoTraits, Fields(kBy), Fields(kDuration))
CMAPSIM_OPERATION(kService, "service", kOfService, kNothing, kNoTraits,
    Fields(kAfter, kOrderly), Fields(kAction))
CMAPSIM_OPERATION(kStart, "start", kTasks, kNothing, kNoTraits, 0, Fields(kTask))
CMAPSIM_OPERATION(kJoin, "join", kTasks, kNothing, kNoTraits, 0, Fields(kTask))
CMAPSIM_OPERATION(kSigaction, "sigaction", kHandlers, kNothing, kNoTraits,
    Fields(kRestart, kOnSignal), Fields(kSignal))
CMAPSIM_OPERATION(kSignal, "signal", kOfOthers, kNothing, kNoTraits,
    Fields(kAfter), Fields(kSignal))
CMAPSIM_OPERATION(kInput, "input", kOfOthers, kNothing, kNoTraits,
    Fields(kAfter), Fields(kValue))
CMAPSIM_OPERATION(kReload, "reload", kOfCluster, kNothing, kNoTraits,
    Fields(kBy, kAfter, kKeys, kDeleted), 0)
CMAPSIM_OPERATION(kMember, "member", kOfCluster, kNothing, kNoTraits,
    Fields(kBy, kAfter, kAddress), Fields(kNode, kStatus))
CMAPSIM_OPERATION(kSync, "sync", kOfCluster, kNothing, kNoTraits,
    Fields(kBy, kAfter), Fields(kDuration))
CMAPSIM_OPERATION(kFork, "fork", kOfProcess, kNothing, kNoTraits, 0, 0)
CMAPSIM_OPERATION(kOpenFiles, "open_files", kOfProcess, kNothing, kNoTraits, 0, 0)

// Operations that need more of a cluster than its keys.
CMAPSIM_OPERATION(kCut, "cut", kOfCluster, kNothing, kNeedsCluster,
    Fields(kBy, kAfter), Fields(kNodes))
CMAPSIM_OPERATION(kHeal, "heal", kOfCluster, kNothing, kNeedsCluster, Fields(kBy, kAfter), 0)
CMAPSIM_OPERATION(kReset, "reset", kOfCluster, kNothing, kNeedsCluster,
    Fields(kBy, kAfter), Fields(kNode))
CMAPSIM_OPERATION(kJoinGroup, "join_group", kOfCluster, kNothing, kNeedsCluster | kOfGroupPeer,
    Fields(kBy, kAfter, kProcess), Fields(kNode, kCpgGroup))
CMAPSIM_OPERATION(kSay, "say", kOfCluster, kNothing, kNeedsCluster | kOfGroupPeer,
    Fields(kBy, kAfter, kProcess), Fields(kMessage))
CMAPSIM_OPERATION(kLeaveGroup, "leave_group", kOfCluster, kNothing, kNeedsCluster | kOfGroupPeer,
    Fields(kBy, kAfter, kProcess), 0)

CMAPSIM_OPERATION(kCancelDispatch, "cancel_dispatch", kOfProcess, kNothing, kOnConnection,
    kWhose | Fields(kMode), Fields(kDuration))
