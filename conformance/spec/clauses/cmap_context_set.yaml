# The promises of cmap_context_set(3), sentence by sentence.
page: cmap_context_set(3)
fails_in: [context_set]
clauses:
  - id: cmap_context_set.name
    place: 'NAME'
    sentence: 'cmap_context_set - Sets ... a CMAP instance'
    sha256: 317339f324d539d92c28ee83690503e4319492780c544acef2eaac6f5e5b99ae
    level: should
    judged_as: [cmap_context_get.returns_context]
    text: >-
      The function sets the context of a connection.
  - shared: header
  - id: cmap_context_set.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_context_set ... *context);'
    sha256: 2527bc0ae412101e84f7d06e7fb08a64a124ba1cf7edfe5a91377cd33d3d9079
    offered: cmap_context_set
    text: >-
      The function takes a handle and the context, which is a pointer to const, and returns a
      cs_error_t.
  - id: cmap_context_set.stores
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_context_set function ... for cmap instance.'
    sha256: 21d1e30d55781eb36b54c2af946c02ce0e1427030965e3265d36fec71a49a649
    judged_as: [cmap_context_get.returns_context]
    text: >-
      Each connection has its own context, which is the pointer that was last set.
  - id: cmap_context_set.untouched
    place: 'DESCRIPTION'
    sentence: 'It has no ... by the library.'
    sha256: fd0c2fbbef8292833b702ef3610c7987165b503fae0c61e98e47d957dd0ecdc8
    text: >-
      The function accepts any pointer, even a null or invalid one. The library never dereferences
      the pointer, and its value affects nothing else.
  - id: cmap_context_set.retrieved
    place: 'DESCRIPTION'
    sentence: 'It can ... cmap_context_get(3).'
    sha256: 9902fd57e46739f0c54a263f234fed17ef2913a8eafdf75d77e64f44b5dccc11
    judged_as: [cmap_context_get.returns_context]
    text: >-
      After a successful call, cmap_context_get returns the same pointer.
  - shared: returns_or_error
  - shared: errors
