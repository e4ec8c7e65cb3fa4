# Error codes that a page names, but that its function can never return, each with the reason. All other codes have
# a plan in fixtures/plans/errors, named <function>.<code>.yaml. The plan's first line says what causes the code.
#
# A clause belongs to the first entry that matches. If the clause has a plan, no entry applies.
not_reached:
  - clause: cmap_finalize.errors.*
    reason: >-
      The function checks only whether the handle is valid. It then closes the connection without a request, and ignores
      what fails while it closes.
  - clause: cmap_context_get.errors.*
    reason: >-
      The function looks its handle up and copies a pointer. It makes no call of the C library and no request. Its only
      error is CS_ERR_BAD_HANDLE, for an invalid handle, which the page does not name.
  - clause: cmap_context_set.errors.*
    reason: >-
      The function looks its handle up and keeps a pointer. It makes no call of the C library and no request. Its only
      error is CS_ERR_BAD_HANDLE, for an invalid handle, which the page does not name.
  - clause: cmap_fd_get.errors.*
    reason: >-
      The function looks its handle up and returns a number that the connection has had since it was made. It makes no
      call of the C library and no request. It can return CS_ERR_BAD_HANDLE, for an invalid handle, which the page does
      not name, and the error of a connection that is still being made.
