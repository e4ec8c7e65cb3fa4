#!/usr/bin/env bash
# Tests sweeps and fuzzing of scripts and other programs with children, which run in worlds.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
scripts=fixtures/programs/scripts

test_case 'each wrong script is found'
# program_right_test sweeps the right ones.
while read -r script kind; do
  search 1 "finding: $kind" sweep --plan=$scripts/cluster.yaml --faults='service.reply.error*AGAIN' \
    -- "$scripts/$script" wrong
done <<'END'
fence_agent.sh wrong answer
set_property.sh lost change
exporter.py wrong answer
token_timeout.py wrong answer
END

test_case 'faults of the host hit children, and the printed commands repeat the finding'
search 1 'with host.socket.errno EMFILE in corosync-cmapctl' sweep --plan=$scripts/cluster.yaml \
  --faults='host.socket.errno EMFILE*' -- $scripts/fence_agent.sh wrong
finding=$(echo "$work"/findings/fence_agent.sh-*/*EMFILE*)
run 0 --strict --plan="$finding/plan.yaml" -- $scripts/fence_agent.sh wrong
prints_just 'Status: OFF'
search 1 '1 finding' sweep --again="$finding" -- $scripts/fence_agent.sh wrong
search 0 'no finding' sweep --again="$finding" -- $scripts/fence_agent.sh

search 1 'finding: lost change' fuzz --runs=20 -- $scripts/set_property.sh wrong

test_case 'an uncaught error of programming is a crash'
search 1 'has no len()", from node_count.py:19' sweep --faults='service kill' -- $scripts/node_count.py wrong
[[ $out != *'corosync-cmapctl ends in'* ]] || fail "$last" 'the place of a traceback is in the script'

test_case "what corosync's tools do wrong is listed apart, unless the tool itself is swept"
search 0 'because corosync-cmapctl exits with 0 after an error' sweep \
  --faults='service.reply.error*MEMORY' -- sh -ec 'corosync-cmapctl -b totem.v; true'
search 1 'finding: wrong answer' sweep --faults='service.reply.error*MEMORY' -- env corosync-cmapctl -b totem.v
[[ $out != *'never sends'* ]] || fail "$last" 'corosync can lack memory'
search 1 'the real corosync never sends CS_ERR_TRY_AGAIN' sweep --faults='service.reply.error*AGAIN' -- corosync-cmapctl -b totem.

test_case 'a key that was absent is once present'
search 1 'when quorum.two_node exists, with the value uint8:1' sweep --faults='unusual*' \
  -- sh -c '! corosync-cmapctl -g quorum.two_node || kill -SEGV $$'
search 0 'no finding' sweep --faults='unusual*' -- python3 -c 'import logging, subprocess
def main():
    try:
        assert not subprocess.run(["corosync-cmapctl", "-g", "app.mode"], capture_output=True).stdout
    except AssertionError:
        logging.exception("app.mode is not supported")
main()'

search 2 'even without faults: it exits with status 2 after printing "CRITICAL: no ring";' sweep -- sh -c 'echo CRITICAL: no ring; echo; exit 2'

test_case 'a finding names the command of a tool, and no place in it'
search 1 'called from the command corosync-cmapctl -g totem.version' sweep --faults='service.accept.refuse ENOMEM' \
  -- sh -c 'corosync-cmapctl -g totem.version 2>/dev/null; true'
out+=$(cat "$work"/findings/corosync-cmapctl*/*accept.refuse*/finding.txt)
[[ $out != *corosync-cmapctl+0x* && $out != *'debugging information'* ]] || fail "$last" "$out"

test_case 'a large nodelist, of which the last node is the local one'
search 1 'crash SIGSEGV' sweep --faults='*nodelist*' -- sh -c 'case $(corosync-cmapctl nodelist. runtime.members.) in
  *"local_node_pos (u32) = 19"*"node.19.name (str) = node1"*members.20.status*) kill -SEGV $$ ;; esac'
prints 'in a cluster with a large nodelist'

test_case 'a script that asks systemd'
asks='systemctl is-active --quiet corosync && corosync-cmapctl -g totem.version'
search 2 'put a systemctl stub in its PATH' sweep -- sh -c "$asks"
[[ $out != *keys* ]] || fail "$last" "$out"
mkdir "$work/stubs"
ln -s /bin/true "$work/stubs/systemctl"
PATH=$work/stubs:$PATH search 0 'no finding' sweep --faults='service.accept.*' -- sh -c "$asks"

test_case 'a listing gives the keys'
printf '$ corosync-cmapctl\r\ntotem.cluster_name (str) = a = b\r\napp.blob (bin)\r\nstats.pg.msg_reserved (u32) = 7\r\n' >"$work/listing"
run 0 --plan="$work/listing" -- sh -c 'corosync-cmapctl; corosync-cmapctl -m stats stats.pg.msg_r; ! corosync-cmapctl -d totem.cluster_name | grep deleted'
in_order 'totem.cluster_name (str) = a = b' 'msg_reserved (u32) = 7'
says 'listing:3:1: app.blob is ignored'
says CS_ERR_ACCESS
search 0 'app.blob is ignored' sweep --plan="$work/listing" --faults='service.accept.*' -- corosync-cmapctl

test_case "a swept fault may keep the run from the plan's own fault"
write_plan 'faults: [{fault: service.reply.delay, nth: 2, delay: 1s}]'
search 0 ': complete' sweep --plan="$work/plan.yaml" --faults='service.accept.*' -- corosync-cmapctl totem.
write_plan 'faults: [{fault: service.reply.delay, nth: 999, delay: 1s}]'
search 2 'NOT COMPLETE' sweep --plan="$work/plan.yaml" --faults='service.accept.*' -- corosync-cmapctl totem.

test_case 'a child that crashes, although its parent ends well'
search 1 'a child process is killed by SIGSEGV' sweep --faults='host.malloc.*' \
  -- sh -c 'fixtures/programs/wrong/memory_unchecked_wrong; true'

test_case 'a daemon below a shell hears of changes'
search 0 'no finding' sweep --faults='service kill*' -- sh -c 'exec fixtures/programs/wrong/watcher_right'

test_case 'files that children write are judged, and are afterwards as they were'
echo old >"$work/state"
search 1 'finding: emptied file' sweep --faults='service kill' \
  -- sh -c 'corosync-cmapctl -g totem.version >"$0"' "$work/state"
[[ $(<"$work/state") == old ]] || fail "$last" "the file has: $(<"$work/state")"

finish
