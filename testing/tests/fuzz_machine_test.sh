#!/usr/bin/env bash
# Tests that a fuzzed client changes nothing but its own process, with and without the watch of
# system calls.
set -uo pipefail
# shellcheck source=testing/tests/fuzz_testing.sh
source testing/tests/fuzz_testing.sh
compile plain gcc -rdynamic fixtures/fuzz/reaches_out.c -lqb
compile sanitized clang -fsanitize=address fixtures/fuzz/reaches_out.c -lqb
readonly unwatched=sim/world/kernel/tests/without_dispatch file=$work/file

# tries STATUS WHAT [WHERE]: runs "${client[@]}", which must leave its file as it was.
tries() {
  echo data >"$file"
  ends "$1" "${client[@]}" "$2" "$file" "${@:3}"
  [[ $(<"$file") == data ]] || fail "$last" 'it has changed the file'
}

for way in "$work/plain" "$work/sanitized" "$unwatched $work/plain"; do
  test_case "calls that would leave the process, by $way"
  read -ra client <<<"$way"
  while read -r what name; do
    tries 2 "$what"
    says "cmapsim: the client uses a feature that cmapsim/fuzz.h does not simulate: $name"
    [[ $err == *"The client's stack:"*@(main|reaches_out.c)* ]] || fail "$last" 'expected a stack' "$err"
  done <<'END'
remove remove
chown fchownat
write write on a real descriptor
close close as a real system call
mmap mmap as a real system call
ioctl ioctl as a real system call
device open of a device
sigqueue sigqueue
unlink unlink as a real system call
END
  for where in run thread settled forked; do
    tries 0 harmless "$where"
    prints_just harmless
    [[ $way == "$unwatched"* ]] && continue
    tries 2 stream "$where"
    says 'the client uses a feature that cmapsim/fuzz.h does not simulate: write as a real system call'
  done
  tries 0 no-socket
  (($(grep -c 'cannot monitor' <<<"$err") == ${#client[@]} - 1)) || fail "$last" 'expected one note without the watch' "$err"
  tries 2 connects-early
  says "tried to connect outside \`run\`"
done

test_case 'harmless calls are allowed'
client=(env ASAN_OPTIONS=hard_rss_limit_mb=2000 "$work/sanitized")
tries 0 harmless
client=("$work/plain")
for what in chdir jumps profiled; do tries 0 $what; done

test_case 'what cannot be simulated is refused'
for what in starts-early starts-late; do
  tries 2 $what
  says "started a thread before \`run\`"
done
tries 2 own-library
says 'link the program with the shared libcmap'
compile threads gcc -fsanitize=thread fixtures/fuzz/reaches_out.c -lqb
# Old versions of this sanitizer fail with much randomisation of addresses.
client=(setarch -R "$work/threads")
tries 2 harmless
says 'ThreadSanitizer is not supported'

finish
