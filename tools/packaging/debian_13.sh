#!/usr/bin/env bash
# Functions for scripts that try cmapsim in a root of Debian 13 or later. They need root.
# shellcheck disable=SC2016,SC2034 # the inner shell expands its text; as_root_there is for callers

make_debian_13() { make_debian trixie "$@"; }

# make_debian SUITE ROOT SHARED PACKAGE,...: makes the root from this machine's sources of apt. The
# words of as_root_there then run a command in it, where the directory SHARED has the same path.
make_debian() {
  local mirror suite=$1
  shift
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
  [[ -n $mirror ]] || { echo 'apt has no Debian mirror configured'; return 1; }
  mmdebstrap --quiet --variant=apt --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' \
    --include="$3" "$suite" "$1" "$mirror" || return
  mkdir -p "$1$2"
  # A process that chroot has moved may make no user namespace.
  as_root_there=(unshare --mount sh -ec 'shared=$1; shift
    mount --bind "$0" "$0"; mount --bind "$shared" "$0$shared"
    for directory in dev proc sys; do mount --rbind "/$directory" "$0/$directory"; done
    cd "$0"; pivot_root . mnt; cd /; exec "$@"' "$1" "$2")
}

# copy_clone CLONE DIRECTORY: copies the files that a commit of the clone would have.
copy_clone() {
  mkdir -p "$2"
  git -C "$1" ls-files -z --cached --others --exclude-standard |
    tar --create --directory="$1" --null --files-from=- --ignore-failed-read |
    tar --extract --directory="$2"
}
