# The promises of cmap_delete(3), sentence by sentence.
page: cmap_delete(3)
fails_in: [delete]
clauses:
  - id: cmap_delete.name
    place: 'NAME'
    sentence: 'cmap_delete - Delete ... the CMAP service'
    sha256: 823ec90b55c54419150eecebda6e3621aad8352e343c62be15d36b65034ff613
    level: should
    judged_as: [cmap_delete.deletes]
    text: >-
      The function removes a key and its value.
  - shared: header
  - id: cmap_delete.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_delete(cmap_handle_t ... *key_name);'
    sha256: 6b1cc1f385279aacd02f1b9012cd3bc6bc859d359864e782644eb787a215809a
    offered: cmap_delete
    text: >-
      The function takes a handle and a key and returns a cs_error_t.
  - id: cmap_delete.deletes
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_delete function ... key from cmap.'
    sha256: d3a9bed804ad62644b8c69e1dc9d4eb148d8b6f5666c7931b2a58b2097087df1
    text: >-
      After a successful call, the key no longer exists.
  - id: cmap_delete.created_before
    place: 'DESCRIPTION'
    sentence: 'Key must be ... by cmap_set(3) function.'
    sha256: 17b590726abfcde8245b5b3902de7ffaf8c0c9d5d47de4ae1c0e86d5c6ea79e6
    judged_as: [cmap_delete.deletes, cmap_delete.not_exist]
    text: >-
      The function deletes only a key that exists. It can delete a key that cmap_set created.
  - shared: handle
  - id: cmap_delete.key_name
    place: 'DESCRIPTION, key_name'
    sentence: 'key_name is ... delete.'
    sha256: dbd12de25d4e17e7a1e0a51b1590cc6d667fd156066c0f8888ac89e97ab9d8cf
    judged_as: [cmap_delete.deletes, cmap_set.stores]
    text: >-
      The function deletes the key with exactly this name. Other keys remain, even if their names
      begin with this name.
  - shared: returns
  - id: cmap_delete.unspecified
    place: 'RETURN VALUE'
    sentence: 'If key_name ... returned.'
    sha256: b5eac1f03fe05d4a1b1844e210c183803e3c40feee09fd71851a7c3faf2f5dca
    text: >-
      The function refuses a null key with CS_ERR_INVALID_PARAM.
  - id: cmap_delete.not_exist
    place: 'RETURN VALUE'
    sentence: 'For nonexisting ... returned.'
    sha256: 1c4a2f21d16d259c32b4da7948a02e64125885d4af2bc506d1e72bbbdd3fa172
    text: >-
      The function returns CS_ERR_NOT_EXIST for a key that does not exist.
  - id: cmap_delete.read_only
    place: 'RETURN VALUE'
    sentence: 'Some of keys ... in CS_ERR_ACCESS error.'
    sha256: 6426d904a04e57db1d943cb5dda581c9307a434604f632195aee35917428f0e9
    text: >-
      The function returns CS_ERR_ACCESS for a key that corosync made read-only.
  - shared: errors
  - id: cmap_delete.errors.CS_ERR_NOT_EXIST
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'For nonexisting ... returned.'
    sha256: 1c4a2f21d16d259c32b4da7948a02e64125885d4af2bc506d1e72bbbdd3fa172
    text: >-
      The key does not exist.
