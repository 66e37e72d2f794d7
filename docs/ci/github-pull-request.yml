# For each pull request: the saved plans and the same seeds, so the verdict depends only on the commit.
# A failure is annotated at the test's line, and its report is uploaded as an artifact.
name: coordination
on:
  pull_request:
  push:
    branches: [main, master] # your default branch, whose cache all pull requests can read
permissions:
  contents: read
env:
  # The git URL of your copy of zoobreak.
  CLONE: ${{ vars.ZOOBREAK_CLONE_URL }}
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30 # with an empty cache, the first minutes are for compiling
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
          key: zoobreak-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: zoobreak-
      # go.mod must point at this clone, and have the tool: see "In your Go module" in docs/install.md.
      - name: Clone zoobreak
        run: git clone "$CLONE" ../zoobreak
      - run: go tool zoobreak test -timeout 15m ./...
        env:
          ZOOBREAK_TIER: B
          ZOOBREAK_OUT: ${{ runner.temp }}/zoobreak
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: zoobreak
          path: |
            ${{ runner.temp }}/zoobreak
            **/testdata/zoobreak/*.json
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: |
            ~/go/pkg/mod
            ~/.cache/go-build
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: ${{ steps.cache.outputs.cache-primary-key }}
