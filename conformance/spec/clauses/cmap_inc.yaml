# The promises of cmap_inc(3), sentence by sentence.
page: cmap_inc(3)
fails_in: [inc]
clauses:
  - id: cmap_inc.name
    place: 'NAME'
    sentence: 'cmap_inc - Increase ... value in CMAP'
    sha256: 87c43a3375a0d7c25bdcfd69078e9c8033e9c554c883f27db0cf08ed4f751246
    level: should
    judged_as: [cmap_inc.increases]
    text: >-
      The function increases a stored value.
  - shared: header
  - id: cmap_inc.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_inc ... *key_name);'
    sha256: 27e36620deaacd2071a047a3c37e6886a135a9422ebb8bbae0a80625a7ae8d8f
    offered: cmap_inc
    text: >-
      The function takes a handle and a key and returns a cs_error_t.
  - id: cmap_inc.increases
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_inc function ... key inside cmap.'
    sha256: da1e73f03e4b5195cdb02d556aac752be48080748922c44396993387bd124c56
    text: >-
      A successful call increases the integer by one.
  - shared: handle
  - id: cmap_inc.key_name
    place: 'DESCRIPTION, key_name'
    sentence: 'key_name is name ... increase value of.'
    sha256: f1db5e130077bf03dc26c9deddec4334080ab2af400371ecd7bd336c3e41f195
    judged_as: [cmap_inc.increases, cmap_set.stores]
    text: >-
      The function increments the value of this key, and of no other key.
  - id: cmap_inc.types
    place: 'DESCRIPTION'
    sentence: 'Function is defined ... be one of:'
    sha256: c36fde1f36f6137f5592db601ed083c94cd33bafee0c90af606c89787a166f40
    text: >-
      The function increments only values of the eight integer types, and refuses other types. The
      manual page does not specify the error.
  - shared: integer_types
    text: >-
      The function increments a value of this type. The value is $integer and keeps its type.
  - id: cmap_inc.overflow
    place: 'DESCRIPTION'
    sentence: 'Overflow/underflow is ... ignored.'
    sha256: 079921b8e95052afc65fe6026528960e3667b0d53cef74fc6cd22c4bc681c439
    text: >-
      Incrementing the maximum value of a type wraps around to the minimum.
  - shared: returns
  - id: cmap_inc.unspecified
    place: 'RETURN VALUE'
    sentence: 'If value or ... CS_ERR_INVALID_PARAM is returned.'
    sha256: 918b17114e8c27037a349e95bae87422eedc4d387d19fee025b6aae6d9cad8f1
    text: >-
      The function refuses a null key with CS_ERR_INVALID_PARAM.
  - id: cmap_inc.not_exist
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_NOT_EXIST error is ... calling cmap_set(3) first).'
    sha256: 38761111cd7ec8ba939037fe1a87b49ad9f01a23e893d7edef25a3143799d1c6
    text: >-
      The function returns CS_ERR_NOT_EXIST for a key that does not exist.
  - shared: read_only
  - shared: errors
  - id: cmap_inc.errors.CS_ERR_NOT_EXIST
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_NOT_EXIST error is ... calling cmap_set(3) first).'
    sha256: 38761111cd7ec8ba939037fe1a87b49ad9f01a23e893d7edef25a3143799d1c6
    text: >-
      The key does not exist.
