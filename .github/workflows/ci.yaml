# Tests every change, and attaches the packages and archives of a tag to a draft release. The work is done by scripts that also run locally.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      # A lab needs namespaces and tap devices, and its user-mode kernels run from memory in /dev/shm.
      options: --privileged --init --tmpfs /dev/shm:rw,exec,size=12g
    steps:
      - name: Install git, so that the checkout has its history
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Test
        if: github.event_name != 'schedule'
        env:
          TESTED_BEFORE: ${{ github.event.pull_request.base.sha || github.event.before }}
        run: .ci/run "$TESTED_BEFORE"
      - name: Check that new users still get a fast lab from Debian unstable
        if: github.event_name == 'schedule'
        run: ./test --only newest_kernel --only e2e.kill_prod
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-logs
          path: |
            build.log
            build/test-results/

  package:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      matrix:
        debian: [12, 13]
    container: debian:${{ matrix.debian }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: ./quickstart --deb
      - name: Name the package after its Debian release; fails if the tag is not its version
        run: mv "build/ernstfall_${GITHUB_REF_NAME#v}_amd64.deb" "ernstfall_${GITHUB_REF_NAME#v}_debian${{ matrix.debian }}_amd64.deb"
      - uses: actions/upload-artifact@v4
        with:
          name: package-${{ matrix.debian }}
          path: ernstfall_*.deb

  archive:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:12
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: ./quickstart --archive
      - uses: actions/upload-artifact@v4
        with:
          name: package-archives
          path: build/ernstfall-linux-*.tar.gz

  release:
    needs: [test, package, archive]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: package-*
          merge-multiple: true
      - name: Attach the packages and archives to a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum ernstfall_*.deb ernstfall-linux-*.tar.gz >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Ernstfall ${GITHUB_REF_NAME#v}" --notes "" \
            ernstfall_*.deb ernstfall-linux-*.tar.gz SHA256SUMS
