# Checks each commit of corosync with cmapsim. Copy this file to .github/workflows/cmapsim.yml,
# and fill in the two variables.
name: cmapsim
on: [push, pull_request]
permissions:
  contents: read
env:
  CMAPSIM_URL: URL # cmapsim's git repository
  CMAPSIM_REVISION: REVISION # a tag or a commit in it
jobs:
  # Builds cmapsim's archive once for each revision.
  archive:
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - id: cache
        uses: actions/cache@v5
        with:
          path: cmapsim-archive
          key: cmapsim-${{ env.CMAPSIM_REVISION }}
      - if: steps.cache.outputs.cache-hit != 'true'
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates git patchelf
          git clone "$CMAPSIM_URL" /tmp/cmapsim
          git -C /tmp/cmapsim checkout "$CMAPSIM_REVISION"
          mkdir -p cmapsim-archive
          /tmp/cmapsim/tools/package --archive cmapsim-archive
          cp /tmp/cmapsim/docs/recipes/ci_job.sh cmapsim-archive/
      - uses: actions/upload-artifact@v7
        with:
          name: cmapsim-archive
          path: cmapsim-archive
          retention-days: 1
  check:
    needs: archive
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - run: |
          apt-get update
          apt-get install --yes --no-install-recommends autoconf automake ca-certificates gcc git \
            libc6-dev libknet-dev libqb-dev libtool make pkg-config zlib1g-dev
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # corosync takes its version from the tags
      - name: Build corosync
        run: |
          git config --global --add safe.directory "$PWD"
          ./autogen.sh
          ./configure
          make -j"$(nproc)"
      - uses: actions/download-artifact@v8
        with:
          name: cmapsim-archive
          path: cmapsim-archive
      - run: sh cmapsim-archive/ci_job.sh cmapsim-archive/cmapsim-*.tar.gz .
      # check.xml is the JUnit file, and report.html the report.
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: cmapsim-results
          path: cmapsim-results
