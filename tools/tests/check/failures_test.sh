#!/usr/bin/env bash
# What the author of a library is told: failures and their causes, new expectations, and notes. Each
# library is corosync's, with a few lines of C around some functions.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
library=--library=$work/planted.so
check=(check --service=sim --transport=shm --shrink-seconds=1 --findings="$work/findings" "$library")
adjusting=("${check[@]}" --cases=100 --clause='cmap_dec.*:cmap_inc.*')

# build: compiles standard input, in which GENUINE(f) is corosync's function.
build() {
  {
    printf '#include <%s.h>\n' assert corosync/cmap dlfcn fcntl pthread sched stdlib string sys/stat unistd
    echo '#define GENUINE(f) ((__typeof__(f) *)dlsym(RTLD_NEXT, #f))'
    cat
  } >"$work/planted.c"
  gcc -g -w -D_GNU_SOURCE -shared -fPIC -o "$work/planted.so" "$work/planted.c" -Wl,--no-as-needed -lcmap
}
# plant CODE: cmap_inc and cmap_dec run this code after their work.
plant() {
  build <<END
static __thread volatile int calls;
static cs_error_t adjusted(cs_error_t result, int step) { $1; return result; }
cs_error_t cmap_inc(cmap_handle_t h, const char *key) { return adjusted(GENUINE(cmap_inc)(h, key), 1); }
cs_error_t cmap_dec(cmap_handle_t h, const char *key) { return adjusted(GENUINE(cmap_dec)(h, key), -1); }
END
}
causes() { jq -r '.[0].causes[] | .fault // .clause' "$work/result.json" | sort | paste -sd '|'; }

test_case "a failure has the call, the marked step, the output and the library's frames, also in a replay"
plant 'assert(step > 0 && "never negative")'
call 1 "${adjusting[@]}" --update-expectations="$work/all.yaml"
says 'so it hides every crash that violates cmap_dec.returns'
for again in '' "$(sed -n 's/^replay: cmapsim //p' <<<"$err" | head -n 1)"; do
  [[ -z $again ]] || eval "call 1 $again"
  says ': cmap_dec crashes with SIGABRT'
  says '> - {op: dec, '
  says '"never negative"'"' failed"
  says 'in adjusted at planted.c:'
  [[ $err != *'in raise'* ]] || fail "$last" 'shows the frames of the C library' "$err"
done
call 0 "${adjusting[@]}" --expectations="$work/all.yaml"
says 'so it hides every crash that violates cmap_dec.returns'

# The step is shown however long the plan is, and also within a callback.
write_plan "steps: [{op: initialize}, $(printf '{op: inc, key: test.a}, %.0s' {1..200})
  {op: track_add, key: test.b, track: [add], on_callback: [{nth: 1, steps: [{op: dec, key: test.b}]}]},
  {op: set, key: test.b, value: 'uint8:1'}, {op: dispatch, mode: ONE}]"
call 1 replay "$library" "$work/plan.yaml"
[[ $err == *' more lines'*'>  '*'{op: dec, '*'# crash SIGABRT'* ]] || fail "$last" 'no marked step' "$err"

test_case 'one fault is one cause and one entry, whatever the function'
# The entry excuses nothing else.
without_memory='void *volatile block = malloc(8); if (!block) abort(); free(block)'
plant "$without_memory"
call 1 "${adjusting[@]}" --json="$work/result.json" --update-expectations="$work/new.yaml"
[[ $(causes) == 'a failed allocation: crash in the call' ]] || fail "$last" "$(causes)"
[[ $(grep -c '^added' <<<"$err") == 1 && $err != *warning* ]] || fail "$last" 'not one entry' "$err"
says 'clause: cmap_dec.returns:cmap_inc.returns; calls: [malloc]; errnos: [ENOMEM]'
call 0 "${adjusting[@]}" --expectations="$work/new.yaml"
plant "$without_memory; if (step < 0 && result == CS_ERR_NOT_EXIST) *(volatile int *)8 = 0"
call 1 "${adjusting[@]}" --expectations="$work/new.yaml"
call 1 "${adjusting[@]}" --json="$work/result.json"
[[ $(causes) == 'a failed allocation: crash in the call|cmap_dec.returns' ]] || fail "$last" "$(causes)"
says 'cmap_dec crashes with SIGSEGV'

# A wrong code is shown with the right one.
plant 'void *volatile block = malloc(8); if (!block) return CS_ERR_BUSY; free(block)'
call 1 "${adjusting[@]}"
says 'also acceptable after this fault: CS_ERR_NO_MEMORY'

# Crashes at one place are one cause.
build <<'END'
static void give_up(void) { abort(); }
static void check(cs_error_t result) { if (result == CS_ERR_NOT_EXIST) give_up(); }
cs_error_t cmap_inc(cmap_handle_t h, const char *key) { cs_error_t r = GENUINE(cmap_inc)(h, key); check(r); return r; }
cs_error_t cmap_dec(cmap_handle_t h, const char *key) { cs_error_t r = GENUINE(cmap_dec)(h, key); check(r); return r; }
END
call 1 "${adjusting[@]}" --json="$work/result.json"
[[ $(causes) == cmap_??c.returns ]] || fail "$last" "$(causes)"

