#!/usr/bin/env bash
# Tests that the man page has every command and every option of the help texts.
set -uo pipefail

page=docs/cmapsim.1
cmapsim=tools/cmapsim
failures=0
expect() {
  # As the page writes it.
  grep -qF -- "${1//-/\\-}" "$page" && return
  echo "FAILED: $page does not have: $1" >&2
  failures=$((failures + 1))
}

commands=$("$cmapsim" help | sed -n '/^Subcommands:/,/^$/s/^  \([a-z]*\) .*/\1/p')
[[ $commands == *check*help* ]] || expect 'the commands of the help'
count=0
for command in $commands; do
  expect ".SS \"cmapsim $command\""
  while read -r option; do
    expect "$option"
    count=$((count + 1))
  done < <("$cmapsim" help "$command" | grep -oE '^  --?[a-z-]+')
done
((count > 30)) || { echo "FAILED: only $count options" >&2; failures=1; }
expect "$("$cmapsim" --version)"
for use in cmap_test 'check --corosync=BUILD' cmapsim-cc docs/README.md; do expect "$use"; done
expect 'a usage error, a bad plan'
if command -v man >/dev/null; then
  problems=$(LC_ALL=C.UTF-8 MANWIDTH=100 man --warnings -E UTF-8 -l "$page" 2>&1 >/dev/null)
  [[ -z $problems ]] || { echo "FAILED: $problems" >&2; failures=1; }
fi

((failures == 0)) && echo "all as it should be: $count options"
exit $((failures > 0))
