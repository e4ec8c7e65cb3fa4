# Attaches the archive and the Debian package to the release of each tag.
name: release
on:
  push:
    tags: ['**']
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12 # it has the oldest C library
    steps:
      - run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates dpkg-dev git patchelf
      - uses: actions/checkout@v6
      - run: |
          git config --global --add safe.directory "$PWD"
          mkdir /tmp/packages
          tools/package --archive /tmp/packages
          tools/package /tmp/packages
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: /tmp/packages
  attach:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - run: |
          gh release view "$GITHUB_REF_NAME" ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes 'CHANGELOG.md says what has changed.'
          gh release upload "$GITHUB_REF_NAME" --clobber cmapsim-*-x86_64.tar.gz cmapsim_*.deb
