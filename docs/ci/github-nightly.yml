# Nightly: new seeds on four machines. A plan is named after its finding, so the same finding from two machines is one
# file. Commit the collected plans, and every pull request runs them.
name: coordination, nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  ZOOBREAK_TIER: B
  # The git URL of your copy of zoobreak.
  CLONE: ${{ vars.ZOOBREAK_CLONE_URL }}
jobs:
  hunt:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        machine: [1, 2, 3, 4]
    env:
      ZOOBREAK_FOR: 20m # for each test: with more than two, lower it so that all fit into the timeouts
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache: false
      # Keeps Go's and zoobreak's builds, and the class-data archives of JVMs.
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: |
            ~/go/pkg/mod
            ~/.cache/go-build
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: zoobreak-${{ github.run_id }}-${{ github.run_attempt }}-${{ matrix.machine }}
          restore-keys: zoobreak-
      # go.mod must point at this clone, and have the tool: see "In your Go module" in docs/install.md.
      - name: Clone zoobreak
        run: git clone "$CLONE" ../zoobreak
      - run: go tool zoobreak test -count=1 -timeout 50m ./...
        env:
          ZOOBREAK_OUT: ${{ runner.temp }}/zoobreak
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: plans-${{ matrix.machine }}
          path: "**/testdata/zoobreak/*.json"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.machine }}
          path: ${{ runner.temp }}/zoobreak
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: |
            ~/go/pkg/mod
            ~/.cache/go-build
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: ${{ steps.cache.outputs.cache-primary-key }}
  merge:
    needs: hunt
    if: failure()
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - name: Clone zoobreak
        run: git clone "$CLONE" ../zoobreak
      - uses: actions/download-artifact@v8
        with:
          pattern: plans-*
          merge-multiple: true
      - run: go tool zoobreak plans ./...
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: plans
          path: "**/testdata/zoobreak/*.json"
