# The promises of cmap_track_delete(3), sentence by sentence.
page: cmap_track_delete(3)
clauses:
  - id: cmap_track_delete.name
    place: 'NAME'
    sentence: 'cmap_track_delete - Remove ... values in CMAP'
    sha256: e102403a1ba9b857058f8ba99636c8c5b1976584bc504b2644216dbebc227bd8
    level: should
    judged_as: [cmap_track_delete.removes]
    text: >-
      The function stops tracking values in CMAP.
  - shared: header
  - id: cmap_track_delete.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_track_delete ... track_handle);'
    sha256: 005d812a68b786ea830964bbece26907fb3ffee033d890c0e723eb2c2db28384
    offered: cmap_track_delete
    text: >-
      The function takes a handle and a track handle and returns a cs_error_t.
  - id: cmap_track_delete.removes
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_track_delte function ... changed in CMAP.'
    sha256: 6bdc8fd76d7fb287a6c20e6de47413d0cd0ded49bbdc356dd6996fe750bec01a
    text: >-
      After a successful call, the library no longer calls the tracker's callback, not even for
      pending events.
  - shared: handle
  - id: cmap_track_delete.track_handle
    place: 'DESCRIPTION, track_handle'
    sentence: 'track_handle argument is ... by cmap_track_add(3) function.'
    sha256: 96655f58ecdd693b95bb5c8cfc55cbd6612440497561861673e22663e1d7c151
    judged_as: [cmap_track_delete.bad_handle, cmap_track_delete.removes]
    text: >-
      The track handle must have been returned by cmap_track_add. (The manual page calls it an
      iterator handle.)
  - shared: returns
  - id: cmap_track_delete.bad_handle
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_BAD_HANDLE error is ... track_handle is invalid.'
    sha256: caf22b0cfb1684d8922f6bbfff8c24c51bf6b920bcca4a68c02f15a8278a5d70
    text: >-
      The function returns CS_ERR_BAD_HANDLE for a track handle that was never valid or is no longer
      valid.
  - shared: errors
  - id: cmap_track_delete.errors.CS_ERR_BAD_HANDLE
    fails_in: own cases
    place: 'RETURN VALUE'
    sentence: 'CS_ERR_BAD_HANDLE error is ... track_handle is invalid.'
    sha256: caf22b0cfb1684d8922f6bbfff8c24c51bf6b920bcca4a68c02f15a8278a5d70
    text: >-
      The tracker's handle is invalid.
