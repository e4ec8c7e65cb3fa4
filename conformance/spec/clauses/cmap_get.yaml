# The promises of cmap_get(3), sentence by sentence.
page: cmap_get(3)
clauses:
  - id: cmap_get.name
    place: 'NAME'
    sentence: 'cmap_get - ... CMAP'
    sha256: 182bd2ce4150eb768ae88255b0f51bea421d01a860e2aab9971e2d1135606c76
    level: should
    judged_as: [cmap_get.value]
    text: >-
      The function returns the value of a key.
  - shared: header
  - id: cmap_get.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_get (cmap_handle_t ... *value_len, cmap_value_types_t *type);'
    sha256: d786a7c9497e5ac05bd9997bc965d837544890572dc94f3c0922a4fa1a775e14
    offered: cmap_get
    text: >-
      The function takes a handle, a key, a buffer and pointers to the length and the type, and
      returns a cs_error_t.
  - shared: shortcuts
  - id: cmap_get.shortcuts.$type
    place: 'SYNOPSIS, cmap_get_$type'
    text: >-
      cmap_get_$type returns the value of a key of type CMAP_VALUETYPE_$TYPE, as cmap_get does. It
      refuses a key of any other type, as DESCRIPTION says.
    each:
      - $type: int8
        $TYPE: INT8
        sentence: 'cs_error_t cmap_get_int8 (cmap_handle_t ... *key_name, int8_t *i8);'
        sha256: 765143d3b27083c96ae3b73c90c4fe294b2f54148025a3ca9ff0096958fe7759
      - $type: uint8
        $TYPE: UINT8
        sentence: 'cs_error_t cmap_get_uint8 (cmap_handle_t ... *key_name, uint8_t *u8);'
        sha256: 6559f8ecbd73fda11990501cd6f28e6fa39f15dc6269ba12498106b7a98a0bb3
      - $type: int16
        $TYPE: INT16
        sentence: 'cs_error_t cmap_get_int16 (cmap_handle_t ... *key_name, int16_t *i16);'
        sha256: ccca68295e17be33f1371b611fd70f86def324462386d05cef29cf1aad3e0084
      - $type: uint16
        $TYPE: UINT16
        sentence: 'cs_error_t cmap_get_uint16 (cmap_handle_t ... *key_name, uint16_t *u16);'
        sha256: c56236743525de82b2d74db07d1318e9aed98f0e43f30b588a80187eed434c6f
      - $type: int32
        $TYPE: INT32
        sentence: 'cs_error_t cmap_get_int32 (cmap_handle_t ... *key_name, int32_t *i32);'
        sha256: b2ad006fe1437747ec03f8995489cdd2440b3421dbc45a4f785d061126c3a7f8
      - $type: uint32
        $TYPE: UINT32
        sentence: 'cs_error_t cmap_get_uint32 (cmap_handle_t ... *key_name, uint32_t *u32);'
        sha256: 6587745dd184655c38545b1b8418d4cbcb408810876d214dd1f842206f53f73a
      - $type: int64
        $TYPE: INT64
        sentence: 'cs_error_t cmap_get_int64 (cmap_handle_t ... *key_name, int64_t *i64);'
        sha256: 5adaa834de24eb7bfa9ae9a7dee94aa027447928aa33482ec8999e74fc38229d
      - $type: uint64
        $TYPE: UINT64
        sentence: 'cs_error_t cmap_get_uint64 (cmap_handle_t ... *key_name, uint64_t *u64);'
        sha256: deedefc8f55f571e05a20a7c73c184a7cb0dafe481d5d480cdff6d16be31dff1
      - $type: float
        $TYPE: FLOAT
        sentence: 'cs_error_t cmap_get_float (cmap_handle_t ... *key_name, float *flt);'
        sha256: bfcb2f27fbeb85577f89c78ad0c24b408aef0b9fa67d42adbb32e1deb25a5e66
      - $type: double
        $TYPE: DOUBLE
        sentence: 'cs_error_t cmap_get_double (cmap_handle_t ... *key_name, double *dbl);'
        sha256: c82c405627c29f317d42eb28343ec268ee8e51ec9210b72378886cf90fe6e4e0
  - id: cmap_get.shortcuts.string
    place: 'SYNOPSIS, cmap_get_string'
    sentence: 'cs_error_t cmap_get_string (cmap_handle_t ... *key_name, char **str);'
    sha256: 9ca64a7afcf57e20ec9a67774d4aa41a83758cd735a56a12473135623874490b
    text: >-
      cmap_get_string returns the value of a key of type CMAP_VALUETYPE_STRING as a NUL-terminated
      string. It refuses a key of any other type, as DESCRIPTION says.
  - id: cmap_get.retrieves
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_get function ... by cmap_set(3) function.'
    sha256: 5a0351451aa46daa656e13da7d49ff398722538fa0a2fe5febc5e81d9718fd37
    judged_as: [cmap_get.value, cmap_set.stores]
    text: >-
      The function returns the value that cmap_set last stored.
  - shared: handle
  - id: cmap_get.key_name
    place: 'DESCRIPTION, key_name'
    sentence: 'key_name is name ... get value from.'
    sha256: 42beb2d6318480d1bf8c92ca34065f0bb353c2f5ac71cd4f2b1b98bb13df09c7
    judged_as: [cmap_get.value, cmap_get.not_exist]
    text: >-
      The function returns the value of the key with exactly this name.
  - id: cmap_get.no_value
    place: 'DESCRIPTION, value'
    sentence: 'value is pointer ... existence of key).'
    sha256: 710de858d00939c656e6a0f5d9338effbab892ae40f670463925fbec2a66e412
    text: >-
      The buffer may be null. cmap_get then stores only the length and the type, skipping any null
      pointer. If all three pointers are null, the call only reports whether the key exists.
  - id: cmap_get.length_checked
    place: 'DESCRIPTION, value'
    sentence: 'If value is ... checked against *value_len.'
    sha256: 51a60f4b928aeee4d57e1338ad5b50850a2f49d17b6b1d63a2fdb613f5036397
    text: >-
      If a buffer is given, value_len points to its length. cmap_get never writes more bytes than
      that.
  - id: cmap_get.short_buffer
    place: 'DESCRIPTION, value_len; RETURN VALUE'
    sentence: 'If *value_len is ... CS_ERR_INVALID_PARAM is returned.'
    sha256: c75e6b213ecb7e494f63370bc956ea67570d84be992752c41256592fb469e25b
    text: >-
      The function returns CS_ERR_INVALID_PARAM if the buffer is shorter than the value.
  - id: cmap_get.value
    place: 'DESCRIPTION, value, value_len, type'
    sentence: 'After successful copy ... value in map.'
    sha256: f8994ca5ee2077fd48278167848fea6c46febb8bb6169a7306b25b4361ecb8d6
    text: >-
      The function returns the type, length and bytes of the value stored in the map.
  - id: cmap_get.type
    place: 'DESCRIPTION, type'
    sentence: 'Parameter type is ... after successful return.'
    sha256: 0945a7c5086bc000ab5b74602f6a9a2b2fa33768aeb44d4ee9655799717d2e9a
    judged_as: [cmap_get.value]
    text: >-
      The function sets *type to the type of the value.
  - id: cmap_get.type.null
    place: 'DESCRIPTION, type'
    sentence: 'Pointer can also ... nothing is stored.'
    sha256: 085b7992fe0cac7103a30be5d7774758f68e35f895d41e7c06a6a827436b1469
    text: >-
      The type pointer may be null, which does not affect the rest of the call.
  - id: cmap_get.types
    place: 'DESCRIPTION, type'
    sentence: 'Type can ... of:'
    sha256: 639cc09f6635ae1cd8d2d29f424be8f5af2baa34ae996b4048c6730f0c416859
    judged_as: [cmap_get.types.int8, cmap_get.types.uint8, cmap_get.types.int16,
      cmap_get.types.uint16, cmap_get.types.int32, cmap_get.types.uint32, cmap_get.types.int64,
      cmap_get.types.uint64, cmap_get.types.float, cmap_get.types.double, cmap_get.types.string,
      cmap_get.types.binary]
    text: >-
      The function returns one of the twelve types that the manual page lists.
  - shared: integer_types
    text: >-
      For a key that was set with this type, the function returns $integer ($size).
  - id: cmap_get.types.float
    place: 'DESCRIPTION, CMAP_VALUETYPE_FLOAT'
    sentence: 'CMAP_VALUETYPE_FLOAT - Float value'
    sha256: 8b9e6633cc8d46b7b6181c1c252e49666d321a66fb010528470a38e968a9b016
    text: >-
      The function returns a float for a key that was set with this type.
  - id: cmap_get.types.double
    place: 'DESCRIPTION, CMAP_VALUETYPE_DOUBLE'
    sentence: 'CMAP_VALUETYPE_DOUBLE - Double value'
    sha256: 7a1c1bfca82f3fc9f687595fd7e1153a5d5eef5333d73b78fefc674a586df9f6
    text: >-
      The function returns a double for a key that was set with this type.
  - id: cmap_get.types.string
    place: 'DESCRIPTION, CMAP_VALUETYPE_STRING'
    sentence: 'CMAP_VALUETYPE_STRING - C-style string'
    sha256: 07cafb1fea095405354013dab461e6775982ce7f8e72b055cc8ccd6586ac0e55
    text: >-
      The function returns a C string for a key that was set with this type.
  - id: cmap_get.types.binary
    place: 'DESCRIPTION, CMAP_VALUETYPE_BINARY'
    sentence: 'CMAP_VALUETYPE_BINARY - Binary ... no special meaning'
    sha256: 0edd9d9690834bf35795276ed60d58397a2e01e369b9f1c1660eb981b6005119
    text: >-
      The function returns all bytes as they were set, including those after a zero byte.
  - id: cmap_get.shortcuts.type
    place: 'DESCRIPTION, shortcut functions'
    sentence: 'Shortcut functions tests ... it''s own type.'
    sha256: 92050f2cc3a01eca9fbc8fdf09b4c030a6e7c7dfc9dbb1951961a3825239b68a
    judged_as: [cmap_get.shortcuts.other_type]
    text: >-
      Each typed getter checks that the key has the corresponding type.
  - id: cmap_get.shortcuts.other_type
    place: 'DESCRIPTION, shortcut functions'
    sentence: 'If type didn''t ... error is returned.'
    sha256: 77ab7f04e5055d64d659e15da68bc74c3b42f189976933a865c1e6183c336500
    text: >-
      Each typed getter returns CS_ERR_INVALID_PARAM for a key of another type.
  - id: cmap_get.shortcuts.no_conversion
    place: 'DESCRIPTION, shortcut functions'
    sentence: 'No conversions are ... with CMAP_VALUETYPE_INT8 type.'
    sha256: d54747ee93152673b0e5138dd29d209700ddf288db22f5f64bd5376216512d5d
    judged_as: [cmap_get.shortcuts.other_type]
    text: >-
      No typed getter converts between types, not even to a wider one.
  - id: cmap_get.shortcuts.string.allocated
    place: 'DESCRIPTION, shortcut functions'
    sentence: 'String shortcut function ... for freeing that.'
    sha256: 9654c3ccfd673f2ca64f4eeba8cfbd08431fbf3c7cbe5ee3c1b6c1926d59f54d
    text: >-
      Each call of cmap_get_string allocates the string that it returns. The caller owns the string
      and must free it.
  - shared: returns
  - id: cmap_get.unspecified
    place: 'RETURN VALUE'
    sentence: 'If value or ... CS_ERR_INVALID_PARAM is returned.'
    sha256: 918b17114e8c27037a349e95bae87422eedc4d387d19fee025b6aae6d9cad8f1
    text: >-
      The function refuses a null key with CS_ERR_INVALID_PARAM. (DESCRIPTION allows a null value.)
  - id: cmap_get.short_buffer.error
    place: 'RETURN VALUE'
    sentence: 'Same error is ... store of data.'
    sha256: 84530aadec3c63e5234fb1adf99e73cdc93a23d45280a807ad476c470345d65c
    judged_as: [cmap_get.short_buffer]
    text: >-
      The function returns CS_ERR_INVALID_PARAM for a buffer that is too short for the value.
  - id: cmap_get.not_exist
    place: 'RETURN VALUE'
    sentence: 'If key doesn''t ... error is returned.'
    sha256: 2a599a02947846f84138b6e5d87695ef3de8af4830a41481a8bbe7dea5e91a6c
    text: >-
      The function returns CS_ERR_NOT_EXIST for a key that does not exist.
  - id: cmap_get.shortcuts.other_type.error
    place: 'RETURN VALUE'
    sentence: 'For helper functions, ... of helper function.'
    sha256: 40287afe7649ebb404d1ac7ef77b43ab46975649131ebf84d26098410ffab4f5
    judged_as: [cmap_get.shortcuts.other_type]
    text: >-
      A typed getter returns CS_ERR_INVALID_PARAM if the key has another type.
  - shared: errors
  - id: cmap_get.errors.CS_ERR_NOT_EXIST
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'If key doesn''t ... error is returned.'
    sha256: 2a599a02947846f84138b6e5d87695ef3de8af4830a41481a8bbe7dea5e91a6c
    text: >-
      The key does not exist.
