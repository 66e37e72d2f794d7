# Nightly: one hunt in four shards, merged into one verdict and one report. HUNT holds the arguments of `zoobreak hunt`:
# scenarios, or a plan that your own test saved, which stands for that test.
name: one hunt on four machines
on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  HUNT: recipe-lock --seeds ${{ github.run_number }}000001..${{ github.run_number }}200000 # new seeds each night
  # The git URL of your copy of zoobreak.
  CLONE: ${{ vars.ZOOBREAK_CLONE_URL }}
jobs:
  hunt:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      SHARD: ${{ matrix.shard }}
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
          key: zoobreak-${{ github.run_id }}-${{ github.run_attempt }}-${{ matrix.shard }}
          restore-keys: zoobreak-
      # go.mod must point at this clone, and have the tool: see "In your Go module" in docs/install.md.
      - name: Clone zoobreak
        run: git clone "$CLONE" ../zoobreak
      # A shard succeeds if it wrote a result; the merge job gives the verdict.
      - run: |
          mkdir -p shards
          read -ra args <<<"$HUNT"
          go tool zoobreak hunt "${args[@]}" --shard "$SHARD/4" --out "shards/$SHARD" --result "shards/$SHARD.json" ||
            [ -e "shards/$SHARD.json" ]
      - uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: shards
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
    if: always()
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
          pattern: shard-*
          path: shards
          merge-multiple: true
      - run: go tool zoobreak merge shards/*.json
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: report
          path: |
            zoobreak-out
            shards
