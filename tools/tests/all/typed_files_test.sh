#!/usr/bin/env bash
# Tests files as people write them: each gives the result of the clean file, or a message with its
# place, its cause and the right form.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
stored=$PWD/fixtures/stored
cd "$TEST_TMPDIR" || exit 1

# matches STATUS TEXT ARG...: each * in the text stands for anything.
matches() {
  expect "$1" '' "$cmapsim" "${@:3}"
  local parts
  mapfile -t -d '*' parts < <(printf %s "$2")
  in_order "${parts[@]}"
}

test_case 'plans'
plan() { printf 'cmapsim: 1\n%b\n' "$1" >p; }
clean='added_keys:\n  - {key: t.a, value: uint8:1, read_only: true}\nsteps:\n  - {op: initialize}\n  - {op: sleep, duration: 90m}\n  - {op: inc, key: t.a}'
plan "$clean"
digest=$("$cmapsim" replay p | tail -n 1)
[[ $digest == 'digest '* ]] || fail 'the clean plan'
same() { matches 0 "$digest" replay p; }
for text in "${clean/true/Yes}" "${clean/90m/1.5h}" "${clean/90m/1h 30min}" "$clean\n---" \
  "faults:\n#  - {fault: service.process.kill}\n$clean" "# K\xf6ln\n$clean"; do
  plan "$text" && same
done
plan "$clean" && tr '\n' '\r' <p >q && mv q p && same
# shellcheck disable=SC2016 # Markdown's, not the shell's
printf '```yaml\r\ncmapsim: 1\r\n%b\r\n```\r\n' "$clean" >p && matches 2 'p:1:1: *Markdown code fence' replay p
for encoding in UTF-8 UTF-16LE UTF-16BE; do
  printf '\xef\xbb\xbfcmapsim: 1\n%b\n' "$clean" | sed 's/$/\r/' | iconv -f UTF-8 -t $encoding >p && same
done

refused() { plan "$1" && matches 2 "p:$2" replay p; }
refused 'added_keys:\n- {key: t.a, value: uint8:1}\n- {key: t.a, value: uint8:2}' '4:3: duplicate key "t.a", first defined on line 3'
refused 'steps:\n- {op: get, key: K\xf6ln}' '3:18: *xf6, which is not valid UTF-8; save the file as UTF-8'
refused 'steps:\n- {op: get, key: “t.a”}' '3:18: curly quotes'
refused 'steps:\n- {op: get, key: t.a\xc2\xa0}' '3:18: a no-break space*after this string'
refused 'seed:\xc2\xa07\nsteps: []' '2:6: a no-break space'
refused 'steps:\n\t- {op: initialize}' '3:1: tab in the indentation'
refused 'steps:\n- op: get\n  key:\n  buffer: 4' '4:3: the field "key" has no value'
refused 'steps:\n- {op:get, key: a}' '3:4: *expected "op: get"'
refused 'steps:\n- {op: GET, key: a}' '3:8: *did you mean "get"?'
refused 'steps:\n- {op: sleep, duration: 3000}' '3:25: "3000" has no unit*3000ms'
refused 'added_keys:\n  totem.token (u32) = 3000\n  a.b (str) = c' '3:3: this looks like corosync-cmapctl output*{key: totem.token, value: uint32:3000}'
refused 'added_keys:\ntotem {\n\tversion: 2\n}' '3:1: this looks like corosync.conf'
refused 'steps:\n- {op: set, key: a, value: string:"a, b"}' '3:28: this value contains YAML punctuation*string:"a\x2c\x20b"'
value() { refused "steps:\n- op: set\n  key: a\n  value: $1" "5:10: *$2"; }
value 'uint32: 3000' 'space after the colon*expected uint32:3000'
value 'uint8:256' 'from 0 to 255'
value 'int16:-32769' 'from -32768 to 32767'
value 'uint32:0x10' 'expected uint32:16'
value 'u32:7' 'expected uint32:7'
value 'string:my node' 'is not enclosed in straight double quotes*string:"my\x20node"'
value 'float:1.5' 'expected float:0x3fc00000'
value 'bool:1' 'unknown type "bool"'
value '3000' 'is not of the form TYPE:VALUE'

