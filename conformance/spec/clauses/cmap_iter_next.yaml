# The promises of cmap_iter_next(3), sentence by sentence.
page: cmap_iter_next(3)
fails_in: [iter_next]
clauses:
  - id: cmap_iter_next.name
    place: 'NAME'
    sentence: 'cmap_iter_next - Return ... iteration in CMAP'
    sha256: 6ea192c6fdb2646ef820fa9ee988a9821a6196f3e840dbecd36092bf5a79da59
    level: should
    judged_as: [cmap_iter_next.next]
    text: >-
      The function returns the next key of an iteration.
  - shared: header
  - id: cmap_iter_next.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_iter_next(cmap_handle_t handle, ... *value_len, cmap_value_types_t *type);'
    sha256: 22da38eb9b9d1565b039f0c857fb42a1dfa7180fcdf79c0418029bc26a1ca02b
    offered: cmap_iter_next
    text: >-
      The function takes a handle, an iterator handle, a buffer for the key and pointers to the
      length and the type, and returns a cs_error_t.
  - id: cmap_iter_next.next
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_iter_next function ... value in iteration.'
    sha256: 0bf76ee2b0280cf9fb17fb805dadc2b262d60ed9d4a1247a391b3060be8c4f8a
    text: >-
      Each successful call returns the next key. No key is returned twice or skipped.
  - shared: handle
  - id: cmap_iter_next.iter_handle
    place: 'DESCRIPTION, iter_handle'
    sentence: 'iter_handle argument is ... by cmap_iter_init(3) function.'
    sha256: 0d9db185afeba51ebfbd5f4f912219a9a7e83f3e5de571339519c2f6ebbc0875
    text: >-
      The iterator handle must have been returned by cmap_iter_init on this connection. Iterators do
      not affect each other.
  - id: cmap_iter_next.key_name
    place: 'DESCRIPTION, key_name'
    sentence: 'Following key name ... CMAP_KEYNAME_MAXLEN (currently 255).'
    sha256: 14d83c73b3db2abe3b9ce99a40a66f41e77d7b011b1e886ee76ff6fa358c00b1
    text: >-
      The function writes the name of the key into the caller's buffer. The name has at most
      CMAP_KEYNAME_MAXLEN (255) characters. Only the header file says that the name is
      NUL-terminated.
  - id: cmap_iter_next.value_len
    place: 'DESCRIPTION, value_len'
    sentence: 'value_len is pointer ... can be NULL.'
    sha256: 59b2206642d566bba19e0946b3cadc78fa1b2dc035f487c7923ec36af181574b
    text: >-
      The function sets *value_len to the length of the key's value. The pointer may be null, which
      does not affect the rest of the call.
  - id: cmap_iter_next.type
    place: 'DESCRIPTION, type'
    sentence: 'type is also ... in cmap_get(3) function).'
    sha256: 90e872a589df637f8bc3c8e6f63c21c4e45fb3bf8b51768397b28d4e06030ae0
    text: >-
      The function sets *type to the type of the key's value, which is one of the types listed for
      cmap_get. The pointer may be null, which does not affect the rest of the call.
  - shared: returns
  - id: cmap_iter_next.no_sections
    place: 'RETURN VALUE'
    sentence: 'If there are ... code is returned.'
    sha256: e6dfc234a6a7d58b271bbd7c2594ee0159d587a13278b589d866d432a43ba518
    text: >-
      After the last key, the function returns CS_ERR_NO_SECTIONS. The manual page calls this code
      CS_NO_SECTION.
  - shared: errors
  - id: cmap_iter_next.errors.CS_ERR_NO_SECTIONS
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'If there are ... CS_NO_SECTION error code is returned.'
    sha256: e6dfc234a6a7d58b271bbd7c2594ee0159d587a13278b589d866d432a43ba518
    text: >-
      The iteration has no more keys. The manual page says CS_NO_SECTION, which no header defines;
      cmapsim reads it as CS_ERR_NO_SECTIONS.
