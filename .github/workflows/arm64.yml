# Tests the simulator on arm64 hardware, which has the caches and the weak memory order that make arm64 cannot emulate.
name: arm64
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - name: Allow the network namespaces in which real processes run
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo apt-get update && sudo apt-get install -y busybox musl-tools python3-kazoo libzookeeper-java libcurator-recipes-java libslf4j-java
      - run: go run ./cmd/zoobreak doctor --host
      - run: go test -timeout=40m ./sim/host/... ./internal/repo/pins
        if: ${{ !cancelled() }}
      - run: go test ./cmd/zoobreak -run 'AnotherArchitecture|FromFailureToRegressionTest'
        if: ${{ !cancelled() }}
        env:
          E2E_TESTS: "1"
