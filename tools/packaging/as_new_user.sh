#!/usr/bin/env bash
# Does in one place of tools/dev/machines what a new user does: as_new_user.sh PLACE DOCUMENTS
#
# cmapsim is in PATH, and DOCUMENTS is its share/doc/cmapsim. Traces stay in the current directory.
set -uo pipefail
place=$1
documents=$2
failed=0

# try WORDS ARGUMENT...: cmapsim must end with 0. Where WORDS is not empty, it may also end with 2
# and say them.
try() {
  local words=$1 status=0
  shift
  cmapsim "$@" >said 2>&1 || status=$?
  if ((status == 2)) && [[ -n $words ]] && grep -qF -- "$words" said; then
    echo "  $place: cmapsim $*: $(tail -n 1 said)"
    return 1
  elif ((status != 0)); then
    echo "FAILED in $place: cmapsim $*: exit status $status"
    tail -n 15 said
    failed=1
  fi
}

pages=("$documents/docs/README.md")
[[ $place != user ]] || pages+=("$documents"/docs/{*,clusters/*}/*.md)
"$(dirname "${BASH_SOURCE[0]}")/commands_test.sh" "${pages[@]}" || failed=1

lacks=
[[ $place != no-namespaces ]] || lacks='namespaces'
try '' check --service=corosync --cases=20 --clause='cmap_get.*'
try "$lacks" check --service=corosync --cases=5 --clause='cmap_get.*' --transport=socket --real-time
# The only test of a real corosync of another release.
[[ $place != debian-13 ]] || try '' check --service=corosync --transport=shm --cases=300
try '' run --corosync --trace=run.trace -- sh -c 'corosync-quorumtool -s'

plans=("$documents"/fixtures/clusters/{*,pacemaker/fence-delay}.yaml)
[[ $place != debian-13 ]] || plans+=("$documents"/fixtures/clusters/pacemaker/*sbd*.yaml)
for plan in "${plans[@]}"; do
  plan=${plan#"$documents"/}
  name=$(basename "$plan" .yaml)
  lacks=
  [[ $plan != */pacemaker* || $place != small-shm ]] || lacks='--shm-size='
  [[ $plan != */pacemaker* || $place != no-namespaces ]] || lacks='namespaces'
  try "$lacks" cluster --trace="$name.trace" "$plan" || rm -f "$name.trace"
done
exit "$failed"