test_case 'expectations'
expectations() { # HEAD ENTRY
  printf 'target: mine\n%b\nexpectations:\n- clause: cmap_dispatch.one\n  situation: deleted_tracker.only\n  %b\n  evidence: y\n' "$1" "$2" >e
}
entry='accept: ["CS_ERR_BAD_HANDLE, 0 callbacks"]\n  reason: x'
shrink=(shrink --seconds=0 --expectations=e fixtures/plans/expectations/one-deleted-tracker.yaml)
expectations 'compatible: true' "$entry" && matches 1 'known departure: x' "${shrink[@]}"
expectations 'version: v1.6.0' "$entry\n  mended: 1.5.0"
matches 1 'fixed in 1.5.0' check --service=sim --transport=shm --cases=60 --shrink-seconds=0 --clause=cmap_dispatch.one --expectations=e
for versions in 3.0.0-3.1.10 3.0.0–3.1.10 "'>=3.0.0'" '3.1.*' 3.1.x all '3.0.0 to 3.1.10' 3.1.7+ 3,1,7 3.0.0...3.1.10; do
  expectations '' "versions: $versions\n  $entry"
  matches 2 'e:6:13: *not a valid version or range*3.0.0..3.1.10' "${shrink[@]}"
done
expectations 'version: latest' "$entry" && matches 2 'e:2:10: "latest" is not a single version' "${shrink[@]}"
expectations '' "${entry//\"/}" && matches 2 'e:6:11: YAML splits this outcome at its comma' "${shrink[@]}"
expectations '' "${entry/reason/raeson}" && matches 2 'e:7:3: unknown field "raeson"; did you mean "reason"?' "${shrink[@]}"
printf 'output:\n- ok\n- "(a"\n' >e && matches 2 'e:3:3: "(a": *regular expression' sweep --expectations=e -- true
printf 'keys: [a.b = 1]\n' >e && matches 2 'e:1:8: *without a space before =' sweep --expectations=e -- true

test_case 'a corosync.conf that corosync itself cannot read gets one note'
if [[ -x $TEST_SRCDIR/system/sbin/corosync ]]; then
  conf='totem {\nversion: 2\ncluster_name: t\n}\nnodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n}\n'
  echo '{cmapsim: 1, configuration: c.conf}' >c.yaml
  has_notes() { # COUNT
    local command
    for command in 'run --corosync --config=c.conf -- true' 'cluster c.yaml'; do
      # shellcheck disable=SC2086 # its words
      call 0 $command
      (($(grep -c 'c.conf: corosync itself would reject' <<<"$err") == $1)) || fail "$last" "expected $1" "$err"
      (($1 == 0)) || [[ $err != *'used unchanged,'* ]] || fail "$last" "$err"
    done
  }
  printf %b "$conf" | sed 's/$/\r/' >c.conf && has_notes 0
  printf %b "$conf" | iconv -t UTF-16 >c.conf && has_notes 1
fi

test_case 'results'
iconv -t UTF-16 "$stored/result.json" >r && matches 0 '<!doctype html' report r
{ echo 'Building ...' && cat "$stored/result.json"; } >r && matches 2 'r:1: invalid JSON: syntax error in "Building ..."' report r
matches 2 'nothing was compared' compare "$stored/program-result.json" "$stored/result.json"

test_case "a corpus with Windows's line ends is read, and stays as it is"
mkdir corpus
for file in "$stored"/corpus/*.yaml; do sed 's/$/\r/' "$file" >"corpus/${file##*/}"; done
before=$(cat corpus/*)
matches 0 '2 runs' fuzz --runs=2 --corpus=corpus -- true
[[ $(cat corpus/*) == "$before" ]] || fail 'the corpus was written again'

test_case 'lines to the control socket of serve'
cat >say.py <<'END'
import socket
user = socket.socket(socket.AF_UNIX)
user.connect("control")
user.sendall(b"dump\r\n- {op: set, key: t.a, value: uint8:7}\r\n# a remark\nop: get, key: t.a")
user.shutdown(socket.SHUT_WR)
print(user.makefile().read())
END
matches 0 $'totem.version*CS_OK\nCS_OK\nCS_OK uint8:7' serve --control=control -- /usr/bin/python3 say.py

finish
