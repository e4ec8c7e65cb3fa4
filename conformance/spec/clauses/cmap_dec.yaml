# The promises of cmap_dec(3), sentence by sentence.
page: cmap_dec(3)
fails_in: [dec]
clauses:
  - id: cmap_dec.name
    place: 'NAME'
    sentence: 'cmap_inc - Decrease ... value in CMAP'
    sha256: 025879be8524dccc1ebe7641545c2e6d2ddec31e598d0b5843b2daa2a1ce1ce4
    level: should
    judged_as: [cmap_dec.decreases]
    text: >-
      The function decreases a stored value. (The manual page says cmap_inc here.)
  - shared: header
  - id: cmap_dec.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_dec ... *key_name);'
    sha256: 20a557d323b25efafcb89e74cadec9bd04a564b0aa1adf55420379b63402e8fd
    offered: cmap_dec
    text: >-
      The function takes a handle and a key and returns a cs_error_t.
  - id: cmap_dec.decreases
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_dec function ... key inside cmap.'
    sha256: ea2acde88a810248e7b33f66570b6acff901c5e9b22c85afb9b364328bd52d8e
    text: >-
      A successful call decreases the integer by one.
  - shared: handle
  - id: cmap_dec.key_name
    place: 'DESCRIPTION, key_name'
    sentence: 'key_name is name ... increase value of.'
    sha256: f1db5e130077bf03dc26c9deddec4334080ab2af400371ecd7bd336c3e41f195
    judged_as: [cmap_dec.decreases, cmap_set.stores]
    text: >-
      The function decrements the value of this key, and of no other key.
  - id: cmap_dec.types
    place: 'DESCRIPTION'
    sentence: 'Function is defined ... be one of:'
    sha256: c36fde1f36f6137f5592db601ed083c94cd33bafee0c90af606c89787a166f40
    text: >-
      The function decrements only values of the eight integer types, and refuses other types. The
      manual page does not specify the error.
  - shared: integer_types
    text: >-
      The function decrements a value of this type. The value is $integer and keeps its type.
  - id: cmap_dec.overflow
    place: 'DESCRIPTION'
    sentence: 'Overflow/underflow is ... ignored.'
    sha256: 079921b8e95052afc65fe6026528960e3667b0d53cef74fc6cd22c4bc681c439
    text: >-
      Decrementing the minimum value of a type wraps around to the maximum.
  - shared: returns
  - id: cmap_dec.unspecified
    place: 'RETURN VALUE'
    sentence: 'If value or ... CS_ERR_INVALID_PARAM is returned.'
    sha256: 918b17114e8c27037a349e95bae87422eedc4d387d19fee025b6aae6d9cad8f1
    text: >-
      The function refuses a null key with CS_ERR_INVALID_PARAM.
  - id: cmap_dec.not_exist
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_NOT_EXIST error is ... calling cmap_set(3) first).'
    sha256: 38761111cd7ec8ba939037fe1a87b49ad9f01a23e893d7edef25a3143799d1c6
    text: >-
      The function returns CS_ERR_NOT_EXIST for a key that does not exist.
  - shared: read_only
  - shared: errors
  - id: cmap_dec.errors.CS_ERR_NOT_EXIST
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_NOT_EXIST error is ... calling cmap_set(3) first).'
    sha256: 38761111cd7ec8ba939037fe1a87b49ad9f01a23e893d7edef25a3143799d1c6
    text: >-
      The key does not exist.
