"""Runs a command, and prints what it has cost with all its processes, in counts.

usage: counts.py COMMAND...
"""

import ctypes
import os
import resource
import subprocess
import sys

PR_SET_CHILD_SUBREAPER = 36

ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)
status = subprocess.run(sys.argv[1:], stdout=sys.stderr, check=False).returncode
try:
    while True:
        os.wait()
except ChildProcessError:
    pass
used = resource.getrusage(resource.RUSAGE_CHILDREN)
# Other switches depend on what else the machine does.
print(f'sleeps={used.ru_nvcsw} faults={used.ru_minflt} largest_mib={used.ru_maxrss >> 10}')
sys.exit(status)
