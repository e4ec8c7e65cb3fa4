#!/usr/bin/env bash
# Uses the same Python as the other tests of the documents.
exec /usr/bin/python3 -B tools/manual/settings_test.py "$@"
