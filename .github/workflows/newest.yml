# Tries the newest releases of Go, Python, Java, their tools and Linux. It can fail without a change here, so no merge waits for it.
name: newest
on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  newest:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
      - uses: mamba-org/setup-micromamba@v2
      - name: Allow the network namespaces in which real processes run
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: WITHOUT=linux scripts/newest.sh
  linux:
    runs-on: ubuntu-latest
    container: debian:stable # this part takes its packages from Debian
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates cpio git make qemu-system-x86
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
      - run: git config --global --add safe.directory "$PWD" && scripts/newest.sh linux
