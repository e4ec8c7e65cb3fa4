# Runs all checks that a change must pass, and the extended ones.
name: ci
on:
  push:
    branches: ['**']
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:12 # the linters are those of this release
      # The tests make namespaces and roots of other systems. Bazel needs an init to reap its server.
      options: --init --privileged --shm-size=2g
    steps:
      - run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # clang and clang-tidy read what the last commits have changed
          persist-credentials: false
      - run: |
          git config --global --add safe.directory "$PWD"
          .ci/run --extended
