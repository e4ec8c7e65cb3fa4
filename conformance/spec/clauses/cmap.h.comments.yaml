# The promises in the comments of corosync/cmap.h on connections and keys, sentence by sentence.
page: corosync/cmap.h
clauses:
  - id: cmap.h.cmap_initialize.creates
    place: 'comment on cmap_initialize'
    sentence: 'Create a ... connection'
    sha256: c91da4ba4e1ac7d5dafc435ec76829dd1287e5266762397ecc3bd71ae45ebc06
    judged_as: [cmap_initialize.connects]
    text: >-
      Each call opens a new connection.
  - id: cmap.h.handle_filled
    place: 'comment on cmap_initialize'
    sentence: '@param handle will ... operations with cht.'
    sha256: 58ef60a2aea539258db7bdd736eabc723b71e295ff877c01ff3bb3a5470af3c2
    judged_as: [cmap_initialize.handle_identifies]
    text: >-
      The function stores the new connection's handle in the location that the argument points to.
      All other functions take this handle.
  - id: cmap.h.cmap_initialize_map.creates
    place: 'comment on cmap_initialize_map'
    sentence: 'Create a new ... a specified map'
    sha256: 42748a72fe193232c96e6da8f732df0eafba17d66383f5927d6d8a9e9d0b5eac
    judged_as: [cmap_initialize_map.connects]
    text: >-
      Each call opens a new connection to the requested map.
  - id: cmap.h.cmap_initialize_map.map
    place: 'comment on cmap_initialize_map'
    sentence: '@param map is ... for this connection'
    sha256: 27469acae571d0032c77af99c1b546ec871907af6678ba7953e801dfcaaffc47
    judged_as: [cmap_initialize_map.map]
    text: >-
      The second argument selects the map for the connection.
  - id: cmap.h.cmap_finalize.closes
    place: 'comment on cmap_finalize'
    sentence: 'Close the cmap handle'
    sha256: 56094b72eba3ca8a43f31db655dc3dcddf26e0036a83b94aa1107bc68673eaed
    judged_as: [cmap_finalize.closes]
    text: >-
      The function closes the connection that the handle identifies.
  - id: cmap.h.handle
    place: 'comment on cmap_finalize'
    sentence: '@param handle cmap handle'
    sha256: aa483b4095b7a845418092605850872da0a492aeb6e1dd148239b0e73d9065dc
    judged_as: [cmap_set.handle, cmap_delete.handle, cmap_get.handle, cmap_inc.handle,
      cmap_dec.handle, cmap_iter_init.handle, cmap_iter_next.handle, cmap_iter_finalize.handle,
      cmap_track_add.handle, cmap_track_delete.handle]
    text: >-
      The first argument is the handle of a connection.
  - id: cmap.h.cmap_fd_get.descriptor
    place: 'comment on cmap_fd_get'
    sentence: 'Get a file ... which to poll.'
    sha256: 158b13857b64f31ec0fd2142f594460cb1572b85c6b74794edbf37b9d1d3998f
    judged_as: [cmap_fd_get.poll]
    text: >-
      The function returns a file descriptor on which a program can wait.
  - id: cmap.h.cmap_fd_get.handle_is_none
    place: 'comment on cmap_fd_get'
    sentence: 'cmap_handle_t is NOT ... be used directly.'
    sha256: b2b921935eb84af6b942daa7b3c85fac417c40ceb0122d1c7a933ec7cdc6a6dc
    not_judged: 'This forbids programs to poll a handle. A library cannot violate it.'
    text: >-
      The handle itself is not a file descriptor.
  - id: cmap.h.handle_initialized
    place: 'comment on cmap_fd_get'
    sentence: '@param handle ... cmap_initialize'
    sha256: f3955bdcee7d630626c08b5b4b4a5e1985dd8a5c40f93de1c89ec95b588a89bd
    judged_as: [cmap_set.handle, cmap_delete.handle, cmap_get.handle, cmap_inc.handle,
      cmap_dec.handle, cmap_iter_init.handle, cmap_iter_next.handle, cmap_iter_finalize.handle,
      cmap_track_add.handle, cmap_track_delete.handle]
    text: >-
      The handle must have been returned by cmap_initialize.
  - id: cmap.h.cmap_fd_get.fd
    place: 'comment on cmap_fd_get'
    sentence: '@param fd ... poll'
    sha256: 129814bcf313f412f010e771cf9149d22f17e291be93728b30b4f197a7dafa9b
    judged_as: [cmap_fd_get.poll]
    text: >-
      The function stores the descriptor in the location that the second argument points to.
  - id: cmap.h.cmap_dispatch.dispatches
    place: 'comment on cmap_dispatch'
    sentence: 'Dispatch data from service.'
    sha256: beeb96b6fde0a129539389e07d845b6fe6bd2d2d0054ccb62d71e0b353550b36
    judged_as: [cmap_dispatch.dispatches]
    text: >-
      The function dispatches the events that the service has sent.
  - id: cmap.h.cmap_dispatch.dispatch_types
    place: 'comment on cmap_dispatch'
    sentence: '@param dispatch_types one ... corosync dispatch values'
    sha256: 51ab358f1056d8eec23905cc605ecf75272f1f72b0f0567076726c77519c1136
    judged_as: [cmap_dispatch.possible_types]
    text: >-
      The dispatch types are common to all of corosync's libraries.
  - id: cmap.h.cmap_context_get.brief
    place: 'comment on cmap_context_get'
    sentence: '@brief cmap_context_get'
    sha256: 208c32fb9fbec9acc9bad39fa039ec0e72a383851c3ae09a3eeb03ad5120735d
    level: should
    judged_as: [cmap_context_get.returns_context]
    text: >-
      The comment only repeats the function's name.
  - place: 'comment on cmap_context_get'
    not_judged: 'The comment only gives a name, and specifies nothing.'
    each:
      - id: cmap.h.handle_named
        sentence: '@param handle'
        sha256: 2e5d6aacc5f0d6b4c6c8fd6e8f4846169af9c68594d7ed9ffb6598345b34534d
        level: should
        text: >-
          The comment names the handle argument, but does not describe it.
      - id: cmap.h.context_named
        sentence: '@param context'
        sha256: ecd02afcfaeb848fa0edcf2dfaeea266a6dd3293a4b9fc68864f29c604352c7a
        level: should
        text: >-
          The comment names the context argument, but does not describe it.
      - id: cmap.h.return_named
        sentence: '@return'
        sha256: 78870db026d5c5d59aa4df393b4254d4e588314968e21a5c17cb834deac10a04
        level: should
        text: >-
          The comment has an entry for the return value, but does not describe it.
  - id: cmap.h.cmap_context_set.brief
    place: 'comment on cmap_context_set'
    sentence: '@brief cmap_context_set'
    sha256: 86439441b639c477db4e25c9d8389d98d2fab6318b1f734f0afbf41571d9e7af
    level: should
    judged_as: [cmap_context_get.returns_context]
    text: >-
      The comment only repeats the function's name.
  - id: cmap.h.cmap_set.stores
    place: 'comment on cmap_set'
    sentence: 'Store value in cmap'
    sha256: 5590d4191295a0d2bdfce6846e79a2026b33d0bcccf3b4b086b346e4d63fef2d
    judged_as: [cmap_set.stores]
    text: >-
      The function stores a value in the map.
  - id: cmap.h.cmap_set.key_name
    place: 'comment on cmap_set'
    sentence: '@param key_name name ... to store value'
    sha256: 384b837ec37eaf019d9aebdbdd1498e12f47fd38933cffc68b2d12d9a6ebe01c
    judged_as: [cmap_set.stores, cmap_get.not_exist]
    text: >-
      The key argument names the key under which cmap_set stores the value.
  - place: 'comment on cmap_set'
    judged_as: [cmap_set.stores]
    each:
      - id: cmap.h.cmap_set.value
        sentence: '@param value ... store'
        sha256: 8e509f5fe56fc9a83c9a2dcc212a81d0197cb617cb2ac507a54ebdfe72d2dd71
        text: >-
          The value argument is the value that cmap_set stores.
      - id: cmap.h.cmap_set.value_len
        sentence: '@param value_len ... store'
        sha256: cd1c48a2c9839bbc941d31ad7709a31970d39a2e163c1d499a3a5d5f5b5a9ab8
        text: >-
          The length argument is the number of bytes that cmap_set stores.
      - id: cmap.h.cmap_set.type
        sentence: '@param type ... store'
        sha256: dbcb66f13c5c9a7f2870b1e4d7774923c6efc42d2a63143cc1179de831df4450
        text: >-
          The function stores the value with the given type.
  - id: cmap.h.cmap_set.shortcuts
    place: 'comment on cmap_set_int8'
    sentence: 'Shortcuts for ... type'
    sha256: b401de9ba2bf769eed24e66d18e403c21a0587b846d681afe368084ac09f15e5
    judged_as: [cmap_set.shortcuts.int8, cmap_set.shortcuts.uint8, cmap_set.shortcuts.int16,
      cmap_set.shortcuts.uint16, cmap_set.shortcuts.int32, cmap_set.shortcuts.uint32,
      cmap_set.shortcuts.int64, cmap_set.shortcuts.uint64, cmap_set.shortcuts.float,
      cmap_set.shortcuts.double, cmap_set.shortcuts.string]
    text: >-
      Each function after this comment is a variant of cmap_set for one type.
  - id: cmap.h.cmap_delete.deletes
    place: 'comment on cmap_delete'
    sentence: 'Deletes key ... database'
    sha256: 3429a400215f59be91fa6ef7dcdbee173c659fb5931193caaab02ab504b2bec8
    judged_as: [cmap_delete.deletes]
    text: >-
      The function removes a key from the map.
  - id: cmap.h.cmap_delete.key_name
    place: 'comment on cmap_delete'
    sentence: '@param key_name ... delete'
    sha256: daee8e655e029ca9fbac98eb5ad823becfd11e73a303c55fe70086012c7d9f9b
    judged_as: [cmap_delete.deletes, cmap_set.stores]
    text: >-
      The key argument names the key that cmap_delete deletes.
  - id: cmap.h.cmap_get.retrieves
    place: 'comment on cmap_get'
    sentence: '@brief Retrieve value ... preallocated value pointer.'
    sha256: 1421e95278243f6c2360bc78908d1891cca4f70fd0a17ae76c7a8a649700aadb
    judged_as: [cmap_get.value]
    text: >-
      The function copies the value of a key into a buffer that the caller provides.
  - id: cmap.h.cmap_get.no_value
    place: 'comment on cmap_get'
    sentence: 'value can be ... also be NULL).'
    sha256: 6c8afb4f01a4c7534344a56547e40046c5c168741060777956cbee04994d00ff
    judged_as: [cmap_get.no_value]
    text: >-
      The buffer and the length and type pointers may be null. cmap_get fills in those that are not
      null.
  - id: cmap.h.cmap_get.length_checked
    place: 'comment on cmap_get'
    sentence: 'If value is ... checked against value_len.'
    sha256: c009a63642daf3dd4c4d0cdab7deecce1ee06e6ad819acd5a29362787e77c1fe
    judged_as: [cmap_get.short_buffer]
    text: >-
      If a buffer is given, cmap_get checks the length that the caller passes against the value's
      length.
  - id: cmap.h.cmap_get.short_buffer
    place: 'comment on cmap_get'
    sentence: 'If *value_len is ... CS_ERR_INVALID_PARAM is returned.'
    sha256: c75e6b213ecb7e494f63370bc956ea67570d84be992752c41256592fb469e25b
    judged_as: [cmap_get.short_buffer]
    text: >-
      The function refuses a buffer that is too short with CS_ERR_INVALID_PARAM.
  - id: cmap.h.cmap_get.length_set
    place: 'comment on cmap_get'
    sentence: 'After successful copy ... value in map.'
    sha256: 112186524d5348246f0947b5997bbd55d1605dcb77c5b3c2e0abefece656bc0a
    judged_as: [cmap_get.value]
    text: >-
      After copying the value, the function sets *value_len to the length of the value in the map.
  - id: cmap.h.cmap_get.key_name
    place: 'comment on cmap_get'
    sentence: '@param key_name name ... to get value'
    sha256: c6bce97252ce1b964a01e4dc684a4062d0f01832063885a2921ff790105fe036
    judged_as: [cmap_get.value, cmap_get.not_exist]
    text: >-
      The key argument names the key whose value the function returns.
  - id: cmap.h.cmap_get.value
    place: 'comment on cmap_get'
    sentence: '@param value pointer ... data (or NULL)'
    sha256: bfb3387ce2eabbd944e7583a420c052f9d9bc9dd553e839a01fbd3d704ea8382
    judged_as: [cmap_get.value, cmap_get.no_value]
    text: >-
      The buffer is provided by the caller, and may be null.
  - id: cmap.h.cmap_get.value_len
    place: 'comment on cmap_get'
    sentence: '@param value_len pointer ... NULL) or NULL.'
    sha256: 1ba8d291bb4522fcea93237df66cfdd1304b29a75ea04287b8680357b523c31f
    judged_as: [cmap_get.value, cmap_get.no_value, cmap_get.short_buffer]
    text: >-
      If a buffer is given, value_len points to the buffer's length. Otherwise cmap_get stores the
      value's length there. value_len may be null.
  - id: cmap.h.cmap_get.type
    place: 'comment on cmap_get'
    sentence: '@param type ... cmap'
    sha256: a7260aede7db5a61225e029de2b7471df6e9fa76a75aa02258671eb9b8f3bb22
    judged_as: [cmap_get.value]
    text: >-
      The function sets *type to the type of the value in the map.
  - id: cmap.h.cmap_get.shortcuts
    place: 'comment on cmap_get_int8'
    sentence: 'Shortcuts for cmap_get.'
    sha256: bb23973d207a297edc8a28112eaa781618c92184ed828895d96b8ae9383bb705
    judged_as: [cmap_get.shortcuts.int8, cmap_get.shortcuts.uint8, cmap_get.shortcuts.int16,
      cmap_get.shortcuts.uint16, cmap_get.shortcuts.int32, cmap_get.shortcuts.uint32,
      cmap_get.shortcuts.int64, cmap_get.shortcuts.uint64, cmap_get.shortcuts.float,
      cmap_get.shortcuts.double, cmap_get.shortcuts.string]
    text: >-
      Each function after this comment is a variant of cmap_get for one type.
  - id: cmap.h.cmap_get_string.shortcut
    place: 'comment on cmap_get_string'
    sentence: '@brief Shortcut ... type.'
    sha256: 389ff2ded435b384de80c199918f1d2b8522399e3efdea45396fe7c7cd4a3cd9
    judged_as: [cmap_get.shortcuts.string]
    text: >-
      The function is a variant of cmap_get for strings.
  - id: cmap.h.cmap_get_string.allocated
    place: 'comment on cmap_get_string'
    sentence: 'Returned string is ... for freeing memory'
    sha256: f922c0523d879b1795b9baed55f0837321c6fec590777a44eb1c7ff128c60168
    judged_as: [cmap_get.shortcuts.string.allocated]
    text: >-
      Each call allocates a string, and the caller frees it.
  - id: cmap.h.cmap_get_string.key_name
    place: 'comment on cmap_get_string'
    sentence: '@param key_name name ... get value from'
    sha256: f5b0b9af86ae3c176e46ab3ae6a3adec8f4e538bb79b4431b5e5b43716e579b8
    judged_as: [cmap_get.shortcuts.string, cmap_get.not_exist]
    text: >-
      The key argument names the key whose value the function returns.
  - id: cmap.h.cmap_get_string.str
    place: 'comment on cmap_get_string'
    sentence: '@param str pointer ... will be stored'
    sha256: 82e3702be1a76edfe5fb7265b3c5f1b40ed89b90ca2f11eefb20be684b5026da
    judged_as: [cmap_get.shortcuts.string.allocated]
    text: >-
      The function stores the pointer to the string in the location that the argument points to.
  - id: cmap.h.cmap_inc.increases
    place: 'comment on cmap_inc'
    sentence: '@brief Increment value ... is [u]int* type'
    sha256: 669f6c5f4d38fef2ee8eaeedefcbdf7da3bb0f448fc343ec9e8cdf08c217193a
    judged_as: [cmap_inc.increases, cmap_inc.types]
    text: >-
      The function increments a value only if it has one of the integer types.
  - id: cmap.h.key_name
    place: 'comment on cmap_inc'
    sentence: '@param key_name key name'
    sha256: 887fc288169c130d52fd0c2fc3b3cb7142fa765449ddb7d6d26b8c3d4a9c45d6
    judged_as: [cmap_inc.increases, cmap_dec.decreases, cmap_get.value]
    text: >-
      The second argument is the name of the key that the function increments or decrements.
  - id: cmap.h.cmap_dec.decreases
    place: 'comment on cmap_dec'
    sentence: '@brief Decrement value ... is [u]int* type'
    sha256: a95e6624b37ad15a737efbec9b915572cb887696f1f1cead621c02396fe34ab8
    judged_as: [cmap_dec.decreases, cmap_dec.types]
    text: >-
      The function decrements a value only if it has one of the integer types.