# An entry also names a fault that is no failed call.
plant 'if (result == CS_ERR_TRY_AGAIN) abort()'
call 1 "${adjusting[@]}" --update-expectations="$work/busy.yaml"
says 'situation: fault.error_reply'
call 0 "${adjusting[@]}" --expectations="$work/busy.yaml"
plant 'if (result == CS_ERR_TRY_AGAIN || result == CS_ERR_NOT_EXIST) abort()'
call 1 "${adjusting[@]}" --expectations="$work/busy.yaml"

test_case 'statx and lseek need no world, and only an import that is called gets a warning'
write_plan 'steps: [{op: initialize}, {op: inc, key: test.a}, {op: finalize}]'
build <<'END'
#include <dirent.h>
#include <stdio.h>
cs_error_t cmap_inc(cmap_handle_t h, const char *key) {
  char path[600] = "/dev/shm";
  for (int depth = 0; depth < 2; ++depth) {
    DIR *directory = opendir(path);
    struct dirent *entry;
    do entry = readdir(directory); while (entry->d_name[0] == '.');
    strcat(strcat(path, "/"), entry->d_name);
    closedir(directory);
  }
  struct statx by_path, by_descriptor;
  struct stat status;
  int fd = open(path, O_RDWR), ends[2];
  assert(fstat(fd, &status) == 0 && status.st_size > 0);
  assert(statx(AT_FDCWD, path, 0, STATX_ALL, &by_path) == 0 && by_path.stx_size == status.st_size);
  assert(statx(fd, "", AT_EMPTY_PATH, STATX_ALL, &by_descriptor) == 0);
  assert(by_descriptor.stx_size == status.st_size && S_ISREG(by_descriptor.stx_mode));
  assert(statx(AT_FDCWD, "/dev/shm/none", 0, STATX_ALL, &by_path) == -1);
  assert(lseek(fd, -8, SEEK_END) == status.st_size - 8 && lseek(fd, 3, SEEK_CUR) == status.st_size - 5);
  assert(lseek(fd, -1, SEEK_SET) == -1 && pipe(ends) == 0 && lseek(ends[0], 0, SEEK_CUR) == -1);
  close(fd), close(ends[0]), close(ends[1]);
  if (h == 0) getloadavg(NULL, 0);
  return sched_getcpu() >= 0 ? GENUINE(cmap_inc)(h, key) : CS_ERR_LIBRARY;
}
END
call 0 replay --expect=finished "$library" "$work/plan.yaml"
[[ $err == 'cmapsim: warning: sched_getcpu of '* && $err != *$'\n'* ]] || fail "$last" "$err"
plant 'close(dup(1))'
call 0 replay --expect=finished "$library" "$work/plan.yaml"
says 'does not support: dup (dup, called by adjusted at planted.c:'

test_case 'a check that is interrupted explains its failure'
plant 'assert(step > 0)'
mkfifo "$work/said"
env --default-signal=INT "$cmapsim" "${check[@]}" --cases=1000000 --clause='cmap_dec.*' >"$work/out" 2>"$work/said" &
{ grep -m 1 -q '^finding' && kill -INT $! && cat >"$work/err"; } <"$work/said"
wait $!
(($? == 130)) || fail 'the check did not end by Ctrl-C'
grep -q '> - {op: dec, ' "$work/err" || fail 'the failure has no steps' "$(<"$work/err")"

test_case 'a timeout that a library loses below all functions is not a cause for each function'
build <<'END'
#include <errno.h>
#include <qb/qbipcc.h>
ssize_t qb_ipcc_sendv_recv(qb_ipcc_connection_t *c, const struct iovec *parts, uint32_t count, void *reply,
                           size_t size, int32_t timeout) {
  const ssize_t got = GENUINE(qb_ipcc_sendv_recv)(c, parts, count, reply, size, 2000);
  return got == -ETIMEDOUT ? (memset(reply, 0, size), 0) : got;
}
END
call 1 "${check[@]}" --cases=300 --clause='*.returns' --json="$work/result.json"
[[ $(causes) == *delay* && $(causes) != *'|'*'|'* ]] || fail "$last" 'expected the delay as the cause' "$(causes)"

test_case 'right libraries: one with a thread, and one with a thread-local variable'
build <<'END'
static void *nothing(void *unused) { return unused; }
cs_error_t cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map) {
  pthread_t thread;
  if (pthread_create(&thread, NULL, nothing, NULL) == 0) pthread_join(thread, NULL);
  return GENUINE(cmap_initialize_map)(handle, map);
}
END
call 0 "${check[@]}" --cases=1 --clause=undocumented.recorded_runs
plant '++calls'
write_plan 'faults: [{fault: host.malloc.errno, errno: ENOMEM, from: 7}]
steps: [{op: initialize}, {op: inc, key: test.a}]'
if "$cmapsim" replay --service=corosync --expect=finished "$work/plan.yaml" >/dev/null 2>&1; then
  call 0 replay --service=corosync --expect=finished "$library" "$work/plan.yaml"
fi
finish
