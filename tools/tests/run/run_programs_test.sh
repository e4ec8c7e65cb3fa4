#!/usr/bin/env bash
# Tests that programs do the same with and without cmapsim: each one runs in both ways, and
# must print the same. If this machine lacks a compiler or library, the test names the program and
# leaves it out.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

programs=fixtures/programs
others=$programs/others
skipped=()

# same NAME PROGRAM ARGUMENT...
same() {
  local name=$1
  shift
  local native_status
  "$@" >"$work/native" 2>/dev/null </dev/null
  native_status=$?
  ((native_status == 0)) || fail "$name, without cmapsim" "exit status $native_status" "$(<"$work/native")"
  run 0 -- "$@"
  same_files "$name differs from a run without cmapsim" "$work/native" "$work/out"
}

# compiled NAME COMPILER ARGUMENT...: false if there is no such compiler, or a header or library is
# missing
compiled() {
  local name=$1
  shift
  if ! command -v "$1" >/dev/null; then
    skipped+=("$name (no $1)")
  elif ! "$@" -o "$work/$name" 2>"$work/compiler"; then
    skipped+=("$name ($(grep -m 1 -oE '[^ ]+\.h: No such file.*|cannot find -l.*|error.*' "$work/compiler" || echo "$1 fails"))")
  else
    return 0
  fi
  return 1
}

# --- threads, children, sockets, files, signals and times, in every way that the fixtures know
for program in thread_kinds sockets file_times signal_names times working; do
  same $program $programs/$program
  twice 0 -- $programs/$program
done
same children $programs/children

# --- other languages and their libraries
compiled jthread g++ -std=c++20 $others/jthread.cc -pthread && same 'C++20: std::jthread' "$work/jthread"
compiled rust rustc $others/threads.rs && same 'Rust: std::thread' "$work/rust"
compiled qb cc $others/qb_loop.c -lqb && same "libqb's loop" "$work/qb"
compiled qb_server cc $others/qb_server.c -lqb -pthread && same "libqb's server" "$work/qb_server"
compiled uv cc $others/uv_loop.c -luv && same libuv "$work/uv"
compiled event cc $others/event_loop.c -levent && same libevent "$work/event"
read -ra glib < <(pkg-config --cflags --libs glib-2.0 2>/dev/null)
compiled glib cc $others/glib_loop.c "${glib[@]}" && same GLib "$work/glib"
if [[ -x /usr/bin/python3 ]]; then
  for script in threads subprocesses asyncio_loop processes; do same "Python: $script" /usr/bin/python3 $others/$script.py; done
else
  skipped+=('Python (no /usr/bin/python3)')
fi

# --- a child that takes too long, and one that does not
run 0 -- timeout 5 sleep 0.1
says "cmapsim: exit 0 after 100ms of virtual time"
run 1 -- timeout 0.3 sleep 100
says 'cmapsim: exit 124 after 300ms of virtual time'
# If the child itself waits without end, virtual time passes at once.
mkfifo "$work/fifo"
run 1 --real-limit=30s -- timeout 7d sh -c "exec 3<>'$work/fifo'; read x <&3"
says 'cmapsim: exit 124 after 7d of virtual time'

# --- input can come from a pipe or a terminal
last='a pipe on standard input'
(sleep 0.2 && printf q) | "$cmapsim" run -- corosync-cmapctl -t test.a >"$work/out" 2>"$work/err" ||
  fail "$last" "exit status $?" "$(<"$work/err")"
err=$(<"$work/err")
says 'cmapsim: exit 0 after 0 of virtual time'
(sleep 0.2 && echo hello) | "$cmapsim" run -- cat >"$work/out" 2>/dev/null || fail cat "exit status $?"
[[ $(<"$work/out") == hello ]] || fail cat "$(<"$work/out")"
if command -v script >/dev/null; then
  (sleep 0.5 && echo q && sleep 0.1) |
    script -qec "$cmapsim run -- corosync-cmapctl -t test.a" /dev/null >"$work/out" 2>&1 ||
    fail 'a terminal on standard input' "exit status $?" "$(<"$work/out")"
else
  skipped+=('a terminal (no script)')
fi

# --- sanitizers
for compiler in gcc clang; do
  compiled "sanitized-$compiler" $compiler -g -fsanitize=address,undefined $others/heap_overflow.c -lcmap || continue
  run 1 -- "$work/sanitized-$compiler"
  says 'AddressSanitizer: heap-buffer-overflow'
  [[ $compiler == clang ]] || says 'heap_overflow.c:13'
  compiled "leaking-$compiler" $compiler -g -fsanitize=address -pthread $others/leaks.c || continue
  twice 0 -- "$work/leaking-$compiler"
  run 1 -- "$work/leaking-$compiler" leak
  says 'AddressSanitizer: 77 byte(s) leaked in 1 allocation(s)'
  compiled "raced-$compiler" $compiler -fsanitize=thread $others/heap_overflow.c -lcmap || continue
  run 0 -- "$work/raced-$compiler"
  says "has the thread or memory sanitizer"
done
compiled static gcc -static $others/sleeps.c && run 0 -- "$work/static"
prints_just 'an hour later'
says 'is static'

# Python leaves no cache, which the next run would read.
echo 'print("imported")' >"$work/module.py"
run 0 --env=PYTHONPATH="$work" -- /usr/bin/python3 -c 'import module'
prints_just 'imported'
[[ ! -e $work/__pycache__ ]] || fail "$last" 'leaves a cache'

for each in "${skipped[@]}"; do echo "skipped: $each"; done
finish
