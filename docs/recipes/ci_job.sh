#!/bin/sh
# A CI job for any distribution: ci_job.sh ARCHIVE BUILD [PROGRAM ARG...]
#
# If BUILD is a built or installed tree of corosync, the job checks its daemon and its libcmap.
# Otherwise BUILD is a libcmap or its directory, and the daemon is the installed one, if any.
# If a program is given, the job also sweeps it. The job needs neither root nor namespaces.
# It writes JSON, JUnit XML and report.html to cmapsim-results; keep that directory as an artifact.
set -eu
archive=$1 build=$2
shift 2
results=cmapsim-results
tool=$(mktemp -d)
trap 'rm -rf "$tool"' EXIT
tar --extract --file="$archive" --directory="$tool" --strip-components=1
PATH=$tool/bin:$PATH
mkdir -p $results
rm -f $results/*.json $results/*.xml $results/report.html

option=--library
if [ -d "$build/exec" ] || [ -e "$build/sbin/corosync" ] || [ -e "$build/usr/sbin/corosync" ]; then
  option=--corosync
fi
status=0
cmapsim check $option="$build" --findings=$results --json=$results/check.json --junit=$results/check.xml ||
  status=$?
if [ $# -gt 0 ]; then
  cmapsim sweep --output=$results --json=$results/sweep.json --junit=$results/sweep.xml -- "$@" || status=$?
fi
cmapsim report $results/*.json --output=$results/report.html
exit $status
