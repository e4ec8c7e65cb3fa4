# The promises of cmap_initialize(3), sentence by sentence.
page: cmap_initialize(3)
clauses:
  - id: cmap_initialize.name
    place: 'NAME'
    sentence: 'cmap_initialize - ... API'
    sha256: ad821ffba5b8228ad1f0895de689698b6af305c5a3868e719ebb466727447dbe
    level: should
    judged_as: [cmap_initialize.connects]
    text: >-
      The function initializes the CMAP API.
  - shared: header
  - id: cmap_initialize.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_initialize ... *handle);'
    sha256: f372169fd939172ab158983eefec374ea4b41055637e7e1829e6217451ea021f
    offered: cmap_initialize
    text: >-
      The function takes a pointer to the new handle, and returns a cs_error_t.
  - id: cmap_initialize.connects
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_initialize function ... Configuration Map API.'
    sha256: 3a1daa6116dd67ac9305e3ea6b6c90a6040fa3e93fe5d24031a31df0815f5839
    text: >-
      A successful call opens a connection to the service.
  - id: cmap_initialize.several
    place: 'DESCRIPTION'
    sentence: 'Each application may ... the CMAP API.'
    sha256: 4746363ffc3846268062359860ab4cb86cd0a7d96504b001b5c24805b6b30c56
    text: >-
      A process may hold more than one connection at a time. Each works independently.
  - id: cmap_initialize.handle_identifies
    place: 'DESCRIPTION, handle'
    sentence: 'Each application uses ... identify the connection.'
    sha256: 1c0eed9ee5f5203b2cd9f2dcba1aaaf6cee470cc0236780e525d6489b5cddc7d
    text: >-
      No two open connections have the same handle. A handle applies only to the trackers of its own
      connection.
  - id: cmap_initialize.handle_used
    place: 'DESCRIPTION, handle'
    sentence: 'The handle argument ... the CMAP service.'
    sha256: fc84d47434edc34a64d68199e31bea9f20084263289a25d98928cf1343f56c38
    judged_as: [cmap_set.handle, cmap_delete.handle, cmap_get.handle, cmap_inc.handle,
      cmap_dec.handle, cmap_iter_init.handle, cmap_iter_next.handle, cmap_iter_finalize.handle,
      cmap_track_add.handle, cmap_track_delete.handle]
    text: >-
      The other functions identify the connection by this handle.
  - shared: returns_or_error
  - shared: errors
