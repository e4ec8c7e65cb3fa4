// The library functions that cmapsim wraps in a client: one row for each. See ../calls/wrapper.h.
//
//   WRAPPED(function, HandleEffect, HandleKind, (parameters), (CallArguments),
//           fields of the call, fields after CS_OK[, statement that wraps the callbacks])
//
// The fields go into `line`, which is a CallLine. The statement may use `call`, a LibraryCall.
// Define WRAPPED before you include this file, which undefines it.

#include "sim/runtime/functions/libcmap.inc"
#include "sim/runtime/functions/other_libraries.inc"

#undef WRAPPED
