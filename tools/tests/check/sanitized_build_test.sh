#!/usr/bin/env bash
# Tests checks of builds with ASan and UBSan. Each of them passes its work to the installed one.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
corosync=$TEST_SRCDIR/system/sbin/corosync

cat >"$work/library.c" <<'END'
#define _GNU_SOURCE
#include <corosync/cmap.h>
#include <dlfcn.h>
static __typeof__(cmap_context_set) *genuine;
__attribute__((constructor)) static void find(void) { genuine = dlsym(RTLD_NEXT, "cmap_context_set"); }
cs_error_t cmap_context_set(cmap_handle_t handle, const void *context) {
  int numbers[2] = {0, 0};
  char *volatile place = (char *)numbers + CHOICE;
  *(int *)place = 1;
  return genuine(handle, context);
}
END
# library STATUS COMPILER CHOICE OPTION...
library() {
  "$2" -g -shared -fPIC -fsanitize=address,undefined -DCHOICE="$3" -o "$work/libcmap.so.0" "$work/library.c" \
    -Wl,--no-as-needed -lcmap || fail "$2 cannot build the library"
  call "$1" check --library="$work/libcmap.so.0" --transport=shm --clause=cmap_context_set.returns --cases=4 \
    --shrink-seconds=0 --jobs=1 --findings="$work/found" "${@:4}"
}
test_case 'a library with sanitizers'
for compiler in gcc clang; do
  if ! command -v $compiler >/dev/null; then
    echo "SKIPPED a library of $compiler: it is not installed"
    continue
  fi
  library 0 $compiler 1
  says "misaligned accesses"
  library 1 $compiler 8 --service=sim
  says 'AddressSanitizer: stack-buffer-overflow'
done

cat >"$work/library.c" <<'END'
#define _GNU_SOURCE
#include <corosync/cmap.h>
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
static __typeof__(cmap_context_set) *genuine;
__attribute__((constructor)) static void find(void) { genuine = dlsym(RTLD_NEXT, "cmap_context_set"); }
cs_error_t cmap_context_set(cmap_handle_t handle, const void *context) {
  static char source[] = "0123456789";
  volatile size_t size = sizeof source;
  char *volatile block = malloc(8), local[8], *volatile on_stack = local;
  if (block == NULL) return CS_ERR_NO_MEMORY;
  {
    char large[1 << 20], *volatile escapes = large; /* ASan maps its shadow anew */
  }
  CHOICE;
  free(block);
  return genuine(handle, context);
}
END
test_case 'ASan sees the heap and the string functions, and needs no world for a large frame'
library 0 gcc '' --service=sim
[[ $err != *'in worlds'* ]] || fail "$last" 'expected no world' "$err"
in_world='close(dup(2))'
while read -r kind mistake; do
  library 1 gcc "$mistake" --service=sim
  says "AddressSanitizer: $kind"
  says 'library.c:17'
done <<END
heap-buffer-overflow block[8] = 0
heap-buffer-overflow $in_world; strcpy(block, source)
heap-use-after-free $in_world; free(block); block[0] = 0
stack-buffer-overflow memcpy(on_stack, source, size)
heap-buffer-overflow memset(block, 1, 8); free(strdup(block))
END

needs_corosync

test_case 'ASan sees the heap of a library beside a real corosync'
library 1 gcc 'block[8] = 0' --service=corosync
says 'AddressSanitizer: heap-buffer-overflow'

test_case 'a daemon with sanitizers'
# The daemon loads this libcorosync_common, and so do the probes of a cluster.
cat >"$work/common.c" <<'END'
#define _GNU_SOURCE
#include <dlfcn.h>
#include <qb/qbmap.h>
#include <string.h>
void qb_map_put(qb_map_t *map, const char *key, const void *value) {
  char copy[2], *volatile place = copy;
  if (IS_WRONG && strncmp(key, "test.", 5) == 0) place[2] = 0;
  ((__typeof__(qb_map_put) *)dlsym(RTLD_NEXT, "qb_map_put"))(map, key, value);
}
END
mkdir -p "$work/tree"/{sbin,lib}
cp "$corosync" "$work/tree/sbin/"
LC_ALL=C sed 's/libcorosync_common\.so/libcorosync_former.so/' "$(gcc -print-file-name=libcorosync_common.so.4)" \
  >"$work/tree/lib/libcorosync_former.so.4"
tree() { # IS_WRONG
  gcc -g -shared -fPIC -fsanitize=address -DIS_WRONG="$1" -o "$work/tree/lib/libcorosync_common.so.4" "$work/common.c" \
    -Wl,--no-as-needed "$work/tree/lib/libcorosync_former.so.4" -lqb || fail 'gcc cannot build the tree'
}
tree 0
call 0 check --cluster --corosync="$work/tree" --cases=1 --findings="$work/found"
tree 1
call 1 check --corosync="$work/tree" --service=corosync --transport=shm --clause=cmap_set.returns \
  --cases=4 --shrink-seconds=0 --jobs=1 --findings="$work/found"
says 'AddressSanitizer: stack-buffer-overflow'
says 'in qb_map_put'
finish
