# A thread that is cancelled in a dispatch, and a real service that is shut down.
parts:
  CANCEL: |
    {op: initialize}
    {op: cancel_dispatch, mode: BLOCKING, duration: 1s}
  CANCELLING: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 cancel_dispatch
  SHUT_DOWN: |
    {op: initialize}
    {op: service, action: kill, orderly: true}
  TERMINATED: |
    > 0 initialize
    < 0 CS_OK handle=h1
    @ 1 service CS_OK

cases:
  - name: a thread that ends
    steps: CANCEL
    trace: |
      CANCELLING
      < 1 CS_OK thread=cancelled
      = finished
    records: undocumented.dispatch.cancelled [] cancelled
  - name: a thread that ignores the cancellation
    steps: CANCEL
    trace: |
      CANCELLING
      < 1 CS_OK thread=waits
      = finished
    records: undocumented.dispatch.cancelled [] waits
  - name: a cancellation that aborts the process
    steps: CANCEL
    trace: |
      CANCELLING
      = crash SIGABRT
    records: undocumented.dispatch.cancelled [] crash
  - name: a daemon that exits
    live: true
    steps: SHUT_DOWN
    trace: |
      TERMINATED
      = finished
    records: undocumented.shutdown [] exits
  - name: a daemon that crashes at its shutdown
    live: true
    steps: SHUT_DOWN
    trace: |
      TERMINATED
      = finished service-ended signal SIGSEGV
    records: undocumented.shutdown [] signal SIGSEGV
