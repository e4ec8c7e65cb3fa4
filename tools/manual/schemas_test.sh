#!/usr/bin/env bash
# Uses Debian's Python, which has the packages that tools/setup installs.
exec /usr/bin/python3 -B tools/manual/schemas_test.py
