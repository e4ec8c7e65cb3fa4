# The promises of cmap_fd_get(3), sentence by sentence.
page: cmap_fd_get(3)
fails_in: [fd_get, poll]
clauses:
  - id: cmap_fd_get.name
    place: 'NAME'
    sentence: 'cmap_fd_get - Dispatches ... the CMAP service'
    sha256: 1e0fcb8801733a5a9c21e0bd5c0a7972ced63f237d8805c0db80dfb835b86c61
    level: should
    judged_as: [cmap_fd_get.poll]
    text: >-
      The manual page repeats the summary of cmap_dispatch, because the two functions are used
      together.
  - shared: header
  - id: cmap_fd_get.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_fd_get ... *fd);'
    sha256: 10efa45494e0f72e619f996cc3a5b1edbc4c17e36c4875d5422ffedb9c2a7718
    offered: cmap_fd_get
    text: >-
      The function takes a handle and a pointer to a descriptor, and returns a cs_error_t.
  - id: cmap_fd_get.poll
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_fd_get function ... cmap_dispatch(3) won''t block.'
    sha256: b2699dcd4127f3c0e5471bf1b6046a1f95ad08568303778765856d86d8d21266
    text: >-
      The poll system call reports the descriptor as ready if and only if a dispatch would not have
      to wait.
  - id: cmap_fd_get.not_the_handle
    place: 'DESCRIPTION'
    sentence: 'The handle argument ... the CMAP library.'
    sha256: cb3016fd2386fd97caf44ba3ddfe934ac5aed0128af8b5c7c86eb2dc703099f7
    not_judged: 'This forbids programs to poll a handle. A library cannot violate it.'
    text: >-
      A handle is not a descriptor. A program can poll only the descriptor that this function
      returns.
  - shared: returns_or_error
  - shared: errors
