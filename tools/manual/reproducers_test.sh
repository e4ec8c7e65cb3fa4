#!/usr/bin/env bash
# Tests that each reproducer shows its defect on real daemons, and prints what its entry quotes.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
PATH=$PATH:/usr/sbin
page=docs/corosync/findings-corosync.md directory=docs/corosync/reproducers

test_case 'a reproducer refuses to run without namespaces'
mkdir "$work/bin" && ln -s /bin/false "$work/bin/unshare"
PATH=$work/bin:$PATH "$directory/still-hears.sh" 2>"$work/err"
[[ $? == 2 && $(<"$work/err") == *'cannot make namespaces' ]] || fail 'it needs no namespaces'

if [[ $(corosync -v) != *"'3.1.7'"* ]] || ! unshare --map-root-user --net true; then
  echo 'SKIPPED the reproducers: they need corosync 3.1.7 and namespaces'
  finish
fi

# The numbers of a race differ from run to run.
without_numbers() { sed -E 's/[0-9]+/N/g'; }

for script in "$directory"/*.sh; do
  name=${script##*/}
  [[ $name != cluster.sh ]] || continue
  test_case "$name"
  "$script" >"$work/out" 2>&1
  [[ $? == 1 ]] || fail "$name" 'it has not shown its defect' "$(<"$work/out")"
  echo "$name: $(tail -n 1 "$work/out")"
  quoted=$(sed -n "\|(reproducers/$name)|,/^\`\`\`\$/p" "$page" |
    sed '1,/^```text/d; $d; /^\.\.\.$/d')
  missing=$(without_numbers <<<"$quoted" | grep -vxFf <(without_numbers <"$work/out"))
  [[ -n $quoted && -z $missing ]] || fail "$name" 'it does not print what is quoted' "$missing"
done

finish
