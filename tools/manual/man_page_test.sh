#!/usr/bin/env bash
# Tests that the man page has every command and every option of the help texts.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
page=docs/cmapsim.1
expect() {
  # As the page writes it.
  must_have "in $page" "$(<"$page")" "${1//-/\\-}"
}

test_case 'each command and each option'
commands=$("$cmapsim" help | sed -n '/^Subcommands:/,/^$/s/^  \([a-z]*\) .*/\1/p')
[[ $commands == *check*help* ]] || expect 'the commands of the help'
for command in $commands; do
  expect ".SS \"cmapsim $command\""
  while read -r option; do
    expect "$option"
    count=$((count + 1))
  done < <("$cmapsim" help "$command" | grep -oE '^  --?[a-z-]+')
done
((count > 30)) || fail "only $count options"
test_case 'the version, the three uses and the exit statuses'
expect "$("$cmapsim" --version)"
for use in cmap_test 'check --corosync=BUILD' cmapsim-cc docs/README.md; do expect "$use"; done
expect 'a usage error, a bad plan'
test_case 'man shows the page without a warning'
if command -v man >/dev/null; then
  problems=$(LC_ALL=C.UTF-8 MANWIDTH=100 man --warnings -E UTF-8 -l "$page" 2>&1 >/dev/null)
  [[ -z $problems ]] || fail "$problems"
fi

finish
