#!/usr/bin/env bash
# A search changes none of the user's files, whatever the program does, and the program sees its own
# changes as on Linux.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

tests=$PWD/tools/tests/sweep
operations=$tests/file_operations.py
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

test_case 'set -e makes each run fail that does not find the files as they were at first'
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
echo more >>small; [ "$(tail -n 1 small)" = more ]; [ "$(wc -l <small)" = 6 ]
echo new >second; rm second; touch -d 2001-01-01 small tree
cd tree/below; echo new >../../small; echo new >/proc/self/cwd/file; cd /; echo new >".$OLDPWD/file"
echo through >fifo & grep -q through fifo
END

test_case 'several jobs, of a program that changes files only after a fault'
expect 0 'no finding' "$cmapsim" sweep --output="$work/findings" --jobs=4 --faults='service.connection.*' \
  -- sh -c "$read_key 2>&1 && exit; mv small small.bak && sleep 1 && echo new >small; echo failed >&2; exit 1"
is_as_before

test_case 'the command is killed while the program has removed a file'
mkdir "$work/marks"
"$cmapsim" sweep --cpu-limit=600s --writable="$work/marks" -- \
  sh -c "$read_key; rm -r tree; touch '$work/marks/removed'; while :; do :; done" >/dev/null 2>&1 &
while [[ ! -e $work/marks/removed ]] && kill -0 $!; do sleep 0.05; done
kill -KILL $! || fail 'a sweep that is killed' 'it ended before it had removed anything'
wait 2>/dev/null
is_as_before
search 2 'missing: No such file or directory' sweep --writable="$work/missing" -- sh -c "$read_key"

test_case 'a file of any size'
truncate -s 20G "$work/huge"
search 0 'no finding' sweep --faults=service.process.kill -- \
  sh -ec "$read_key; echo end >>'$work/huge'; mv '$work/huge' huge; [ \$(tail -c 4 huge) = end ]"
[[ $(stat -c %s "$work/huge") == 21474836480 ]] || fail "$last" 'the file has changed'

test_case "a check sees the files of its run, and changes the machine's no more than the run does"
search 0 'no finding' sweep --faults=service.process.kill --check='rm small && echo new >>large' -- \
  sh -ec "$read_key"
search 0 'no finding' sweep --faults='service.reply.delay' --writable="$work/marks" \
  --check="[ ! -e small ] && sed -i s/e/o/ tree/made && grep -qx now tree/made && echo checked >>'$work/marks/checks'" -- \
  sh -ec "$read_key; rm small; echo new >tree/made"
[[ -s $work/marks/checks ]] || fail "$last" 'the check has left no mark'
search 1 'the --check command failed with status 1' sweep --faults='service.connection.*' --check='grep -q 2 answer' -- \
  sh -c 'corosync-cmapctl -g totem.version >answer'
is_as_before

test_case 'a file and its copy are one file: each script prints what it prints alone'
watch=$tests/watch_directory.py
while IFS= read -r script; do
  rm -rf "$work/marks/printed" "$work/alone" && cp -a . "$work/alone"
  (cd "$work/alone" && sh -c "$script" >"$work/on_linux" 2>&1; chmod -R u+w .)
  search 0 'no finding' sweep --faults=service.process.kill --writable="$work/marks" -- \
    sh -c "[ -e '$work/marks/printed' ] || { $script; } >'$work/marks/printed' 2>&1; $read_key"
  same_files 'a layer differs from Linux' "$work/on_linux" "$work/marks/printed"
  is_as_before
done <<END
exec 9<small; flock 9; echo new >small; flock -n small echo both; flock -u 9; flock -n small echo free
exec 9<small 8<small; flock -s 9; flock -n 8 || flock -sn 8 && echo shared; exec 9<&-; flock -n 8 && echo free
exec 9<small 8>>small; flock 8; flock -n 9 || echo taken
flock tree sh -c 'touch tree/new; flock -n tree echo both'; flock -n tree echo free
exec 3<small; read -r line <&3; echo more >>small; cat <&3; stat -L -c %s - <&3
stat -c %d:%i small >before; touch small; ln small other; stat -c %d:%i other | cmp - before
exec 3<small; echo new >new; mv new small; python3 -Ic 'import os; os.chmod(3, 0o400)'; cat small; test -w small && echo writable
mkdir -p new/below; touch new/below/file; find . -xdev -name file | sort
mkdir -p copy/__pycache__; rm -r copy; ls copy
python3 -I $watch tree/below 'echo more >>file' 'mv file other' 'rm other'; ls tree/below; rmdir tree/below
END

test_case 'runs side by side, and a program of the machine, do not exclude each other'
exec 9<small && flock 9
search 0 'no finding' sweep --faults=service.process.kill -- sh -ec "exec 8<small; flock -n 8; $read_key" 9<&-
exec 9<&-

test_case 'generated changes have the results that they have on Linux'
for tree in linux layer; do python3 "$operations" "$work/$tree" 12 make; done
python3 "$operations" "$work/linux" 12 >"$work/on_linux"
find "$work/layer" -printf '%p %y %m %s %T@\n' | sort >"$work/before"
search 0 'no finding' sweep --faults=service.process.kill --cpu-limit=600s --writable="$work/marks" -- \
  sh -ec "$read_key; [ -e '$work/marks/in_layer' ] || python3 '$operations' '$work/layer' 12 >'$work/marks/in_layer'"
same_files 'a layer differs from Linux' "$work/on_linux" "$work/marks/in_layer"
find "$work/layer" -printf '%p %y %m %s %T@\n' | sort >"$work/after"
same_files 'the tree has changed' "$work/before" "$work/after"

finish
