#!/usr/bin/env bash
# Makes a small Debian root with a package in it, from the packages of this machine and without a
# network: fresh_root.sh ROOT PACKAGE.deb [PACKAGE...]
#
# ROOT has only the packages that a shell and PACKAGE.deb need. So a program does not start there if
# it needs more than its package declares.
set -euo pipefail
root=$1
deb=$2
shift 2

fields=$(dpkg-deb --field "$deb" Pre-Depends Depends | sed 's/^[A-Za-z-]*://')

# Reads lines of dependencies, and prints the names of the packages, one a line. Of several
# alternatives, it takes the first that is installed.
needed() {
  tr ',' '\n' | while IFS='|' read -ra alternatives; do
    for name in "${alternatives[@]}"; do
      name=$(sed 's/^ *//; s/[ :(].*//' <<<"$name")
      if [[ -n $name ]] && dpkg-query --show "$name" >/dev/null 2>&1; then
        echo "$name"
        break
      fi
    done
  done
}

declare -A known=()
mapfile -t queue < <(printf '%s\n' dash coreutils dpkg libc-bin "$@"; needed <<<"$fields")
while ((${#queue[@]})); do
  new=()
  for name in "${queue[@]}"; do
    [[ -z ${known[$name]-} ]] || continue
    known[$name]=yes
    new+=("$name")
  done
  queue=()
  ((${#new[@]})) || break
  mapfile -t queue < <(dpkg-query --show --showformat='${Pre-Depends},${Depends}\n' "${new[@]}" | needed | sort -u)
done
mapfile -t packages < <(printf '%s\n' "${!known[@]}" | sort)

mkdir -p "$root"/{usr/{bin,sbin,lib,lib64},etc,proc,dev,tmp,run,var/lib/dpkg/{info,updates}}
for directory in bin sbin lib lib64; do ln -s "usr/$directory" "$root/$directory"; done
dpkg --listfiles "${packages[@]}" | grep -vE '^/usr/share/(doc|man|locale|info|lintian)/' | sort -u |
  while IFS= read -r path; do [[ ! -f $path && ! -L $path ]] || echo "${path#/}"; done |
  tar --create --directory=/ --no-recursion --files-from=- |
  tar --extract --directory="$root" --keep-directory-symlink
ldconfig -r "$root"

dpkg-query --status "${packages[@]}" >"$root/var/lib/dpkg/status"
for name in "${packages[@]}"; do
  for list in /var/lib/dpkg/info/"$name".list /var/lib/dpkg/info/"$name":*.list; do
    [[ ! -e $list ]] || cp "$list" "$root/var/lib/dpkg/info/"
  done
done
# dpkg refuses the package if a dependency is missing.
dpkg --root="$root" --force-not-root --install "$deb" >&2
echo "$root: ${#packages[@]} packages" >&2
