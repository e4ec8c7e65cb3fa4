#!/usr/bin/env bash
# Tests cmapsim/fuzz.h with gcc, and with seeded random inputs in place of a fuzzer.
set -uo pipefail
# shellcheck source=testing/tests/fuzz_testing.sh
source testing/tests/fuzz_testing.sh
ulimit -c 0
compile_clients clients gcc fixtures/fuzz/random_inputs.c
# The allocator of AddressSanitizer reads the clock when it needs more memory.
compile_clients sanitized gcc -fsanitize=address fixtures/fuzz/random_inputs.c
readonly aborts=134

test_case "right clients have no finding, and an input's trace does not depend on the inputs before it"
for client in once select epoll thread glib glib-thread libqb; do
  ends 0 env CLIENT=$client "$work/clients" 0 1000
  (($(cut -d' ' -f2 <<<"$out" | sort -u | wc -l) > 800)) || fail "$last" 'expected different traces'
  later=$(tail -n 10 <<<"$out")
  for number in {991..1000}; do
    ends 0 env CLIENT=$client "$work/$( ((number < 1000)) && echo clients || echo sanitized)" "$number" "$number"
    [[ $later == *"$out"* ]] || fail "$last" 'its trace is another after other inputs'
  done
done

test_case 'each defect of a client is found, with its plan'
while read -r client defect finding; do
  ends $aborts env CLIENT="$client" DEFECT="$defect" "$work/clients" 0 5000
  says "$finding"
  says 'The end of the trace:'
  take_plan
  run 0 --plan="$work/plan.yaml" -- true
done <<'END'
once forgets-finalize cmapsim: leak: `run` returned without closing connection h1
once ignores-dispatch cmapsim: spin:
select error-means-absent expected: strcmp(g_copy[i], stored) == 0
select waits-after-signal expected:
unwoken none `settled` was called, but `run` did not return
epoll leaks-timer without closing descriptor 66 (timerfd_create)
thread keeps-lock cmapsim: deadlock: the client is blocked forever (task 0: pthread_join; task 1: pthread_mutex_lock
glib ignores-dispatch cmapsim: spin:
glib retries-at-once cmapsim: spin:
glib tries-once expected: g_connected
libqb ignores-dispatch cmapsim: spin:
libqb ignores-poll-add expected:
unsettled none provide a `settled` function that stops the client
exits none cmapsim: exit: the client exited with status 0
opens_file none (a file)
opens_stream none (a file)
glib default-context GMainContext
leaves_thread none a client thread was still running
leaks_before_locks none without closing connection h1
END
test_case 'a deadlock shows each thread'
expect $aborts deadlock env CLIENT=thread DEFECT=keeps-lock "$work/clients" 0 5000
in_order 'thread 0 is waiting in pthread_join for thread 1 to exit' 'at plain_loops.c' \
  'thread 1 is waiting in pthread_mutex_lock for a mutex that' 'at plain_loops.c'
[[ $out != *cmapsim_fuzz* ]] || fail "$last" "expected no frames of the fuzzer" "$out"
ends 139 env CLIENT=crashes "$work/clients" 0 0
says 'cmapsim: crash: SIGSEGV'
test_case 'unusual but right clients have no finding'
ends 0 env CLIENT=gets_two "$work/clients" 0 0
ends 0 env CLIENT=takes_locks "$work/clients" 0 0
ends 0 env CLIENT=closes_stream "$work/clients" 0 1
says "cmapsim: note: \`run\` returned without connecting"

test_case 'what is wrong with the target, and what is not simulated, is no finding'
ends 2 env CLIENT=once DEFECT=wrong-key "$work/clients" 0 0
says "cmapsim_fuzz_target: keys[1], 'app.b=7', has a value that"
ends 2 env CLIENT=forks "$work/clients" 0 0
says 'the client uses a feature that cmapsim/fuzz.h does not simulate: fork;'
ends 2 env CLIENT=executes "$work/clients" 0 0
says 'the client uses a feature that cmapsim/fuzz.h does not simulate: execv;'
ends 2 env CLIENT=joins_cpg "$work/clients" 0 0
says 'the client uses a feature that cmapsim/fuzz.h does not simulate: a service other than CMAP'
ends 2 env CLIENT=pairs_sockets "$work/clients" 0 0
says 'the client uses a feature that cmapsim/fuzz.h does not simulate: socketpair;'
says 'cmapsim fuzz -- PROGRAM'

test_case 'stored inputs are a test, and the plan of a crash repeats it in a world'
compile values gcc fixtures/fuzz/values.c testing/libcmapsim_fuzz_main.a
gcc -DPROGRAM -o "$work/program" fixtures/fuzz/values.c -lcmap || exit 1
ends 0 "$work/values" fixtures/stored/fuzz
says 'cmapsim: no finding in '
for defect in number command; do
  ends $aborts env DEFECT=$defect "$work/values" "fixtures/stored/fuzz/$defect"
  take_plan
  run 1 --plan="$work/plan.yaml" --env=DEFECT=$defect -- "$work/program"
  says 'crash SIGABRT'
done
test_case 'the summary says what the inputs have reached'
compile_clients corpus gcc testing/libcmapsim_fuzz_main.a
mkdir "$work/inputs"
printf '\x18\x00\x00\x00\x00' >"$work/inputs/fault"
ends 0 env CLIENT=select "$work/corpus" "$work/inputs"
says $'cmapsim: of 2 inputs, 2 connected, 2 reached `settled`, and 1 had a fault injected\ncmapsim: note: no input reached the callback'
says $'in changed\ncmapsim: no finding'
ends 0 env CLIENT=reads_other_key "$work/corpus" "$work/inputs"
says $'they are not in `keys`: app.unlisted\n'
says $'never used these entries of `keys`: app.b, app.c\n'
ends 0 env CLIENT=only_tracks "$work/corpus" "$work/inputs"
says $'they are not in `keys`: other.unlisted\ncmapsim: note: no input reached the callback'
says $'in ignores\ncmapsim: no finding'
ends 2 env CLIENT=does_nothing "$work/corpus" "$work/inputs"
says 'no input connected'
ends 2 env CLIENT=does_nothing "$work/corpus" "$work/inputs/fault"
ends 2 env CLIENT=returns_early "$work/corpus" "$work/inputs"
says "\`settled\` was never called"
ends 0 env CLIENT=returns_early "$work/corpus" "$work/inputs/fault"
test_case 'hidden files are inputs, and hidden directories are skipped, as in libFuzzer'
mkdir -p "$work/hidden/.state"
cp fixtures/stored/fuzz/number "$work/hidden/.number"
cp fixtures/stored/fuzz/command "$work/hidden/.state/command"
ends $aborts env DEFECT=number "$work/values" "$work/hidden"
ends 0 env DEFECT=command "$work/values" "$work/hidden"
test_case 'missing inputs are refused'
mkdir "$work/empty" && touch "$work/empty/.gitkeep"
ends 2 "$work/values" "$work/empty"
ends 2 "$work/values" fixtures/stored/fuzz "$work/missing"
says 'missing: No such file or directory'

finish
