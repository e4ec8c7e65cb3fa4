# Error codes that a page names, but that its function can never return, each with the reason. All
# other codes have a plan in fixtures/plans/errors, named <function>.<code>.yaml. The plan's first
# line says what causes the code.
#
# A clause belongs to the first entry that matches. If the clause has a plan, no entry applies.
not_reached:
  - clause: cmap_finalize.errors.*
    reason: >-
      The function checks only whether the handle is valid. It then closes the connection without sending a request, and
      ignores any errors while closing.
  - clause: cmap_context_get.errors.*
    reason: >-
      The function only looks up the handle and copies a pointer. It makes no C library call and sends no request. Its
      only error is CS_ERR_BAD_HANDLE for an invalid handle, which the manual page does not list.
  - clause: cmap_context_set.errors.*
    reason: >-
      The function only looks up the handle and stores a pointer. It makes no C library call and sends no request. Its
      only error is CS_ERR_BAD_HANDLE for an invalid handle, which the manual page does not list.
  - clause: cmap_fd_get.errors.*
    reason: >-
      The function only looks up the handle and returns the connection's descriptor. It makes no C library call and
      sends no request. It can fail only with CS_ERR_BAD_HANDLE for an invalid handle, which the manual page does not
      list, or if the connection is still being established.
