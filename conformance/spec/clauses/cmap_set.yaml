# The promises of cmap_set(3), sentence by sentence.
page: cmap_set(3)
fails_in: [set]
clauses:
  - id: cmap_set.name
    place: 'NAME'
    sentence: 'cmap_set - ... CMAP'
    sha256: 38c2785bc30498c2e7bec923885637d5f8d9eaa86ea8d2e87c0d1a6da4802222
    level: should
    judged_as: [cmap_set.stores]
    text: >-
      The function stores a value.
  - shared: header
  - id: cmap_set.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_set (cmap_handle_t ... value_len, cmap_value_types_t type);'
    sha256: 4e2278b91049c1ef9117f954c6df170fb2bc417aaa1f4965ff5a7d9a54e6b92b
    offered: cmap_set
    text: >-
      The function takes a handle, a key, a value, its length and its type, and returns a
      cs_error_t.
  - shared: shortcuts
  - id: cmap_set.shortcuts.$type
    place: 'SYNOPSIS, cmap_set_$type'
    text: >-
      cmap_set_$type stores its value as cmap_set does with type CMAP_VALUETYPE_$TYPE and the length
      of that type.
    each:
      - $type: int8
        $TYPE: INT8
        sentence: 'cs_error_t cmap_set_int8(cmap_handle_t handle, ... *key_name, int8_t value);'
        sha256: d1e52544446162ccf1674233a06a9cae8bf30815de0353bdf1a3179f2cfd0b67
      - $type: uint8
        $TYPE: UINT8
        sentence: 'cs_error_t cmap_set_uint8(cmap_handle_t handle, ... *key_name, uint8_t value);'
        sha256: d70f251c9a3b986a426798b4ccd36984371377c4164812b237fd5b0ee0195115
      - $type: int16
        $TYPE: INT16
        sentence: 'cs_error_t cmap_set_int16(cmap_handle_t handle, ... *key_name, int16_t value);'
        sha256: 9966c1d431edcc472ab4c63aee9532c55e16a631cde9a1e11ea0ce6e96aa155f
      - $type: uint16
        $TYPE: UINT16
        sentence: 'cs_error_t cmap_set_uint16(cmap_handle_t handle, ... *key_name, uint16_t value);'
        sha256: 00f251684afcdf02f0dbfebd1b0c214d987db3ba0483a92d66d3f3990e090d69
      - $type: int32
        $TYPE: INT32
        sentence: 'cs_error_t cmap_set_int32(cmap_handle_t handle, ... *key_name, int32_t value);'
        sha256: 7fa00193b26332bd735d04a9db8898aa451c49f6a5b08d985a1eb4b422c6abfc
      - $type: uint32
        $TYPE: UINT32
        sentence: 'cs_error_t cmap_set_uint32(cmap_handle_t handle, ... *key_name, uint32_t value);'
        sha256: 71df799bc4dd15960594b878e4742082ff60a71ad37ec6f4628d6dea887daf78
      - $type: int64
        $TYPE: INT64
        sentence: 'cs_error_t cmap_set_int64(cmap_handle_t handle, ... *key_name, int64_t value);'
        sha256: 6b33b59d09915549e65d1ee0a958cf8108c98e602a84e19feb537d10673edfe8
      - $type: uint64
        $TYPE: UINT64
        sentence: 'cs_error_t cmap_set_uint64(cmap_handle_t handle, ... *key_name, uint64_t value);'
        sha256: 5edc983d8592f0bf3bd6a04c66f051c815348e93407dcc892e1ad5ac96e5317b
      - $type: float
        $TYPE: FLOAT
        sentence: 'cs_error_t cmap_set_float(cmap_handle_t handle, ... *key_name, float value);'
        sha256: fd19427b811a3b865ff37068984d9057356be406a88207ec0c4bfb4e367f2144
      - $type: double
        $TYPE: DOUBLE
        sentence: 'cs_error_t cmap_set_double(cmap_handle_t handle, ... *key_name, double value);'
        sha256: 52fcca41e14197021600fff2b82a25f2661f1788a7cd297e2e9a2c82904d7c6f
  - id: cmap_set.shortcuts.string
    place: 'SYNOPSIS, cmap_set_string'
    sentence: 'cs_error_t cmap_set_string(cmap_handle_t handle, ... const char *value);'
    sha256: 547c79d916196697b08cb80fc7ab57525df4060ddf8d272127b5d9c27d83aced
    text: >-
      cmap_set_string stores a NUL-terminated string, as cmap_set does with type
      CMAP_VALUETYPE_STRING.
  - id: cmap_set.stores
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_set function ... key inside cmap.'
    sha256: e1ef2fd8bb56a1927415b9457fcfd0daeb74573fad3484b3a730dd20311874eb
    text: >-
      After a successful call, the key has the given value.
  - shared: handle
  - id: cmap_set.key_name
    place: 'DESCRIPTION, key_name'
    sentence: 'key_name is name ... to set value.'
    sha256: 692b59b92c24b085c76df0fb8e6f3da9950ad857a5737c8890d4ebd717646072
    judged_as: [cmap_set.stores, cmap_get.not_exist]
    text: >-
      The function sets the value of the key with exactly this name, and of no other key.
  - id: cmap_set.key_limits
    place: 'DESCRIPTION, key_name'
    sentence: 'Key name is ... currently 255) length.'
    sha256: 1532705e1d926cdcc8cc4f17abf6c22bc3c077a7d6493d23f7097596fdc1337e
    text: >-
      A key name has at least CMAP_KEYNAME_MINLEN (3) and at most CMAP_KEYNAME_MAXLEN (255)
      characters. Both limits are inclusive.
  - id: cmap_set.key_characters
    place: 'DESCRIPTION, key_name'
    sentence: 'Also key can ... by regexp [a-zA-Z0-9._-/:]*.'
    sha256: 7360529f1eb51d77a99908d0cc23086c5a489db3481d2dab57e230a079d0f920
    text: >-
      The function refuses a name that contains a character other than letters, digits and . _ - / :
      (the manual page does not specify the error).
  - id: cmap_set.value
    place: 'DESCRIPTION, value'
    sentence: 'value is pointer ... stored inside CMAP.'
    sha256: 330809aca1772df6d00e8506ef5512a858c3c33dc438a8501640e133abd79def
    judged_as: [cmap_set.stores]
    text: >-
      The function copies the value into the map. The caller may change or free its own copy
      afterwards.
  - id: cmap_set.value_len
    place: 'DESCRIPTION, value_len'
    sentence: 'Length of value ... as value_len parameter.'
    sha256: fea0414c9f824e388f33c46fe7e2a90f9f07bb3154ca09b40c6f0471bd325a98
    judged_as: [cmap_set.stores]
    text: >-
      The function stores exactly value_len bytes.
  - id: cmap_set.type
    place: 'DESCRIPTION, type'
    sentence: 'Last parameter is ... type of value.'
    sha256: b0d591af7670fb478eb9d5a35ab7c08cce69e31849c840fcda4bc8c41a7b714e
    judged_as: [cmap_set.stores]
    text: >-
      The key has the given type afterwards, regardless of its previous type.
  - id: cmap_set.types
    place: 'DESCRIPTION, type'
    sentence: 'It may ... of:'
    sha256: 2b7254e01f37b8295d4e5a6834fd4e65d4cc79580029dee8b65e9ff781622bcf
    judged_as: [cmap_set.types.int8, cmap_set.types.uint8, cmap_set.types.int16,
      cmap_set.types.uint16, cmap_set.types.int32, cmap_set.types.uint32, cmap_set.types.int64,
      cmap_set.types.uint64, cmap_set.types.float, cmap_set.types.double, cmap_set.types.string,
      cmap_set.types.binary]
    text: >-
      The type is one of the twelve that the manual page lists. For any other number, the page does
      not name a specific error.
  - shared: integer_types
    text: >-
      With this type, the function stores $integer ($size).
  - id: cmap_set.types.float
    place: 'DESCRIPTION, CMAP_VALUETYPE_FLOAT'
    sentence: 'CMAP_VALUETYPE_FLOAT - Float value'
    sha256: 8b9e6633cc8d46b7b6181c1c252e49666d321a66fb010528470a38e968a9b016
    text: >-
      With this type, the function stores a float, preserving every bit.
  - id: cmap_set.types.double
    place: 'DESCRIPTION, CMAP_VALUETYPE_DOUBLE'
    sentence: 'CMAP_VALUETYPE_DOUBLE - Double value'
    sha256: 7a1c1bfca82f3fc9f687595fd7e1153a5d5eef5333d73b78fefc674a586df9f6
    text: >-
      With this type, the function stores a double, preserving every bit.
  - id: cmap_set.types.string
    place: 'DESCRIPTION, CMAP_VALUETYPE_STRING'
    sentence: 'CMAP_VALUETYPE_STRING - C-style string'
    sha256: 07cafb1fea095405354013dab461e6775982ce7f8e72b055cc8ccd6586ac0e55
    text: >-
      With this type, the function stores a C string.
  - id: cmap_set.types.binary
    place: 'DESCRIPTION, CMAP_VALUETYPE_BINARY'
    sentence: 'CMAP_VALUETYPE_BINARY - Binary ... no special meaning'
    sha256: 0edd9d9690834bf35795276ed60d58397a2e01e369b9f1c1660eb981b6005119
    text: >-
      The function stores all bytes, including those after a zero byte.
  - shared: returns
  - id: cmap_set.unspecified
    place: 'RETURN VALUE'
    sentence: 'If value or ... CS_ERR_INVALID_PARAM is returned.'
    sha256: 918b17114e8c27037a349e95bae87422eedc4d387d19fee025b6aae6d9cad8f1
    text: >-
      The function refuses a null key or value with CS_ERR_INVALID_PARAM.
  - id: cmap_set.key_length
    place: 'DESCRIPTION, key_name; RETURN VALUE'
    sentence: 'Too short or ... CS_ERR_NAME_TOO_LONG error code.'
    sha256: 9d592bae0aa316d5a8619f4840c6dee835457c85e029d1b80919dca865c436d3
    text: >-
      The function refuses a name of fewer than 3 or more than 255 characters with
      CS_ERR_NAME_TOO_LONG.
  - shared: read_only
  - shared: errors
  - id: cmap_set.errors.CS_ERR_NAME_TOO_LONG
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'Too short or ... CS_ERR_NAME_TOO_LONG error code.'
    sha256: 9d592bae0aa316d5a8619f4840c6dee835457c85e029d1b80919dca865c436d3
    text: >-
      The key name is too short or too long.
