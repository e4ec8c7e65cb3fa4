#!/usr/bin/env bash
# Follows the README, and then the tutorials of its three uses, as a user with sudo in a root of
# Debian 13 that has nothing else. It needs root and apt's sources, and builds cmapsim once more.
# shellcheck disable=SC2016 # inner shells expand the texts
set -uo pipefail
clone=$(dirname "$(realpath README.md)")
# shellcheck source=tools/packaging/debian_13.sh
source "$clone/tools/packaging/debian_13.sh"
if ((EUID != 0)) || ! command -v mmdebstrap >/dev/null; then
  reason='a root of Debian 13 needs root and the packages of tools/setup machines'
  echo "<testsuite><testcase name=\"all\"><skipped message=\"$reason\"/></testcase></testsuite>" >"$XML_OUTPUT_FILE"
  echo "SKIPPED: $reason"
  exit 0
fi

work=$(mktemp -d /tmp/cmapsim-newcomer.XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"
umask 022
make_debian_13 "$work/root" "$work" passwd,sudo || exit 2
home=$work/home
copy_clone "$clone" "$home/cmapsim"
in_root() { "${as_root_there[@]}" env -i PATH=/usr/sbin:/usr/bin "$@" </dev/null; }

# The tutorial clones corosync from GitHub. A repository of Debian's source package stands in for
# that, made with this machine's git, so that the root stays without one.
stand_in_for_github() {
  in_root sh -ec 'cd "$0"; sed -n "s/^deb /deb-src /p" /etc/apt/sources.list >/etc/apt/sources.list.d/source.list
    apt-get -qq update; apt-get -qq source --tar-only corosync' "$work" || return
  local archive=("$work"/corosync_*.orig.tar.?z) git=(git -C "$home/corosync" -c user.name=a -c user.email=a@cmapsim.example)
  [[ ${archive[0]} =~ corosync_(.*)\.orig ]] && mkdir "$home/corosync" &&
    tar --extract --file="${archive[0]}" --directory="$home/corosync" --strip-components=1 &&
    "${git[@]}" init --quiet && "${git[@]}" add --force . && "${git[@]}" commit --quiet --message=release &&
    "${git[@]}" tag --annotate --message=release "v${BASH_REMATCH[1]}" &&
    git config --file "$home/.gitconfig" "url.$home/corosync.insteadOf" https://github.com/corosync/corosync
}
stand_in_for_github || exit 2
# By default Bazel builds in TEST_TMPDIR, and each part below has its own.
echo "startup --output_user_root=$home/.cache/bazel" >"$home/.bazelrc"
in_root sh -ec 'useradd --home-dir "$0" new; chown -R new: "$0"
  echo "new ALL=NOPASSWD: ALL" >/etc/sudoers.d/new' "$home" || exit 2

# follow PAGE PATH [DIRECTORY]
follow() {
  echo "--- $1"
  in_root setpriv --reuid=new --regid=new --init-groups env -C "$home" HOME="$home" USER=new PATH="$2" \
    sh -ec 'export TEST_TMPDIR=$(mktemp -d); exec cmapsim/tools/manual/tutorials_test.sh "$@"' sh "$1" "${@:3}"
}
# commands_test compares the samples of the README's `console` blocks, with Debian 12's corosync.
# Those of its `text` blocks need an installation, and are compared here.
{
  printf '%s\n' '# The commands of the README' '```console'
  sed -n -e 's/=BUILD/=\/usr/' -e '/^```console/,/^```$/{/^\$ /p}' \
    -e '/^```text/,/^```$/{/^```/d; s/^\(tools\/\|export \)/$ &/; p}' README.md
  echo '```'
} >"$home/README.md"
usual=/usr/local/bin:/usr/bin:/bin failed=0
follow README.md "$usual" "$home/cmapsim" || exit 1
for name in test-with-bazel check-a-build fuzz-a-program; do
  follow ".local/share/doc/cmapsim/docs/tutorials/$name.md" "$home/.local/bin:$usual" || failed=1
done

echo '--- coverage, sanitizers and gdb'
in_root sh -ec '"$0"/cmapsim/tools/setup fuzz; apt-get -qq install --no-install-recommends gdb' "$home" || exit 2
for part in 0 1; do
  in_root setpriv --reuid=new --regid=new --init-groups env -C "$home/cmapsim" HOME="$home" USER=new \
    GTEST_SHARD_INDEX="$part" sh -ec 'export TEST_TMPDIR=$(mktemp -d); exec testing/tests/tools/tools_test.sh' || failed=1
done
exit "$failed"
