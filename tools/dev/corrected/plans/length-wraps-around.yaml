# The length is (size_t)-40, so the size of the reply wraps around. A real daemon overwrites its
# heap, and no longer answers the second connection.
cmapsim: 1
steps:
  - {op: initialize}
  - {op: initialize, connection: 1}
  - {op: set, key: test.a, value: string:"a"*16384}
  - {op: get, key: test.a, buffer: 20000, value_len: 18446744073709551576}
  - {op: get, connection: 1, key: test.a, buffer: 20000}
