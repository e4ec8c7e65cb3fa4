#!/usr/bin/env bash
# Tests the parts of tools/dev/corrections that need neither the network nor a compiler.
PYTHONPATH=tools/dev/corrected:tools/dev/wrong_daemons exec /usr/bin/python3 -B -m unittest corrections_test
