#!/usr/bin/env bash
# Tests what counts in `check --cluster`, the reference, and leaks of a daemon.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

wrong=$(with exit)
crash=$(with crash)
check=(check --cluster --findings="$work/found")

test_case 'shipped plans'

call 0 "${check[@]}" --cases=5 --shard=5/5 --clause=quorum.split
in_order $'\nknown: quorum.split/last-man, in 1 run: When the network splits again ' $'\n\nagain: ' 'there is no reference build'
call 0 "${check[@]}" --cases=5 --shard=5/5 --clause=quorum.split -v
prints '  replay: '

first=("${check[@]}" --cases=1 --clause=daemon.exit)
call 0 "${first[@]}" --json="$work/old.json"
call 1 "${first[@]}" --baseline="$work/old.json" --json="$work/new.json" "$wrong"
prints 'description of the shipped plan ended-process-joins.yaml: group.ghost/ended: a process exits'
says 'before: in 0 of 1 run; its plan reproduces it in 0 of 8 runs'
[[ $err != *'reproduces it in 8 of 8'* ]] || fail "$last" 'expected no repeats of a shipped plan' "$err"
grep -q 'heal: ' "$work"/found/*/daemon.exit*.yaml || fail "$last" 'expected the whole plan'
call 0 compare "$work/new.json" "$work/old.json"
prints '0 newly failing, 1 fixed'

call 1 "${first[@]}" "$wrong" --reference="$work/exit"
cp "$work/exit" "$work/earlier" && echo >>"$work/earlier"
call 0 "${first[@]}" "$wrong" --reference="$work/earlier"
prints 'The reference build fails in the same way on ended-process-joins.yaml'
call 1 "${first[@]}" "$wrong" --reference="$(command -v corosync)"

test_case 'older releases'

# release VERSION [EDIT]: a daemon that says so, and that first edits its corosync.conf. By default
# it waits too long to give up a silent node.
release() {
  cat >"$work/release" <<END
#!/bin/sh
[ "\$1" != -v ] || exec echo "Corosync Cluster Engine, version '$1'"
sed -i '${2-s/token: 1000/&0/}' /etc/corosync/corosync.conf
exec $(command -v corosync) "\$@"
END
  chmod +x "$work/release"
}
shipped=("${check[@]}" --corosync="$work/release" --cases=139 --clause=command.expected)
release 3.1.6
call 0 "${shipped[@]}" --shard=65/139
prints 'known: command.expected/votequorum_getinfo'
call 2 "${shipped[@]}" --shard=105/139
prints 'skipped: knet-packets.yaml (needs corosync 3.1.7)'
pair 2 'needs: corosync 3.1.7' --corosync="$work/release"
says 'the plan needs corosync 3.1.7'
release 3.1.7
call 1 "${shipped[@]}" --shard=65/139
# A script may start any knet, but none is known to accept an unlisted address.
release 3.1.7 's/token: 1000/&\nblock_unlisted_ips: no/'
call 1 "${shipped[@]}" --shard=121/139
prints 'does not print "dropped"'
# Without udpu, the plan that was written for udpu meets the defect of knet 1.35 too.
blocks=$(with blocks)
echo '# features: without_udpu' >>"$work/blocks"
call 0 "${check[@]}" "$blocks" --cases=139 --shard=122/139
prints 'known: command.expected/step, in 1 run: knet 1.35'

test_case 'runs that are not judged, and a hash without a cipher'

release 3.1.7 's/version: 2/version: 9/'
call 2 "${check[@]}" --corosync="$work/release" --cases=1
says '/not-judged-1.yaml'
grep -q 'version' "$work"/found/*/not-judged-1.log || fail "$last" "expected the daemon's log"
call 2 cluster --corosync="$work/release" "$work"/found/*/not-judged-1.yaml
printf '#!/bin/sh\nMALLOC_PERTURB_=65 exec corosync "$@"\n' >"$work/dirty" && chmod +x "$work/dirty"
# The first of these clusters never forms, and the second one does for a moment.
for run in 163 223; do
  call 0 "${check[@]}" --corosync="$work/dirty" --seed=9044 --cases=500 --shard="$run/500"
  prints 'known: members.return/hash-only'
done

test_case "the build's own tools"

mkdir -p "$work/build/exec" "$work/build/tools"
ln -s "$(command -v corosync)" "$work/build/exec/corosync"
printf '#!/bin/sh\necho "own tool: $*"\n' >"$work/build/tools/corosync-cfgtool"
chmod +x "$work/build/tools/corosync-cfgtool"
pair 0 "steps: [{run: corosync-cfgtool -s, prints: 'own tool: -s'}, {run: corosync-quorumtool, prints: Quorate}]" \
  --corosync="$work/build"
call 0 "${first[@]}" --corosync="$work/build"
prints 'tools and libraries from the build: corosync-cfgtool; from this machine: corosync-cmapctl'

test_case 'generated configurations'

call 0 fuzz --cluster --runs=8 --shard=2/2 --clause='links.crypto' --findings="$work/found"
prints 'links.crypto: violated in 0 of '

test_case 'one generated plan'

generated=("${check[@]}" --cases=400 --shard=400/400 --clause=daemon.exit --shrink-runs=0 "$wrong")
call 1 "${generated[@]}"
prints '  new: reproduced in 24 of 24 variations of the plan, and in 0 of 24 on the reference build'
call 0 "${generated[@]}" --reference="$work/exit"
in_order 'not new: reproduced in 24 of 24' 'replay: ' '1 finding also occurred on the reference build'
if is_long_part; then
  call 1 "${generated[@]}" --reference="${crash#*=}"
  prints 'the reference build could not run one of the plans'
fi
# Only a variation moves the clock, so the plan itself shows no crash.
cat >"$work/later" <<END
#!/bin/sh
[ "\$(date -u +%M)" = 00 ] && exec "$work/exit" "\$@"
exec "$work/crash" "\$@"
END
chmod +x "$work/later"
if is_long_part; then
  call 1 "${check[@]}" --cases=400 --shard=400/400 --shrink-runs=0 --corosync="$work/later" \
    --reference="$work/exit" --clause='daemon.*'
  prints $'\ndaemon.crash'
fi
call 2 "${generated[@]}" --reference="$work/absent"
says "--reference=$work/absent: No such file"
call 125 "${generated[@]}" --reference="$work/exit" --bisect=mended
says '--reference cannot be used with --bisect=mended'

test_case 'the proof of a fix'

pair 0 'until: 3s' --runs=8 --reference="$work/exit"
in_order 'daemon.exit/status-3: in 0 of 8 runs, and in 8 of 8 on the reference build (less often' 'the builds differ'
pair 1 'until: 3s' --runs=2 --reference="$(command -v corosync)" "$wrong"
in_order 'in 2 of 2 runs, and in 0 of 2' 'these runs show no significant difference'
pair 2 'until: 3s' --runs=2 --reference=/bin/false
prints 'not complete: on the reference build, '

test_case 'leaks'

pair 1 'steps: [{wait: 1s, measure: a, rounds: 8}]' "$(with leak)"
in_order '! daemon.growth/descriptors' '! daemon.growth/mappings' '! daemon.growth/memory'
pair 0 'steps: [{wait: 1s, measure: a, rounds: 8}]' "$(with nothing)" --clause=daemon.growth
says 'daemon.growth: held'

finish
