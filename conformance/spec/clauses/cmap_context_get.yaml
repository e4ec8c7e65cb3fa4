# The promises of cmap_context_get(3), sentence by sentence.
page: cmap_context_get(3)
fails_in: [context_get]
clauses:
  - id: cmap_context_get.name
    place: 'NAME'
    sentence: 'cmap_context_get - Gets ... a CMAP instance'
    sha256: 1ffbc2dc3623951bd6e9151fadbbd2ab8fbbfa7444feeaa40011c0a012b39d48
    level: should
    judged_as: [cmap_context_get.returns_context]
    text: >-
      The function returns the context of a connection.
  - shared: header
  - id: cmap_context_get.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_context_get ... **context);'
    sha256: 5a23786fba4971186bafa1206fe4d4d7e5c18f5043ef0ea232bc916e3353d81d
    offered: cmap_context_get
    text: >-
      The function takes a handle and the address at which to store the context (a pointer to
      const), and returns a cs_error_t.
  - id: cmap_context_get.returns_context
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_context_get function ... stored using cmap_context_set(3).'
    sha256: e87d8614aa57200bb4a9874d9f1277540f79fbc8b23b9a95c5431e255f4cc0a4
    text: >-
      The function returns exactly the pointer that cmap_context_set last set on this connection.
      The manual page does not say what it returns before a context is set.
  - shared: returns_or_error
  - shared: errors
