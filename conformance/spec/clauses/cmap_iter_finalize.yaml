# The promises of cmap_iter_finalize(3), sentence by sentence.
page: cmap_iter_finalize(3)
fails_in: [iter_finalize]
clauses:
  - id: cmap_iter_finalize.name
    place: 'NAME'
    sentence: 'cmap_iter_finalize - Finalize ... stored in CMAP'
    sha256: a36bb68f5818989c0e0e9db74fc19fa4a9e75a5e7793270fb3d5de31c68800c2
    level: should
    judged_as: [cmap_iter_finalize.frees]
    text: >-
      The function ends an iteration.
  - shared: header
  - id: cmap_iter_finalize.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_iter_finalize ... iter_handle);'
    sha256: 1c7efcc33230905e61093ab51acec0fa745c0620b905976af1b444c453e3f923
    offered: cmap_iter_finalize
    text: >-
      The function takes a handle and an iterator handle, and returns a cs_error_t.
  - id: cmap_iter_finalize.frees
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_iter_finalize function ... of cmap_iter_init(3) function.'
    sha256: 99ccccfb0f1ca04e9b6e6ccecd6dc7f0915c0092ec3717d68223790fdabd8858
    text: >-
      A successful call frees the iterator and its resources, and invalidates its handle. Other
      iterators are not affected.
  - shared: handle
  - id: cmap_iter_finalize.iter_handle
    place: 'DESCRIPTION, iter_handle'
    sentence: 'iter_handle argument is ... by cmap_iter_init(3) function.'
    sha256: 0d9db185afeba51ebfbd5f4f912219a9a7e83f3e5de571339519c2f6ebbc0875
    text: >-
      The iterator handle must have been returned by cmap_iter_init on this connection.
  - shared: returns
  - shared: errors
  - id: cmap_iter_finalize.errors.CS_ERR_BAD_HANDLE
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_BAD_HANDLE error is ... iter_handle is invalid.'
    sha256: 08a01437544f255b3a2ec85af2ce69897d73ad9b28a3226e7ef3242c9619b1f0
    text: >-
      The iterator handle is invalid.
