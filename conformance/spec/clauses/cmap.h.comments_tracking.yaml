# The promises in the comments of corosync/cmap.h on iterators and trackers, sentence by sentence.
page: corosync/cmap.h
clauses:
  - id: cmap.h.cmap_iter_init.begins
    place: 'comment on cmap_iter_init'
    sentence: '@brief Initialize ... prefix'
    sha256: 4d1b1e1f6a3e273819cc2d0cf2dcf0a8bd60fd171d5c2bd04c12025b0fd1e9e7
    judged_as: [cmap_iter_init.iterates]
    text: >-
      The function starts an iteration over the keys with a given prefix.
  - id: cmap.h.cmap_iter_init.prefix
    place: 'comment on cmap_iter_init'
    sentence: '@param prefix ... on'
    sha256: e1bf6aa89b79ff0a849bfa20f1694483b9849556cb42b2535b682b6e4b47d301
    judged_as: [cmap_iter_init.prefix]
    text: >-
      The prefix selects the keys that the iteration returns.
  - id: cmap.h.cmap_iter_init.iter_handle
    place: 'comment on cmap_iter_init'
    sentence: '@param cmap_iter_handle value ... and/or deleting iteration'
    sha256: 28df9c55536dfd7130e500ded881a7dc0245c0d4c46d2d5b2db58114e2615003
    judged_as: [cmap_iter_init.cmap_iter_handle]
    text: >-
      The function stores the iterator handle in the location that the argument points to.
      cmap_iter_next and cmap_iter_finalize take this handle.
  - id: cmap.h.cmap_iter_next.next
    place: 'comment on cmap_iter_next'
    sentence: '@brief Return ... iter.'
    sha256: a7e911a9c28a126ca4f033da784b0aed86562d47df65c90d9cfcdd66603c3106
    judged_as: [cmap_iter_next.next]
    text: >-
      The function returns the next key.
  - id: cmap.h.cmap_iter_next.optional
    place: 'comment on cmap_iter_next'
    sentence: 'value_len and type ... type is returned.'
    sha256: fdb350dcc6b30bd4dfd00bb8994e3b48cc186e81b10b3c6c70428517e1767a9e
    judged_as: [cmap_iter_next.value_len, cmap_iter_next.type]
    text: >-
      The length and type pointers may be null. cmap_iter_next fills in those that are not null.
  - id: cmap.h.cmap_iter_next.iter_handle
    place: 'comment on cmap_iter_next'
    sentence: '@param iter_handle handle ... returned by cmap_iter_init'
    sha256: 17179deaeb1aec6d1ecaa2de17ec2b40caba70eb4c33717e2e58e7027188218d
    judged_as: [cmap_iter_next.iter_handle]
    text: >-
      The iterator must have been created by cmap_iter_init.
  - id: cmap.h.cmap_iter_next.key_name
    place: 'comment on cmap_iter_next'
    sentence: '@param key_name place ... name of key.'
    sha256: 02ced0e4f48b775d0aa241de5416e7a580028c1ca0eadfd190c37aa7d18ada5e
    judged_as: [cmap_iter_next.key_name]
    text: >-
      The function stores the name of the key in the caller's buffer.
  - id: cmap.h.cmap_iter_next.trailing_zero
    place: 'comment on cmap_iter_next'
    sentence: 'Maximum length is ... CMAP_KEYNAME_MAXLEN + 1.'
    sha256: 1a900b08f75c73bb514f68a37c1583053d5bf4fb1dca234b7b46274884537e45
    judged_as: [cmap_iter_next.key_name]
    text: >-
      The name is always NUL-terminated. Including the NUL, cmap_iter_next writes at most
      CMAP_KEYNAME_MAXLEN + 1 bytes, so the buffer must be at least that large.
  - id: cmap.h.cmap_iter_next.value_len
    place: 'comment on cmap_iter_next'
    sentence: '@param value_len ... value'
    sha256: b80eb312f129380e52f42ea81f6587b769afd3a0f59a16724b924ff8a2525e8e
    judged_as: [cmap_iter_next.value_len]
    text: >-
      The function sets *value_len to the length of the key's value.
  - id: cmap.h.cmap_iter_next.type
    place: 'comment on cmap_iter_next'
    sentence: '@param type ... value'
    sha256: 74490d8c4d7d62b6aa25bf2ffe257b8d07300e04caf782644efd176b267e5bcd
    judged_as: [cmap_iter_next.type]
    text: >-
      The function sets *type to the type of the key's value.
  - id: cmap.h.cmap_iter_next.no_sections
    place: 'comment on cmap_iter_next'
    sentence: '@return CS_NO_SECTION if ... sections to iterate'
    sha256: b164f1b103f1e2aff723f8125430594d8e51b720f41c7283dcf9d1436dfe0a93
    judged_as: [cmap_iter_next.no_sections]
    text: >-
      After the last key, the function returns CS_ERR_NO_SECTIONS. The comment calls this code
      CS_NO_SECTION.
  - id: cmap.h.cmap_iter_finalize.ends
    place: 'comment on cmap_iter_finalize'
    sentence: '@brief Finalize iterator'
    sha256: eab6194610dad710a4796ac3699bcc39f2ac7a42b620448658cca98484f95665
    judged_as: [cmap_iter_finalize.frees]
    text: >-
      The function ends an iteration.
  - id: cmap.h.iter_handle_named
    place: 'comment on cmap_iter_finalize'
    sentence: '@param iter_handle'
    sha256: 675e7b0aa334baa66a8696a5709218b294d698f789b83b85732b157b52d015b6
    level: should
    not_judged: 'The comment only gives a name, and specifies nothing.'
    text: >-
      The comment names the iterator handle argument, but does not describe it.
  - id: cmap.h.cmap_track_add.adds
    place: 'comment on cmap_track_add'
    sentence: '@brief Add ... key_name.'
    sha256: c3f159496831cc3b0e624cd2b25a242d09b4925b4b3ee41f09ed70401a27dc15
    judged_as: [cmap_track_add.notify_fn]
    text: >-
      The function registers a callback that the library calls when a key changes.
  - id: cmap.h.cmap_track_add.mask
    place: 'comment on cmap_track_add'
    sentence: 'Tracked changes (add|modify|delete) ... of CMAP_TRACK_* values.'
    sha256: 8a0d6f456b6f007607e8553394bb12c4350ada96269a6e99d986dc688c4204dc
    judged_as: [cmap_track_add.track_type.add, cmap_track_add.track_type.delete,
      cmap_track_add.track_type.modify, cmap_track_add.track_type.prefix]
    text: >-
      The mask is a bitwise OR of flags that select the kinds of change for which the callback is
      called.
  - id: cmap.h.cmap_track_add.calls
    place: 'comment on cmap_track_add'
    sentence: 'notify_fn is called ... is passed (unchanged).'
    sha256: 5fd03ff810cda6fd03a541a79755ac3dcec1b7e073deaf53a758e89c3c68626c
    judged_as: [cmap_track_add.notify_fn, cmap_track_add.user_data]
    text: >-
      When the key changes, the library calls the callback and passes it the user data unchanged.
  - id: cmap.h.cmap_track_add.handle_given
    place: 'comment on cmap_track_add'
    sentence: 'Value which can ... passed as cmap_track.'
    sha256: ee3b99dceac4252185f81d5d26cb4d7e1ce322f8498dcec0a0a1fac6da5d6425
    judged_as: [cmap_track_add.cmap_track_handle, cmap_track_delete.removes]
    text: >-
      The function returns the handle that a program uses to delete the tracker. (The comment calls
      the argument cmap_track.)
  - id: cmap.h.cmap_track_add.key_name
    place: 'comment on cmap_track_add'
    sentence: '@param key_name name ... track changes on'
    sha256: e258ab75cfa0b351114a9825990edd4bab2eaa123dc7c985f9a0bd50cfc8da8d
    judged_as: [cmap_track_add.key_name]
    text: >-
      The key argument names the key whose changes are tracked.
  - id: cmap.h.cmap_track_add.track_type
    place: 'comment on cmap_track_add'
    sentence: '@param track_type ... values'
    sha256: 09d39b654f0eea565f2ef45d0bead1f5877b14a2084cd1bf151fd1f5f9359614
    judged_as: [cmap_track_add.track_type.add, cmap_track_add.track_type.delete,
      cmap_track_add.track_type.modify, cmap_track_add.track_type.prefix,
      cmap_track_add.invalid_track_type]
    text: >-
      The mask is a bitwise OR of the CMAP_TRACK flags.
  - id: cmap.h.cmap_track_add.notify_fn
    place: 'comment on cmap_track_add'
    sentence: '@param notify_fn function ... change of key'
    sha256: 82ce221275dafdeabcf42292244d81e7ccd4c2b227090aa419ada5825a67ab31
    judged_as: [cmap_track_add.notify_fn]
    text: >-
      The library calls this function when the key changes.
  - id: cmap.h.cmap_track_add.user_data
    place: 'comment on cmap_track_add'
    sentence: '@param user_data given ... passed to notify_fn'
    sha256: ad7ac719789e7170a61dff1fc2d96fe835d77158e310b62003152ee85aba0e46
    judged_as: [cmap_track_add.user_data]
    text: >-
      The user data is passed to the callback unchanged.
  - id: cmap.h.cmap_track_add.cmap_track_handle
    place: 'comment on cmap_track_add'
    sentence: '@param cmap_track_handle handle ... newly created track'
    sha256: e043757539c8eb03cfb895488527c4b82bd5bcd93d59d6a154f6f11761c66391
    judged_as: [cmap_track_add.cmap_track_handle]
    text: >-
      The function stores the new tracker's handle in the location that the argument points to.
      cmap_track_delete takes this handle.
  - id: cmap.h.cmap_track_delete.deletes
    place: 'comment on cmap_track_delete'
    sentence: 'Delete track ... cmap_track_add'
    sha256: e93e3f71f97b4abd7065eb68dd95a56de5ee4c6837dd24d0938192c0c9c23189
    judged_as: [cmap_track_delete.removes]
    text: >-
      The function removes a tracker that cmap_track_add created.
  - id: cmap.h.cmap_track_delete.track_handle
    place: 'comment on cmap_track_delete'
    sentence: '@param track_handle Track handle'
    sha256: e800b0b44ed2c2ec9db4fc072cc459ba0e90f2831f5354c2c39da29725d1decc
    judged_as: [cmap_track_delete.bad_handle, cmap_track_delete.removes]
    text: >-
      The second argument is a tracker's handle.
