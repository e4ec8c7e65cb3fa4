#!/usr/bin/env bash
# A search leaves the user's files as they were, whatever the program does to them.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

mkdir -p "$work/own/tree/below" && cd "$work/own" || exit 2
seq 5 >small
seq 40000 >large
echo deep >tree/below/file
echo linked >first
ln first second
ln -s small link
ln -s missing dangling
mkfifo fifo
chmod 600 small
chmod 750 tree
mkdir fixed && echo old >fixed/file && chmod 555 fixed
trap 'chmod -R u+w "$work/own"' EXIT

state() {
  find . -mindepth 1 -type d -printf '%p %m\n' -o -printf '%p %y %m %T@ %l\n' | sort
  find . -type f -exec sha256sum {} + | sort
}
state >"$work/before"
is_as_before() {
  state >"$work/after"
  same_files 'the files have changed' "$work/before" "$work/after"
}
read_key='corosync-cmapctl -g totem.version >/dev/null'

# --- `set -e` makes each run fail that does not find the files as they were at first
while IFS= read -r change; do
  search 0 'no finding' sweep --faults=service.process.kill -- sh -ec "$read_key; $change"
  is_as_before
done <<'END'
mv small small.bak; echo new >small
echo new >small.tmp; mv small.tmp small
rm small link fifo
echo new >large
mv large small; rm small
truncate -s 3 large; echo new | dd of=small conv=notrunc status=none
echo new >link; echo new >dangling
echo new >first
ln small third; echo new >third
mv tree other; echo new >other/below/file; mkdir tree; mv other tree/other
rm -r tree; echo new >tree
mkdir -p new/below; cp -a tree new/below; chmod 0 small new/below
mkdir stage; echo new >stage/file; rm -r stage; ln -s tree/below stage
chmod -R u+w tree; rm -r tree
chmod u+w fixed; sed -i s/old/new/ fixed/file; chmod u-w fixed
cp -a fixed copy
exec 2>>small; echo new >/dev/stderr
echo new >first; mv first first.old
python3 -Ic 'import os, socket; os.chmod(os.open("large", 0), 0); socket.socket(1).bind("socket")'
for i in 1 2 3; do mv small small.bak; echo $i >small; done
END

# --- several jobs, of a program that changes files only after a fault
expect 0 'no finding' "$cmapsim" sweep --output="$work/findings" --jobs=4 --faults='service.connection.*' \
  -- sh -c "$read_key 2>&1 && exit; mv small small.bak && sleep 1 && echo new >small; echo failed >&2; exit 1"
is_as_before

# --- the command is killed while the program has removed a file
"$cmapsim" sweep --cpu-limit=600s -- sh -c "$read_key; rm -r tree; while :; do :; done" >/dev/null 2>&1 &
while [[ -e tree ]] && kill -0 $!; do sleep 0.05; done
kill -KILL $! || fail 'a sweep that is killed' 'it ended before it had removed anything'
wait
for _ in {1..600}; do
  [[ $(state 2>&1) != "$(<"$work/before")" ]] || break
  sleep 0.1
done
is_as_before

# --- somebody else makes it impossible to undo a rename
# hinder COMMAND: the program moves `kept/file` over `moved`, and waits until COMMAND has run.
hinder() {
  mkdir -p "$work/hindered/kept" && cd "$work/hindered" || exit 2
  echo kept >kept/file && echo moved >moved && echo other >other
  (while [[ -e kept/file ]]; do sleep 0.05; done && $1 && touch go) &
  TMPDIR=$work search 2 'cannot restore' sweep --cpu-limit=600s -- \
    sh -c "$read_key; echo new >other; mv kept/file moved; until [ -e go ]; do :; done"
  kill $! 2>/dev/null
  [[ $(cat moved other "$work"/cmapsim-saved-*) == $'kept\nother\nmoved' ]] ||
    fail "$1 during a sweep" 'a file is lost' "$out" "$err"
  cd "$work/own" && rm -rf "$work/hindered" "$work"/cmapsim-saved-*
}
hinder 'rmdir kept'
hinder 'touch kept/file'

# --- a file that cannot be saved is not changed
search 2 'has hard links' sweep -- sh -c "$read_key; echo new >second; rm second"
is_as_before
search 2 'no descriptor' sweep -- sh -c "$read_key; python3 -Ic \"\$0\"" \
  'import os, resource; resource.setrlimit(resource.RLIMIT_NOFILE, (3, 3)); os.unlink("large")'
is_as_before
truncate -s 2G "$work/huge"
search 2 "about to change $(realpath "$work")/huge" sweep -- sh -c "$read_key; rm '$work/huge'"
[[ -e $work/huge ]] || fail "$last" 'the file is gone'

finish
