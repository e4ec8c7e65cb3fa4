# Checks each commit of corosync with cmapsim. Copy this into .gitlab-ci.yml, and fill in the two
# variables.
variables:
  CMAPSIM_URL: URL # cmapsim's git repository
  CMAPSIM_REVISION: REVISION # a tag or a commit in it

# Builds cmapsim's archive once for each revision.
cmapsim-archive:
  stage: build
  image: debian:12
  variables:
    GIT_STRATEGY: none
  cache:
    key: cmapsim-$CMAPSIM_REVISION
    paths: [cmapsim-archive]
  script:
    - |
      if ! grep -qsxF "$CMAPSIM_REVISION" cmapsim-archive/revision; then
        apt-get update
        apt-get install --yes --no-install-recommends ca-certificates git patchelf
        git clone "$CMAPSIM_URL" /tmp/cmapsim
        git -C /tmp/cmapsim checkout "$CMAPSIM_REVISION"
        rm -rf cmapsim-archive
        mkdir cmapsim-archive
        /tmp/cmapsim/tools/package --archive cmapsim-archive
        cp /tmp/cmapsim/docs/recipes/ci_job.sh cmapsim-archive/
        echo "$CMAPSIM_REVISION" >cmapsim-archive/revision
      fi
  artifacts:
    paths: [cmapsim-archive]
    expire_in: 1 day

cmapsim:
  stage: test
  needs: [cmapsim-archive]
  image: debian:12
  variables:
    GIT_DEPTH: 0 # corosync takes its version from the tags
  script:
    - apt-get update
    - >-
      apt-get install --yes --no-install-recommends autoconf automake gcc git
      libc6-dev libknet-dev libqb-dev libtool make pkg-config zlib1g-dev
    - ./autogen.sh
    - ./configure
    - make -j"$(nproc)"
    - sh cmapsim-archive/ci_job.sh cmapsim-archive/cmapsim-*.tar.gz .
  artifacts:
    when: always
    paths: [cmapsim-results]
    reports:
      junit: cmapsim-results/*.xml
