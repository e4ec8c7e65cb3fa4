#!/usr/bin/env bash
# Makes an installed directory independent of its place and of Debian: archive.sh PREFIX
#
# It then needs only the C library and libstdc++ of the system.
set -euo pipefail
prefix=$1
own=$prefix/lib/cmapsim
libraries=$own/libraries
licences=$prefix/share/doc/cmapsim/licences
mkdir -p "$libraries" "$licences"

# The libraries that a program needs and that not every system has, as paths.
needed() {
  { ldd "$1" 2>/dev/null || true; } |
    awk '$2 == "=>" && $1 !~ /^lib(c|m|gcc_s|stdc\+\+)\.so/ { print $3 }'
}

# RUNPATH holds only for the file that has it. So what is tested keeps the system's libraries.
mapfile -d '' programs < <(find "$own" -type f ! -name commit ! -name '*.a' ! -name '*.ld' ! -name '*.py' -print0)
for program in "${programs[@]}"; do
  mapfile -t paths < <(needed "$program")
  ((${#paths[@]})) || continue
  for path in "${paths[@]}"; do
    [[ ! -e $libraries/${path##*/} ]] || continue
    install -m 644 "$path" "$libraries/"
    # shellcheck disable=SC2016 # for the dynamic linker
    patchelf --set-rpath '$ORIGIN' "$libraries/${path##*/}"
    package=$(dpkg-query --search "*/$(basename "$(realpath "$path")")" | sed 's/:.*//;q')
    {
      dpkg-query --show --showformat "${path##*/} is from Debian's source package \${source:Package} \${source:Version}.\n\n" "$package"
      cat "/usr/share/doc/$package/copyright"
    } >"$licences/$package"
  done
  patchelf --set-rpath "\$ORIGIN/$(realpath --relative-to="${program%/*}" "$libraries")" "$program"
done

# The latest version of the system's symbols with this name that any file needs.
latest() {
  readelf --version-info "${programs[@]}" "$libraries"/* | grep -oE "Name: $1_[0-9.]+" | sed 's/.*_//' | sort -V | tail -n 1
}
glibc=$(latest GLIBC) glibcxx=$(latest GLIBCXX)
# The manual promises these versions, which RHEL 9 and Ubuntu 22.04 have.
is_at_most() { printf '%s\n' "$1" "$2" | sort --version-sort --check=quiet; }
if ! is_at_most "$glibc" 2.34 || ! is_at_most "$glibcxx" 3.4.29; then
  echo "tools/package: warning: this archive needs glibc $glibc and a libstdc++ with GLIBCXX_$glibcxx;" \
    'to support systems with glibc 2.34 and the libstdc++ of GCC 11, build it on Debian 12' >&2
fi
rm "$prefix"/bin/{cmapsim,cmap_test}
sed -e "s/@GLIBC@/$glibc/" -e "s/@GLIBCXX@/GLIBCXX_$glibcxx/" \
  "$(dirname "${BASH_SOURCE[0]}")/launcher.sh" >"$prefix/bin/cmapsim"
sed 's/^program=.*/program=cmap_test/' "$prefix/bin/cmapsim" >"$prefix/bin/cmap_test"
chmod 755 "$prefix"/bin/{cmapsim,cmap_test}
# shellcheck disable=SC2016 # for pkg-config
sed -i 's|^prefix=.*|prefix=${pcfiledir}/../..|' "$prefix"/lib/pkgconfig/*.pc
