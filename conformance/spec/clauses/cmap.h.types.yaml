# The promises of corosync/cmap.h on types and numbers, sentence by sentence.
page: corosync/cmap.h
clauses:
  - id: cmap.h.cmap_handle_t
    place: 'comment on cmap_handle_t'
    sentence: 'Handle for ... connection'
    sha256: 850ea53e169c4e130825fd119b3d31ee51d1ac24c8d8739e2784bbf2df59605c
    not_judged: 'The definition of a C type is visible to a compiler, but not at run time.'
    text: >-
      A connection has a handle of this type.
  - id: cmap.h.cmap_handle_t.type
    place: 'declaration of cmap_handle_t'
    sentence: 'typedef uint64_t cmap_handle_t;'
    sha256: 727dd95051852d2908281b3b66d6da6137a17dfa3ace4dcf3c13223e229e18c2
    not_judged: 'The definition of a C type is visible to a compiler, but not at run time.'
    text: >-
      The type is an unsigned 64-bit integer.
  - id: cmap.h.cmap_iter_handle_t
    place: 'comment on cmap_iter_handle_t'
    sentence: 'Handle for cmap iterator'
    sha256: 77444bd73ed14c45dda01cd050daa389846e0552ba60c6d9e37841d54266b2be
    not_judged: 'The definition of a C type is visible to a compiler, but not at run time.'
    text: >-
      An iterator has a handle of this type.
  - id: cmap.h.cmap_iter_handle_t.type
    place: 'declaration of cmap_iter_handle_t'
    sentence: 'typedef uint64_t cmap_iter_handle_t;'
    sha256: 7e201067f7e70b841c5fe9a3982a34340273dd81c9e40d0fc0ebf302d208a58e
    not_judged: 'The definition of a C type is visible to a compiler, but not at run time.'
    text: >-
      The type is an unsigned 64-bit integer.
  - id: cmap.h.cmap_track_handle_t
    place: 'comment on cmap_track_handle_t'
    sentence: 'Handle for ... function'
    sha256: c82d1f078070a3b99261ad99d23c6960fdd742d5db2f2f9bab172c0d76bc8e6f
    not_judged: 'The definition of a C type is visible to a compiler, but not at run time.'
    text: >-
      A tracker has a handle of this type.
  - id: cmap.h.cmap_track_handle_t.type
    place: 'declaration of cmap_track_handle_t'
    sentence: 'typedef uint64_t cmap_track_handle_t;'
    sha256: 92fafa510eb758cc2c9e33d08424d93b11c2ad6d9f3ae8091d46232b2bd3289e
    not_judged: 'The definition of a C type is visible to a compiler, but not at run time.'
    text: >-
      The type is an unsigned 64-bit integer.
  - id: cmap.h.CMAP_KEYNAME_MAXLEN
    place: 'comment on CMAP_KEYNAME_MAXLEN'
    sentence: 'Maximum length ... cmap'
    sha256: f0f465730cfed1a3bb5faef17c5b723b7ed96d3f716b5e4f1caaae20917b3caf
    judged_as: [cmap_set.key_length]
    text: >-
      This constant is the maximum length of a key name.
  - id: cmap.h.CMAP_KEYNAME_MAXLEN.number
    place: 'declaration of CMAP_KEYNAME_MAXLEN'
    sentence: '#define CMAP_KEYNAME_MAXLEN 255'
    sha256: a36282ab62f799e0fce9b22e12f71da794f5f89a53f984ad4f067b7b70dec6e9
    judged_as: [cmap_set.key_length, cmap_set.key_limits]
    text: >-
      The maximum length of a key name is 255.
  - id: cmap.h.CMAP_KEYNAME_MINLEN
    place: 'comment on CMAP_KEYNAME_MINLEN'
    sentence: 'Minumum length ... cmap'
    sha256: 2b15d448ff40e89d51ec57e55f736e6e7c15e0119bcaccc26f3c639f359ba980
    judged_as: [cmap_set.key_length]
    text: >-
      This constant is the minimum length of a key name.
  - id: cmap.h.CMAP_KEYNAME_MINLEN.number
    place: 'declaration of CMAP_KEYNAME_MINLEN'
    sentence: '#define CMAP_KEYNAME_MINLEN 3'
    sha256: 44a930785c091629dbb7a0ae0c3337a807de21026656b28a95f2940adfeb6f0c
    judged_as: [cmap_set.key_length, cmap_set.key_limits]
    text: >-
      The minimum length of a key name is 3.
  - id: cmap.h.track_values
    place: 'comment on CMAP_TRACK_ADD'
    sentence: 'Tracking values.'
    sha256: 1275a5ec848e2eec45561291984b463bcdea779895bc55c65996843d382ebb88
    level: should
    judged_as: [cmap_track_add.track_type.add, cmap_track_add.track_type.delete,
      cmap_track_add.track_type.modify, cmap_track_add.track_type.prefix]
    text: >-
      The constants after this comment are the tracking flags.
  - id: cmap.h.CMAP_TRACK_ADD.number
    place: 'declaration of CMAP_TRACK_ADD'
    sentence: '#define CMAP_TRACK_ADD 4'
    sha256: ab5f132ce95b5492ebc1b068f1c202184ba62918c590c2f77b8d8ee804e9cd83
    judged_as: [cmap_track_add.track_type.add, cmap_track_add.callback.event]
    text: >-
      The bit for additions is 4.
  - id: cmap.h.CMAP_TRACK_DELETE.number
    place: 'declaration of CMAP_TRACK_DELETE'
    sentence: '#define CMAP_TRACK_DELETE 1'
    sha256: d534d22ed70c3b7bd67cc2939f64eda04aaf580658f415b260b21af0d1f4f164
    judged_as: [cmap_track_add.track_type.delete, cmap_track_add.callback.event]
    text: >-
      The bit for deletions is 1.
  - id: cmap.h.CMAP_TRACK_MODIFY.number
    place: 'declaration of CMAP_TRACK_MODIFY'
    sentence: '#define CMAP_TRACK_MODIFY 2'
    sha256: 4d41e9ce84aa4fcba7e3e31018064e66e0a44fe6306b59dce2d023d077a4d74e
    judged_as: [cmap_track_add.track_type.modify, cmap_track_add.callback.event]
    text: >-
      The bit for modifications is 2.
  - id: cmap.h.CMAP_TRACK_PREFIX
    place: 'comment on CMAP_TRACK_PREFIX'
    sentence: 'Whole prefix is ... "totem.version", ... applies).'
    sha256: 649c2327bea2e370214dd63bcb4173fd499db8c508cee55cbff3191113f05343
    judged_as: [cmap_track_add.track_type.prefix]
    text: >-
      With this bit, the tracker covers all keys that begin with the given name, not just the exact
      match.
  - id: cmap.h.CMAP_TRACK_PREFIX.never_returned
    place: 'comment on CMAP_TRACK_PREFIX'
    sentence: 'This value is ... in adding track'
    sha256: b987b55e3cbf84e14ca1fcd7eadefdce1bb091ec0f6ad0fca57b87f38949a413
    judged_as: [cmap_track_add.track_type.prefix_never_returned]
    text: >-
      This bit is never passed to a callback. It is only an input to cmap_track_add.
  - id: cmap.h.CMAP_TRACK_PREFIX.number
    place: 'declaration of CMAP_TRACK_PREFIX'
    sentence: '#define CMAP_TRACK_PREFIX 8'
    sha256: c29aa3d55fc0ca457a09136f456e238d075b087a7e60a685d30fdb351e330a22
    judged_as: [cmap_track_add.track_type.prefix]
    text: >-
      The prefix bit is 8.
  - id: cmap.h.cmap_value_types_t
    place: 'comment on cmap_value_types_t'
    sentence: 'Possible types of value.'
    sha256: 1be31b7c5fce2e1f29412e1ae4dc1031f738cff242e518127593449d2a58c663
    judged_as: [cmap_get.types.int8, cmap_get.types.uint8, cmap_get.types.int16,
      cmap_get.types.uint16, cmap_get.types.int32, cmap_get.types.uint32, cmap_get.types.int64,
      cmap_get.types.uint64, cmap_get.types.float, cmap_get.types.double, cmap_get.types.string,
      cmap_get.types.binary]
    text: >-
      A value has one of these types.
  - id: cmap.h.cmap_value_types_t.binary
    place: 'comment on cmap_value_types_t'
    sentence: 'Binary is raw ... with given length'
    sha256: 188033c4ac365b0ebf6eddb65e1ff5690db50157bc2064dd9affe4198418820d
    judged_as: [cmap_get.types.binary, cmap_set.types.binary]
    text: >-
      A binary value consists of exactly as many bytes as its length, and is not NUL-terminated.
  - id: cmap.h.cmap_value_types_t.numbers
    place: 'declaration of cmap_value_types_t'
    sentence: 'typedef enum { ... 12, } cmap_value_types_t;'
    sha256: 421ac5e37e74d44e76cf8a03796cab7c7b34a270f08d4239c20894da31103950
    judged_as: [cmap_get.types.int8, cmap_get.types.uint8, cmap_get.types.int16,
      cmap_get.types.uint16, cmap_get.types.int32, cmap_get.types.uint32, cmap_get.types.int64,
      cmap_get.types.uint64, cmap_get.types.float, cmap_get.types.double, cmap_get.types.string,
      cmap_get.types.binary]
    text: >-
      The twelve types are numbered 1 to 12, in the order in which the manual pages list them.
  - id: cmap.h.cmap_map_t.numbers
    place: 'declaration of cmap_map_t'
    sentence: 'typedef enum { ... 1, } cmap_map_t;'
    sha256: 3519ba8cd0e66d6cfa8a1e14df680a24785da87d43d129c329e3f122f7a1a37a
    judged_as: [cmap_initialize_map.icmap, cmap_initialize_map.stats]
    text: >-
      The configuration map is 0, which is also the default; the statistics map is 1.
  - id: cmap.h.cmap_notify_value
    place: 'comment on cmap_notify_value'
    sentence: 'Structure passed as ... in change callback.'
    sha256: 3f5e652e966acc769cd4342df062754049d8022b25c2d5ecd0aaa60ff7209d20
    judged_as: [cmap_track_add.callback.new_value, cmap_track_add.callback.old_value]
    text: >-
      A callback receives the new and the old value in this structure.
  - id: cmap.h.cmap_notify_value.fields
    place: 'comment on cmap_notify_value'
    sentence: 'It contains type ... value of key'
    sha256: d8dee875323105309bf418d80cfbc20bcf4e784cce44d40cedf2ce992371e1b2
    judged_as: [cmap_track_add.callback.new_value, cmap_track_add.callback.old_value]
    text: >-
      The structure holds the value's type, its length and a pointer to its data.
  - id: cmap.h.cmap_notify_value.type
    place: 'declaration of cmap_notify_value'
    sentence: 'struct cmap_notify_value { ... void *data; };'
    sha256: c49c6abbf5c5dd4ee6eb9de80e895e9b5dd3700cfac8e8217133e602b2262777
    judged_as: [cmap_track_add.callback.new_value, cmap_track_add.callback.old_value]
    text: >-
      The structure's fields are, in this order, the type, the length as a size_t, and a pointer to
      const.
  - id: cmap.h.cmap_notify_fn_t
    place: 'comment on cmap_notify_fn_t'
    sentence: 'Prototype for ... function.'
    sha256: 37b2253067ed38f7889495e062aa21b9694461f0cb4326ea0e5821e9688cb80b
    judged_as: [cmap_track_add.callback.cmap_handle, cmap_track_add.callback.cmap_track_handle,
      cmap_track_add.callback.event, cmap_track_add.callback.key_name,
      cmap_track_add.callback.new_value, cmap_track_add.callback.old_value,
      cmap_track_add.user_data]
    text: >-
      Callbacks have this type.
  - id: cmap.h.cmap_notify_fn_t.arguments
    place: 'comment on cmap_notify_fn_t'
    sentence: 'Even is one ... of key) value.'
    sha256: c7c405779e544b57a96ce961202d3b0c9b6a31b1b64e3430b321be9d950901d9
    judged_as: [cmap_track_add.callback.event, cmap_track_add.callback.key_name,
      cmap_track_add.callback.new_value, cmap_track_add.callback.old_value,
      cmap_track_add.callback.unset_fields]
    text: >-
      A callback receives the event, the key that changed, and the new and the old value. For a new
      key, the old value is zeroed. For a deleted key, the new value is zeroed. A zeroed value has
      type 0, which is not a valid type.
  - id: cmap.h.cmap_notify_fn_t.user_data
    place: 'comment on cmap_notify_fn_t'
    sentence: 'user_data are ... tracking.'
    sha256: 0e388c1f524df69b9548b9751dfa545505303f5f722296eb1c3d607310d98f79
    judged_as: [cmap_track_add.user_data]
    text: >-
      The user data is the pointer that the caller passed to cmap_track_add.
  - id: cmap.h.cmap_notify_fn_t.type
    place: 'declaration of cmap_notify_fn_t'
    sentence: 'typedef void (*cmap_notify_fn_t) ... old_value, void *user_data);'
    sha256: 8f6931b1201f0afbdf3eaf93b09bc56c1a49dd04dc8f743538b7c2061bc066e4
    judged_as: [cmap_track_add.callback.cmap_handle, cmap_track_add.callback.cmap_track_handle,
      cmap_track_add.callback.event, cmap_track_add.callback.key_name,
      cmap_track_add.callback.new_value, cmap_track_add.callback.old_value,
      cmap_track_add.user_data]
    text: >-
      A callback takes the connection handle, the track handle, the event, the key, both values and
      the user data, and returns nothing.
