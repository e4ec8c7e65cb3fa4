"""Prints what inotify reports of a directory: watch_directory.py DIRECTORY COMMAND..."""

import ctypes
import os
import struct
import subprocess
import sys

CHANGES = 0x3C6  # modify, attrib, moved from, moved to, create, delete


def main() -> None:
    libc = ctypes.CDLL(None)
    watcher = libc.inotify_init1(os.O_NONBLOCK)
    assert libc.inotify_add_watch(watcher, sys.argv[1].encode(), CHANGES) >= 0
    for command in sys.argv[2:]:
        subprocess.run(command, shell=True, check=True, cwd=sys.argv[1])
        events = os.read(watcher, 4096)
        while events:
            _, mask, _, size = struct.unpack_from("iIII", events)
            print(command, hex(mask), events[16 : 16 + size].rstrip(b"\0").decode())
            events = events[16 + size :]


main()
