#!/usr/bin/env bash
# Tests --update-expectations, and the effect of versions on expectations. The versions are
# invented, and one of the libraries is wrong on purpose.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
wrong=fixtures/wrong/dec_does_nothing.so
right=fixtures/wrong/right.so
old=$work/old.yaml
new=$work/new.yaml

# STATUS TEXT LIBRARY OPTION...
check() {
  expect "$1" "$2" "$cmapsim" check --service=sim --transport=shm --cases=100 --shrink-seconds=0 \
    --clause='cmap_dec.*' --findings="$work/findings" --library="$3" "${@:4}"
}

test_case '--update-expectations adds what fails, and nothing else'
cat >"$old" <<'FILE'
# What is known of mine.
target: mine
expectations:
  # It is not met here.
  - {clause: cmap_get.value, accept: [wrong], reason: why, evidence: a.yaml}
  # Both libraries pass their requests on to corosync's.
  - {clause: "*.returns", situation: errno.in_request, calls: [send, sem_post, sem_timedwait], accept: [wrong result, wrong callback, event lost, crash], reason: stale replies, evidence: b.yaml}
  - {clause: cmap_dec.returns, situation: handle.unchecked, accept: [CS_OK, an error], reason: unchecked, evidence: c.yaml}
  - {clause: cmap_dec.returns, situation: concurrent.handle, accept: [no order explains it], reason: no lock, evidence: d.yaml}
FILE
check 1 'added: cmap_dec.decreases: ' "$wrong" --expectations="$old" --update-expectations="$new"
# The new file differs only in the new entries, and with it the library passes.
changes=$(diff "$old" "$new")
if grep -qv -e '^>' -e '^[0-9]*a[0-9,]*$' <<<"$changes" || ! grep -q '^>   - clause: cmap_dec.decreases$' <<<"$changes"; then
  fail 'the new file differs in more than what is new' "$changes"
fi
check 0 ', 0 changes' "$wrong" --expectations="$new" --update-expectations="$work/same.yaml"
same_files 'it changes again' "$new" "$work/same.yaml"
check 2 'is also an input of this command' "$wrong" --expectations="$new" --update-expectations="$new"

test_case 'the version decides whether a departure is expected'
# Versions 2.0.0 to 2.4.0 are known to show the departure, and 2.6.0 is the first without it.
version() {
  sed -e "s/^target: mine/&\nversion: $1/" -e 's/^    accept: .*/&\n    versions: 2.0.0..2.4.0\n    mended: 2.6.0/' \
    "$new" >"$work/$1.yaml"
  echo "--expectations=$work/$1.yaml"
}
check 1 'fixed in 2.6.0' "$wrong" "$(version 2.6.0)"
check 1 'the expectation is out of date' "$right" "$(version 2.2.0)"
check 0 'known departure no longer occurs' "$right" "$(version 2.5.0)" -v
test_case 'departures that no longer show are dropped, and the rest stays'
check 1 'dropped: cmap_dec.decreases: ' "$right" "$(version 2.2.0)" --update-expectations="$work/dropped.yaml"
diff <(sed 's/^target: mine/&\nversion: 2.2.0/' "$old") "$work/dropped.yaml" || fail 'more was dropped'

test_case "libqb's crash after a failed allocation does not excuse one of libcmap"
gcc -shared -fPIC -o "$work/unchecked.so" -x c - -Wl,--no-as-needed -lcmap <<'END'
#define _GNU_SOURCE
#include <corosync/cmap.h>
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
static __typeof__(cmap_track_add) *genuine;
__attribute__((constructor)) static void find(void) { genuine = dlsym(RTLD_NEXT, "cmap_track_add"); }
cs_error_t cmap_track_add(cmap_handle_t handle, const char *key, int32_t type, cmap_notify_fn_t notify,
                          void *data, cmap_track_handle_t *track) {
  char *volatile copy = strdup("unchecked");
  *copy = 0;
  free(copy);
  return genuine(handle, key, type, notify, data, track);
}
END
expect 1 'cmap_track_add crashes with SIGSEGV' "$cmapsim" check --service=sim --transport=shm --cases=300 \
  --shrink-seconds=0 --clause=cmap_track_add.returns --findings="$work/findings" --library="$work/unchecked.so"
write_plan 'steps: [{op: initialize}, {op: track_add, key: test.a, track: [add]}, {op: finalize}]'
search 1 'finding: crash: cmap_track_add: host.malloc.errno' sweep --transport=shm --documented-only \
  --library="$work/unchecked.so" "$work/plan.yaml"
finish
