# The promises of cmap_track_add(3), sentence by sentence.
page: cmap_track_add(3)
clauses:
  - id: cmap_track_add.name
    place: 'NAME'
    sentence: 'cmap_track_add - Set ... values in CMAP'
    sha256: 3cb3a1e2023e032c0fa174ebfd2e053a7e94e20d79e512911448e7cb322c667c
    level: should
    judged_as: [cmap_track_add.notify_fn]
    text: >-
      The function registers a callback that the library calls when values in CMAP change.
  - shared: header
  - id: cmap_track_add.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_track_add (cmap_handle_t ... *user_data, cmap_track_handle_t *cmap_track_handle);'
    sha256: c25207f06edd2003afec3a863adcf8502bbd400b2d4962ce4892f2fefa41d2be
    offered: cmap_track_add
    text: >-
      The function takes a handle, a key, a mask, a callback, user data and a pointer to the new
      track handle, and returns a cs_error_t.
  - id: cmap_track_add.tracks
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_track_add function ... changes in CMAP.'
    sha256: 5474520b67635d1f7a76f2747f9f509133281ef8982060db0a0b6d5f3229856e
    judged_as: [cmap_track_add.notify_fn]
    text: >-
      After a successful call, the callback is notified of changes.
  - id: cmap_track_add.several_keys
    place: 'DESCRIPTION'
    sentence: 'One CMAP connection ... key multiple times.'
    sha256: 22e6ffa6f66fc1a76e4d283d872516b8248282335b4511e0f68bb47c7b8d6eab
    text: >-
      One connection can track more than one key. Each tracker is notified of changes to its own
      key.
  - id: cmap_track_add.several_times
    place: 'DESCRIPTION'
    sentence: 'One CMAP connection ... key multiple times.'
    sha256: 22e6ffa6f66fc1a76e4d283d872516b8248282335b4511e0f68bb47c7b8d6eab
    text: >-
      One key can have more than one tracker. Each of them is notified of each change.
  - shared: handle
  - id: cmap_track_add.key_name
    place: 'DESCRIPTION, key_name'
    sentence: 'key_name argument is ... track changes on.'
    sha256: 6cb748e4a6071158394f37f7e365cd67873910aec6cc47d3e43fffc13edf125b
    text: >-
      Without CMAP_TRACK_PREFIX, the key is an exact name. The tracker is not notified of changes to
      other keys.
  - id: cmap_track_add.track_type
    place: 'DESCRIPTION, track_type'
    sentence: 'track_type is bitfield ... of following values:'
    sha256: d81bb22c2c2303f9980cb61ab6b686d6b6c2d4e51d0470044a44b0104de4c22c
    judged_as: [cmap_track_add.track_type.add, cmap_track_add.track_type.delete,
      cmap_track_add.track_type.modify, cmap_track_add.track_type.prefix,
      cmap_track_add.invalid_track_type]
    text: >-
      The mask consists of the four bits that the manual page lists.
  - id: cmap_track_add.track_type.add
    place: 'DESCRIPTION, CMAP_TRACK_ADD'
    sentence: 'CMAP_TRACK_ADD - track ... added in callback)'
    sha256: 585064abe0c6d68f82d4f4aa962bd201e6a2628a08fea1d4efddf4ef32edd69c
    text: >-
      The tracker is notified of a new key if and only if this bit is set.
  - id: cmap_track_add.track_type.delete
    place: 'DESCRIPTION, CMAP_TRACK_DELETE'
    sentence: 'CMAP_TRACK_DELETE - track ... deleted in callback)'
    sha256: a8cec5d79ccb0498cd30050c9a9306fd2c27509b2633fa6d68ca375006768cc5
    text: >-
      The tracker is notified of a deleted key if and only if this bit is set.
  - id: cmap_track_add.track_type.modify
    place: 'DESCRIPTION, CMAP_TRACK_MODIFY'
    sentence: 'CMAP_TRACK_MODIFY - track ... modified in callback)'
    sha256: a256a1f3cf90586daabdcd07283d089ad24af85134b6f6aee147654d37e0bc70
    text: >-
      The tracker is notified of a changed value if and only if this bit is set.
  - id: cmap_track_add.track_type.prefix
    place: 'DESCRIPTION, CMAP_TRACK_PREFIX'
    sentence: 'CMAP_TRACK_PREFIX - whole ... returned in callback)'
    sha256: 3c4f6061fc330e029ffcf81ceb7a0b13613b884373e45338f41cbe81b35775bd
    text: >-
      The tracker is notified of changes to all keys that begin with the given name if and only if
      this bit is set.
  - id: cmap_track_add.track_type.prefix_never_returned
    place: 'DESCRIPTION, CMAP_TRACK_PREFIX'
    sentence: 'CMAP_TRACK_PREFIX - whole ... returned in callback)'
    sha256: 3c4f6061fc330e029ffcf81ceb7a0b13613b884373e45338f41cbe81b35775bd
    text: >-
      The prefix bit is never set in the event that a callback receives.
  - id: cmap_track_add.notify_fn
    place: 'DESCRIPTION, notify_fn'
    sentence: 'notify_fn is pointer ... value is changed.'
    sha256: f6dd2b32f77b1143e4835d2cf681d7b0c2753e707c7637a9496bce4b08c06231
    text: >-
      The library calls the callback exactly once for each tracked change, and at no other time.
  - id: cmap_track_add.definition
    place: 'DESCRIPTION, notify_fn'
    sentence: 'It''s definition and ... is discussed below.'
    sha256: f10db4ab45ce48b100d0b272c146bc19ef4619adb36abe0f305bfd36623eca99
    judged_as: [cmap_track_add.callback.cmap_handle, cmap_track_add.callback.cmap_track_handle,
      cmap_track_add.callback.event, cmap_track_add.callback.key_name,
      cmap_track_add.callback.new_value, cmap_track_add.callback.old_value,
      cmap_track_add.user_data]
    text: >-
      The callback has the type that is defined later on the manual page.
  - id: cmap_track_add.user_data
    place: 'DESCRIPTION, user_data'
    sentence: 'user_data argument is ... without any changes.'
    sha256: 9482fceeadf7a5f809870c13922d4ecaee85bd38a0da9632677b94619fe33cb5
    text: >-
      Each callback receives the user_data pointer unchanged.
  - id: cmap_track_add.cmap_track_handle
    place: 'DESCRIPTION, cmap_track_handle'
    sentence: 'cmap_track_handle is used ... calling cmap_track_delete(3) function.'
    sha256: 52219bf2b958bc80301a40af292db2c99d6756b27243db30970828637407440f
    text: >-
      The returned track handle identifies this tracker, and can be passed to cmap_track_delete.
  - id: cmap_track_add.callback
    place: 'DESCRIPTION, callback'
    sentence: 'Callback function ... as:'
    sha256: 7b8991cdf349db5d86f605164b57a182943953d38d28bb1a4add9798ba553fb5
    judged_as: [cmap_track_add.callback.cmap_handle, cmap_track_add.callback.cmap_track_handle,
      cmap_track_add.callback.event, cmap_track_add.callback.key_name,
      cmap_track_add.callback.new_value, cmap_track_add.callback.old_value,
      cmap_track_add.user_data]
    text: >-
      All callbacks have the same function type.
  - id: cmap_track_add.callback.signature
    place: 'DESCRIPTION, cmap_notify_fn_t'
    sentence: 'typedef void (*cmap_notify_fn_t) ... old_value, void *user_data);'
    sha256: 8f6931b1201f0afbdf3eaf93b09bc56c1a49dd04dc8f743538b7c2061bc066e4
    judged_as: [cmap_track_add.callback.cmap_handle, cmap_track_add.callback.cmap_track_handle,
      cmap_track_add.callback.event, cmap_track_add.callback.key_name,
      cmap_track_add.callback.new_value, cmap_track_add.callback.old_value,
      cmap_track_add.user_data]
    text: >-
      A callback receives the connection handle, the track handle, the event, the key, the new and
      the old value and the user data, and returns nothing.
  - id: cmap_track_add.callback.cmap_handle
    place: 'DESCRIPTION, callback''s cmap_handle'
    sentence: 'where cmap_handle is ... of track function.'
    sha256: ec069c9f791dbaf5c93ca0612c96c514683063a4abd750954806bbadd2486aca
    text: >-
      The first handle identifies the connection on which the tracker was added.
  - id: cmap_track_add.callback.cmap_track_handle
    place: 'DESCRIPTION, callback''s cmap_track_handle'
    sentence: 'cmap_track_handle is ... function.'
    sha256: 5a7698380cfc112b5e8c05d4773119d3edac39630e1dfaca4634dba3c4e7f66d
    text: >-
      The second handle is the one that cmap_track_add returned for this tracker.
  - id: cmap_track_add.callback.event
    place: 'DESCRIPTION, callback''s event'
    sentence: 'event is one ... CMAP_TRACK_DELETE or CMAP_TRACK_MODIFY.'
    sha256: 29dc05e3a99363f041d8f316cb89be3c4380ce28731555174498d0be0a49ea05
    text: >-
      The event argument is exactly the kind of change that happened: ADD, DELETE or MODIFY.
  - id: cmap_track_add.callback.key_name
    place: 'DESCRIPTION, callback''s key_name'
    sentence: 'key_name is ... key.'
    sha256: bc85f7f24843061fd2fe916b3b35e4fc8a5e89b9a6d018ebd479f1ef6733cd76
    text: >-
      The key_name argument is the name of the changed key, even for a prefix tracker.
  - id: cmap_track_add.callback.new_value
    place: 'DESCRIPTION, callback''s new_value'
    sentence: 'new_value is new ... event is CMAP_TRACK_DELETE.'
    sha256: 938f90aae6cbf363139ffd15e620aa03a7768818a8764523525e182bc1d4c536
    text: >-
      The new value is the key's value after the change. For a deleted key, it is unset.
  - id: cmap_track_add.callback.old_value
    place: 'DESCRIPTION, callback''s old_value'
    sentence: 'old_value is previous ... to speed optimizations.'
    sha256: d576892c1f3478013127dfaab65d14d6781c9dc29b81076e19ae1ed16040a3a8
    text: >-
      The old value is the key's value before the change. For a new key, it is unset. It may also be
      unset for some keys that corosync itself increments.
  - id: cmap_track_add.callback.structures
    place: 'DESCRIPTION, struct cmap_notify_value'
    sentence: 'Both new_value and ... structures defined as:'
    sha256: c0bb66ea843e50b9e28737dfe50e05db3e1fe01f2f2eecfe1ee7cf7dfe15b6af
    judged_as: [cmap_track_add.callback.new_value, cmap_track_add.callback.old_value]
    text: >-
      A callback receives both values as structures.
  - id: cmap_track_add.callback.structure
    place: 'DESCRIPTION, struct cmap_notify_value'
    sentence: 'struct cmap_notify_value { ... void *data; };'
    sha256: c49c6abbf5c5dd4ee6eb9de80e895e9b5dd3700cfac8e8217133e602b2262777
    judged_as: [cmap_track_add.callback.new_value, cmap_track_add.callback.old_value]
    text: >-
      A value has a type, a length and a pointer to its data.
  - id: cmap_track_add.callback.unset_fields
    place: 'DESCRIPTION, struct cmap_notify_value'
    sentence: 'If value is ... set to 0.'
    sha256: 4ecffe6f15ae7cc8cf76c554d01059a3ffafb6187f42338a6125e2b2732cc242
    text: >-
      An unset value has type 0, length 0 and a null pointer.
  - id: cmap_track_add.callback.set_fields
    place: 'DESCRIPTION, struct cmap_notify_value'
    sentence: 'Otherwise type is ... value of item.'
    sha256: e8492e7a3c0b0c5574f5360c926e32375652ab1bc6abb061a8af5f1b5a719c74
    judged_as: [cmap_track_add.callback.new_value, cmap_track_add.callback.old_value]
    text: >-
      A value that is set has one of the types listed for cmap_get, the same length as in the map,
      and a pointer to its data.
  - id: cmap_track_add.callback.storage
    place: 'DESCRIPTION, struct cmap_notify_value'
    sentence: 'Data storage is ... to free it.'
    sha256: 6be91785784f317f3a57dd43e5f8ab0ed407d82cb61b7cb194f9207d4877fa4a
    not_judged: 'This forbids callbacks to free the data. A library cannot violate it.'
    text: >-
      The data belongs to the library. The callback must not free it.
  - shared: returns
  - id: cmap_track_add.invalid_notify_fn
    place: 'RETURN VALUE'
    sentence: 'It can return ... is invalid value.'
    sha256: 6b3a2f37f324b7ff0dcd2d47c49330d4852431a1c38c4e45e2d4a52052ceb867
    text: >-
      The function refuses a null callback with CS_ERR_INVALID_PARAM.
  - id: cmap_track_add.invalid_track_type
    place: 'RETURN VALUE'
    sentence: 'It can return ... is invalid value.'
    sha256: 6b3a2f37f324b7ff0dcd2d47c49330d4852431a1c38c4e45e2d4a52052ceb867
    text: >-
      The function returns CS_ERR_INVALID_PARAM for a mask with undefined bits.
  - id: cmap_track_add.notes.stats_keys
    place: 'NOTES'
    sentence: 'Modification tracking of ... but not prefixes.'
    sha256: b460f9f57166313ada9e74d3877571f059d4de33ed5d7e4b0576709710d59ba6
    text: >-
      In the statistics map, modifications can be tracked for exact keys, but not for prefixes.
  - id: cmap_track_add.notes.stats_prefixes
    place: 'NOTES'
    sentence: 'Add/Delete operations are ... or knet interfaces.'
    sha256: 86ed30e9eaefb1e581312c1a9912323bcc45f53d31057f8d67bc0c6014bb09d1
    text: >-
      In the statistics map, additions and deletions can be tracked for prefixes.
  - id: cmap_track_add.notes.icmap_prefixes
    place: 'NOTES'
    sentence: 'In the icmap ... is fully supported.'
    sha256: c26fbf6894eb22b83713699896b3488d9b4c6a7085df444b058e05966d463e19
    judged_as: [cmap_track_add.track_type.add, cmap_track_add.track_type.delete,
      cmap_track_add.track_type.modify, cmap_track_add.track_type.prefix]
    text: >-
      In the configuration map, every kind of change can be tracked for prefixes.
  - shared: errors
