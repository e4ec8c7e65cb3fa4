#!/usr/bin/env bash
# Tests the parts of tools/dev/daemons that need neither the network nor a compiler.
exec /usr/bin/python3 -B tools/dev/wrong_daemons/daemons_test.py
