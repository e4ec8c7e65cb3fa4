# The arguments of callbacks, and when callbacks may run. Each argument and each reason has a wrong
# trace.
parts:
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  TRACKED: |
    > 1 track_add
    < 1 CS_OK track=k1
  # A dispatch tells the tracker of step 1 that test.a was added.
  ADDITION: |
    {op: initialize}
    {op: track_add, key: test., track: [add, prefix]}
    {op: set, by: peer, key: test.a, value: string:"on"}
    {op: dispatch, mode: ALL}
  # test.a exists at the beginning. Then it gets another value, or it is deleted.
  KEY_A: |
    keys:
    - {key: test.a, value: uint32:7}
  MODIFICATION: |
    {op: initialize}
    {op: track_add, key: test.a, track: [modify, delete]}
    {op: set, by: peer, key: test.a, value: uint32:8}
    {op: dispatch, mode: ALL}
  DELETION: |
    {op: initialize}
    {op: track_add, key: test.a, track: [modify, delete]}
    {op: delete, by: peer, key: test.a}
    {op: dispatch, mode: ALL}
  # The beginning and the end of most traces.
  SET_AND_DISPATCH: |
    CONNECTED
    TRACKED
    @ 2 set CS_OK
    > 3 dispatch
  DELETE_AND_DISPATCH: |
    CONNECTED
    TRACKED
    @ 2 delete CS_OK
    > 3 dispatch
  RETURNED: |
    ~ 1
    < 3 CS_OK
    = finished
  SET_A: |
    {op: set, by: peer, key: test.a, value: uint8:1}
  CALLBACK_A: |
    ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
    ~ 1

