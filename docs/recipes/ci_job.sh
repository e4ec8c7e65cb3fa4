#!/bin/sh
# A CI job for any distribution: ci_job.sh ARCHIVE BUILD [PROGRAM ARG...]
#
# Checks the libcmap of BUILD, which is a built tree of corosync or the library itself. If a program
# is named, it sweeps that too. It needs no root. Keep the directory cmapsim-results as an artifact.
set -eu
archive=$1 build=$2
shift 2
results=cmapsim-results
tool=$(mktemp -d)
trap 'rm -rf "$tool"' EXIT
tar --extract --file="$archive" --directory="$tool" --strip-components=1
PATH=$tool/bin:$PATH
mkdir -p $results
rm -f $results/*.json

status=0
cmapsim check --service=sim --library="$build" --findings=$results \
  --format=json --output=$results/check.json || status=$?
if [ $# -gt 0 ]; then
  cmapsim sweep --output=$results --json=$results/sweep.json --junit=$results/sweep.xml -- "$@" || status=$?
fi
cmapsim report $results/*.json --output=$results/report.html
exit $status
