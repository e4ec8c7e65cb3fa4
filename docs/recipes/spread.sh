#!/usr/bin/env bash
# Runs a search of cmapsim in shards on several hosts, with GNU parallel over ssh, and merges them:
#
#   bash spread.sh [-n SHARDS] [-f FILE]... [-c COMMAND] HOST[,HOST...] SEARCH [ARGUMENT...]
#
# The host ":" is this machine. -c sets the command that runs cmapsim on the hosts. Arguments that
# name files or report directories under the current directory are copied to the hosts, and -f
# adds more files. Each host runs one shard at a time on all its processors, so use several times as
# many shards as hosts (default: 16). A shard whose host fails is retried on another host.
#
# The results, the logs and report.html are written to cmapsim-shards-HASH. If shards are still
# unfinished after a second attempt, repeat the command to run only those. Once all shards have
# finished, repeating it starts a new search. The script exits with the status of
# `cmapsim report --strict`. It needs neither root nor a shared directory (docs/guides/shards.md).
set -euo pipefail
shards=16 files=() reports=() remote=cmapsim
while getopts n:f:c: option; do
  case $option in
    n) shards=$OPTARG ;;
    f) files+=("$OPTARG") ;;
    c) remote=$OPTARG ;;
    *) exit 2 ;;
  esac
done
shift $((OPTIND - 1))
die() { echo "spread.sh: $*" >&2 && exit 2; }
(($# >= 2)) || die 'expected HOSTS and a search, such as: worker1,worker2 fuzz --cluster --runs=480'
[[ $shards =~ ^[1-9][0-9]*$ ]] || die "-n $shards: expected a number of shards"
command -v parallel >/dev/null || die 'GNU parallel is missing; install the package parallel'
hosts=$1 search=$2 options='' previous=''
shift 2
for file in "${files[@]}"; do
  [[ -e $file && $file != /* && /$file/ != */../* ]] || die "-f $file: expected a file under the current directory"
done
for word; do
  file=${word#--*=}
  if [[ $file != /* && /$file/ != */../* ]]; then
    [[ ! -f $file ]] || files+=("$file")
    [[ ! -d $word || $previous == --findings ]] || reports+=("./$word/")
  fi
  previous=$word
done
# shellcheck disable=SC2016 # for the worker's shell
[[ " $* " == *' --jobs'[=\ ]* ]] || options='--jobs=$(nproc)'

archive() { tar --create --sort=name --mtime=@0 --owner=0 --group=0 "$@" --null --files-from=-; }
pack() {
  # The links of a report stay links, because they may lead to files of this machine.
  for report in "${reports[@]}"; do
    find "$report" -mindepth 1 -name 'cmapsim-*' -prune -o -type f,l -print0 | sort -z | archive || return
  done
  for file in "${files[@]}"; do printf '%s\0' "$file"; done | archive --dereference
}
# Another search, or the same one with other files, gets another directory.
out=cmapsim-shards-$({ printf '%s\0' "$shards" "$search" "$@" && pack; } | sha256sum | cut -c 1-8) ||
  die 'some files cannot be read, so nothing was sent to the hosts'
mkdir -p "$out"
pack >"$out/files.tar"
cat >"$out/shard.sh" <<END
out=\$PWD/$out
work=\$(mktemp -d) && tar --ignore-zeros -xmf "\$out/files.tar" -C "\$work" && cd "\$work" || exit 2
trap 'rm -rf "\$work"' EXIT
$remote ${search@Q} --shard=\$1/$shards --format=json $options ${*@Q} >"\$out/\$1.json" 2>"\$out/\$1.log"
# A verdict is no reason to try another host.
[ \$? -le 2 ]
END

# The results decide, not parallel's log: it counts a job as done even if its file is lost.
left() {
  for ((shard = 1; shard <= shards; shard++)); do
    [[ -s $out/$shard.json ]] && ! grep -q '^ *"unfinished": ' "$out/$shard.json" || echo "$shard"
  done
}
# Only an unfinished search goes on: the software may have changed since a finished one.
[[ -n $(left) ]] || rm "$out"/[0-9]*.json
export PARALLEL_SSH=${PARALLEL_SSH:-ssh -o BatchMode=yes -o ServerAliveInterval=20}
for _ in first second; do
  [[ -z $(left) ]] || left | parallel --plain --sshlogin "$hosts" --jobs 1 --filter-hosts --retries 2 \
    --basefile "$out/files.tar" --basefile "$out/shard.sh" --return "$out/{}.json" --return "$out/{}.log" \
    --cleanup bash "$out/shard.sh" || true
done
[[ -z $(left) ]] || echo "spread.sh: some shards are not finished; see $out/*.log, and repeat this command" >&2
mapfile -t results < <(find "$out" -maxdepth 1 -name '[0-9]*.json' -size +0 | sort -V)
((${#results[@]} > 0)) || die "no shard has a result; see $out/*.log"
echo "spread.sh: the report is $out/report.html" >&2
exec cmapsim report --strict --output="$out/report.html" --findings="$out" "${results[@]}"
