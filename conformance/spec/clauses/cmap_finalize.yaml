# The promises of cmap_finalize(3), sentence by sentence.
page: cmap_finalize(3)
clauses:
  - id: cmap_finalize.name
    place: 'NAME'
    sentence: 'cmap_finalize - ... CMAP'
    sha256: edc08f669103fd6f1dec034fcea2b04da496336fab8b97a478e9a4e7053d61a7
    level: should
    judged_as: [cmap_finalize.closes]
    text: >-
      The function closes a connection to CMAP.
  - shared: header
  - id: cmap_finalize.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_finalize ... handle);'
    sha256: 61b10040249a86c47536833121c02024f7ab8a7860b1ccf5ba710150fc8f4a54
    offered: cmap_finalize
    text: >-
      The function takes a handle and returns a cs_error_t.
  - id: cmap_finalize.closes
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_finalize function ... the CMAP API.'
    sha256: 15b85ed0a3fb2bee7119e38078859b46e207d43a154a55ae215e5e67fb7bd250
    text: >-
      The function closes the connection to the service.
  - id: cmap_finalize.handle_not_reused
    place: 'DESCRIPTION'
    sentence: 'Once the connection ... again by applications.'
    sha256: 880e6cb75f08b958d19258e0444fa8966507efae93b4ca2a6764a382a85972da
    text: >-
      An application must not use the handle afterwards. The manual pages of the other functions
      specify how they treat such a handle.
  - id: cmap_finalize.no_more_callbacks
    place: 'DESCRIPTION'
    sentence: 'No more callbacks ... the cmap_dispatch function.'
    sha256: c888bc407a6f49f867dd1963b5c74d3e96cf46af9dce8d12ea397b202a0899e9
    text: >-
      No callback runs after its connection is finalized. If a callback finalizes its own
      connection, no further callbacks run.
  - shared: returns_or_error
  - id: cmap_finalize.bad_handle
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_BAD_HANDLE error is ... handle is invalid.'
    sha256: 9d9058c7873ddb69720c7618b06194e975f16226130c9e75e35843f8be8a5d2d
    text: >-
      The function returns CS_ERR_BAD_HANDLE for a handle that was never valid or is no longer
      valid.
  - shared: errors
  - id: cmap_finalize.errors.CS_ERR_BAD_HANDLE
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_BAD_HANDLE error is ... handle is invalid.'
    sha256: 9d9058c7873ddb69720c7618b06194e975f16226130c9e75e35843f8be8a5d2d
    text: >-
      The connection's handle is invalid.