cases:
  # --- arguments of callbacks
  - name: an addition told rightly
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=string:"on\x00" old=unset
      RETURNED
    conforms:
      - cmap_track_add.callback.cmap_handle [] as documented
      - cmap_track_add.callback.cmap_track_handle [] as documented
      - cmap_track_add.callback.event [] as documented
      - cmap_track_add.callback.key_name [] as documented
      - cmap_track_add.callback.new_value [] as documented
      - cmap_track_add.callback.old_value [] as documented
      - cmap_track_add.callback.unset_fields [value.old] all 0
      - cmap_track_add.user_data [] unchanged
      - cmap_track_add.notify_fn [] called
      - cmap_track_add.track_type.add [] called
      - cmap_track_add.track_type.prefix [] called
      - cmap_track_add.track_type.prefix_never_returned [] as documented
  - name: a name that changes while the callback runs
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=string:"on\x00" old=unset
      ~ 1 changed=key
      < 3 CS_OK
      = finished
    departs: cmap_track_add.callback.key_name [] changed during the callback
  - name: a new value that changes while the callback runs
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=string:"on\x00" old=unset
      ~ 1 changed=new
      < 3 CS_OK
      = finished
    departs: cmap_track_add.callback.new_value [] changed during the callback
  - name: another handle
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h2 track=k1 event=ADD key=test.a new=string:"on\x00" old=unset
      RETURNED
    departs: cmap_track_add.callback.cmap_handle [] another handle
  - name: another track handle
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k9 event=ADD key=test.a new=string:"on\x00" old=unset
      RETURNED
    departs: cmap_track_add.callback.cmap_track_handle [] another handle
  - name: user data that nobody gave
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! ? handle=h1 track=k1 event=ADD key=test.a new=string:"on\x00" old=unset
      ~ ?
      < 3 CS_OK
      = finished
    departs: cmap_track_add.user_data [] unknown
  - name: another event
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=MODIFY key=test.a new=string:"on\x00" old=unset
      RETURNED
    departs: cmap_track_add.callback.event [] MODIFY for ADD
  - name: no event at all
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=77 key=test.a new=string:"on\x00" old=unset
      RETURNED
    departs: cmap_track_add.callback.event [] no event for ADD
  - name: the prefix bit in the event
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=12 key=test.a new=string:"on\x00" old=unset
      RETURNED
    departs: cmap_track_add.track_type.prefix_never_returned [] CMAP_TRACK_PREFIX in event
  - name: another key
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test. new=string:"on\x00" old=unset
      RETURNED
    departs: cmap_track_add.callback.key_name [] another name
  - name: a string without its end
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=string:"on" old=unset
      RETURNED
    departs: cmap_track_add.callback.new_value [] another length
  - name: another type
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=binary:6f6e00 old=unset
      RETURNED
    departs: cmap_track_add.callback.new_value [] another type
  - name: no new value
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=unset old=unset
      RETURNED
    departs: cmap_track_add.callback.new_value [] unset
  - name: a value that cannot be read
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=invalid(type=11,len=99999999) old=unset
      RETURNED
    departs: cmap_track_add.callback.new_value [] no value
  - name: an old value of an addition
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=string:"on\x00" old=uint8:1
      RETURNED
    departs: cmap_track_add.callback.old_value [] set
  - name: an unset value with data
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=string:"on\x00" old=unset!data
      RETURNED
    departs: cmap_track_add.callback.unset_fields [value.old] data is not 0
  - name: an unset value with a type
    steps: ADDITION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=string:"on\x00" old=binary!
      RETURNED
    departs: cmap_track_add.callback.unset_fields [value.old] type is not 0
  - name: a modification told rightly
    plan: KEY_A
    steps: MODIFICATION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=MODIFY key=test.a new=uint32:8 old=uint32:7
      RETURNED
    conforms:
      - cmap_track_add.track_type.modify [] called
      - cmap_track_add.key_name [] called
  - name: no old value of a modification
    plan: KEY_A
    steps: MODIFICATION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=MODIFY key=test.a new=uint32:8 old=unset
      RETURNED
    departs: cmap_track_add.callback.old_value [] unset
  - name: values exchanged
    plan: KEY_A
    steps: MODIFICATION
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=MODIFY key=test.a new=uint32:7 old=uint32:8
      RETURNED
    departs:
      - cmap_track_add.callback.new_value [] other data
      - cmap_track_add.callback.old_value [] other data
  - name: a deletion told rightly
    plan: KEY_A
    steps: DELETION
    trace: |
      DELETE_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=DELETE key=test.a new=unset old=uint32:7
      RETURNED
    conforms:
      - cmap_track_add.track_type.delete [] called
      - cmap_track_add.callback.unset_fields [value.new] all 0
  - name: a new value of a deletion
    plan: KEY_A
    steps: DELETION
    trace: |
      DELETE_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=DELETE key=test.a new=uint32:7 old=uint32:7
      RETURNED
    departs: cmap_track_add.callback.new_value [] set

  # --- callbacks that nothing explains
  - name: told twice
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      SET_AND_DISPATCH
      CALLBACK_A
      CALLBACK_A
      < 3 CS_OK
      = finished
    departs: cmap_track_add.notify_fn [] called twice for one change
  - name: told of a set that changed nothing
    plan: |
      keys:
      - {key: test.a, value: uint8:1}
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add, modify]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      SET_AND_DISPATCH
      ! 1 handle=h1 track=k1 event=MODIFY key=test.a new=uint8:1 old=uint8:1
      RETURNED
    departs: cmap_track_add.notify_fn [] called without a change
  - name: told of a change before the tracker
    steps: |
      {op: initialize}
      {op: track_add, key: test.b, track: [add]}
      SET_A
      {op: track_add, tracker: 1, key: test.a, track: [add]}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 track_add
      < 3 CS_OK track=k2
      > 4 dispatch
      ! 3 handle=h1 track=k2 event=ADD key=test.a new=uint8:1 old=unset
      ~ 3
      < 4 CS_OK
      = finished
    departs: cmap_track_add.notify_fn [] called for a change before cmap_track_add
  - name: told what the mask does not ask for
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [delete]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      SET_AND_DISPATCH
      CALLBACK_A
      < 3 CS_OK
      = finished
    departs: cmap_track_add.track_type.add [] called without being asked for
  - name: told of a longer key
    steps: |
      {op: initialize}
      {op: track_add, key: test., track: [add]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      SET_AND_DISPATCH
      CALLBACK_A
      < 3 CS_OK
      = finished
    departs: cmap_track_add.key_name [] called for a key that begins with it
  - name: told of another key
    steps: |
      {op: initialize}
      {op: track_add, key: test.b, track: [add]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      SET_AND_DISPATCH
      CALLBACK_A
      < 3 CS_OK
      = finished
    departs: cmap_track_add.key_name [] called for another key
  - name: told of what never was
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add]}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 2 dispatch
      CALLBACK_A
      < 2 CS_OK
      = finished
    departs: cmap_track_add.notify_fn [] spurious callback
  - name: told without any tracker
    steps: |
      {op: initialize}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      > 1 dispatch
      ! ? handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      ~ ?
      < 1 CS_OK
      = finished
    departs: cmap_dispatch.tracking_needed [] called without a tracker
  - name: told to another connection
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add]}
      {op: initialize, connection: 1}
      SET_A
      {op: dispatch, connection: 1, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 2 initialize
      < 2 CS_OK handle=h2
      @ 3 set CS_OK
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    departs: cmap_initialize.handle_identifies [] called for another connection's tracker
  - name: told outside of a dispatch
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add]}
      {op: set, key: test.a, value: uint8:1}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 2 set
      CALLBACK_A
      < 2 CS_OK
      > 3 dispatch
      < 3 CS_OK
      = finished
    departs: cmap_dispatch.dispatches [] callback outside of cmap_dispatch
  - name: told of a key of the service's own
    steps: |
      {op: initialize}
      {op: track_add, key: runtime., track: [add, prefix]}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 2 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=runtime.x new=uint8:1 old=unset
      ~ 1
      < 2 CS_OK
      = finished
