# The promises of cmap_dispatch(3), sentence by sentence.
page: cmap_dispatch(3)
clauses:
  - id: cmap_dispatch.name
    place: 'NAME'
    sentence: 'cmap_dispatch - Dispatches ... the CMAP service'
    sha256: f1ebb288f4359cfdbd53b424543cf7170f68f3e7e31ebf54a5793653e180cca5
    level: should
    judged_as: [cmap_dispatch.dispatches]
    text: >-
      The function runs callbacks for the events that the CMAP service sends.
  - shared: header
  - id: cmap_dispatch.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_dispatch ... dispatch_types);'
    sha256: 3844aae60c7322cfa5cd893f717b8d1c50445db7a72ea4e5f26496e67ce685bd
    offered: cmap_dispatch
    text: >-
      The function takes a handle and a dispatch type and returns a cs_error_t.
  - id: cmap_dispatch.dispatches
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_dispatch function ... dispatch configuration changes.'
    sha256: 2d7b5bb1a81efa10b5c47eabfac2dcdc3646b7b71c964f45548661010b7b6bf7
    text: >-
      Callbacks for changed keys run only inside this function.
  - id: cmap_dispatch.several_connections
    place: 'DESCRIPTION'
    sentence: 'Each application may ... the CMAP API.'
    sha256: 4746363ffc3846268062359860ab4cb86cd0a7d96504b001b5c24805b6b30c56
    judged_as: [cmap_initialize.several]
    text: >-
      A process may hold more than one connection at a time.
  - id: cmap_dispatch.handle
    place: 'DESCRIPTION, handle'
    sentence: 'Each application uses ... identify the connection.'
    sha256: 1c0eed9ee5f5203b2cd9f2dcba1aaaf6cee470cc0236780e525d6489b5cddc7d
    judged_as: [cmap_initialize.handle_identifies]
    text: >-
      The handle selects the connection whose callbacks run. Callbacks of other connections stay
      pending.
  - id: cmap_dispatch.dispatch_types
    place: 'DESCRIPTION, dispatch_types'
    sentence: 'The dispatch_types argument ... dispatch to execute.'
    sha256: b099786f494076ef6d1c595f83f7f50152ddd55052f7c02129f106b994a04963
    judged_as: [cmap_dispatch.one, cmap_dispatch.all, cmap_dispatch.blocking,
      cmap_dispatch.one_nonblocking]
    text: >-
      The second argument determines how many callbacks the call dispatches, and whether it waits.
  - id: cmap_dispatch.possible_types
    place: 'DESCRIPTION, dispatch_types'
    sentence: 'The possible types ... CS_DISPATCH_ALL and CS_DISPATCH_BLOCKING.'
    sha256: 95121167f26ac0841d8dd2bb01986705cf84cf5f2871cea89caefe73db58a944
    text: >-
      The valid types are CS_DISPATCH_ONE, CS_DISPATCH_ALL and CS_DISPATCH_BLOCKING; the manual page
      later adds CS_DISPATCH_ONE_NONBLOCKING. Any other value is refused as an invalid argument.
  - id: cmap_dispatch.values
    place: 'DESCRIPTION, dispatch_types'
    sentence: 'The dispatch ... meanings:'
    sha256: 8bca557c3dfc4ad9f715c00b45614d6aac2d6419d80d3cbc11a75b427d0e62ad
    judged_as: [cmap_dispatch.one, cmap_dispatch.all, cmap_dispatch.blocking,
      cmap_dispatch.one_nonblocking]
    text: >-
      Each dispatch type behaves as its entry on the manual page describes.
  - id: cmap_dispatch.one
    place: 'DESCRIPTION, CS_DISPATCH_ONE'
    sentence: 'CS_DISPATCH_ONE Dispatch at ... callback is dispatched.'
    sha256: d7d10e2d5aa9200f2abd64afef93be046cca1792e984210221ee9b180f9850d2
    text: >-
      The call runs at least one callback and then succeeds. If none is pending, it waits for one.
  - id: cmap_dispatch.all
    place: 'DESCRIPTION, CS_DISPATCH_ALL'
    sentence: 'CS_DISPATCH_ALL Dispatch all ... for any callbacks.'
    sha256: d725f19191dd223d1d70ec28dd06a9e274e2d76c24fb0aaa6b95307fe0fbb5a9
    text: >-
      The call runs every callback that is pending when it starts, and then succeeds. It never waits
      for further callbacks.
  - id: cmap_dispatch.blocking
    place: 'DESCRIPTION, CS_DISPATCH_BLOCKING'
    sentence: 'CS_DISPATCH_BLOCKING Dispatch ... indefinitely.'
    sha256: 874bddc2c245ae2317198ea5d5a35d3b539dfcf74537d73d9f49faba63642cc3
    text: >-
      The call runs callbacks and waits for more. It does not return while the connection is open.
  - id: cmap_dispatch.blocking.threads
    place: 'DESCRIPTION, CS_DISPATCH_BLOCKING'
    sentence: 'This is used ... to execute callbacks.'
    sha256: 11dd49321880b6655c0369273cc676b6bf7352ebd5eec8d3d101c01d854185a5
    level: should
    not_judged: 'This is advice to programs. A library cannot violate it.'
    text: >-
      This type is meant for a thread that does nothing but run callbacks.
  - id: cmap_dispatch.one_nonblocking
    place: 'DESCRIPTION, CS_DISPATCH_ONE_NONBLOCKING'
    sentence: 'CS_DISPATCH_ONE_NONBLOCKING Dispatch ... callback.'
    sha256: 5a632133b1d48da45cf82c30833ab668f6cd4060a91dfadd530fd6691e8f8264
    text: >-
      If a callback is pending, the call runs it and succeeds. It never runs more than one.
  - id: cmap_dispatch.one_nonblocking.try_again
    place: 'DESCRIPTION, CS_DISPATCH_ONE_NONBLOCKING'
    sentence: 'If there is ... CS_ERR_TRY_AGAIN is returned.'
    sha256: 2977f732a0d1bdb290ff93a6cfcf88b3015f782bb9f110bad1dab41f1c935545
    text: >-
      If no callback is pending, the call immediately returns CS_ERR_TRY_AGAIN.
  - id: cmap_dispatch.tracking_needed
    place: 'DESCRIPTION, last sentence'
    sentence: 'It''s needed to ... and receive callbacks.'
    sha256: c14c06d3370a73a288c3a2527ef59109ed0ac814197469165519b246dd6f4ed1
    text: >-
      Only keys that are tracked with cmap_track_add cause callbacks.
  - shared: returns_or_error
  - shared: errors
    fails_in: any plan
