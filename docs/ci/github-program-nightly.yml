# Nightly, with no Go: new seeds of a program or a scenario file in four shards, merged into one verdict and one report.
name: zoobreak, nightly
on:
  schedule:
    - cron: "29 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  # What follows the command, split at blanks. For a scenario file: -- system.yaml
  TARGET: --clients 3 -- python3 worker.py
  SEEDS: ${{ github.run_number }}0001..${{ github.run_number }}1000
  # Where you keep the archive for linux/amd64 that `make dist` builds.
  ARCHIVE: ${{ vars.ZOOBREAK_ARCHIVE_URL }}
jobs:
  hunt:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v7
      # Keeps the class-data archives of JVMs, which can cost as much as a short hunt.
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: |
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: zoobreak-${{ github.run_id }}-${{ github.run_attempt }}-${{ matrix.shard }}
          restore-keys: zoobreak-
      # Install or build what your programs need here.
      - name: Install zoobreak
        run: |
          mkdir -p "$RUNNER_TEMP/zoobreak"
          curl -fsSL "$ARCHIVE" | tar -xz --strip-components=1 -C "$RUNNER_TEMP/zoobreak"
          echo "$RUNNER_TEMP/zoobreak" >>"$GITHUB_PATH"
      # A shard succeeds if it wrote a result; the merge job gives the verdict.
      - name: Hunt
        run: |
          mkdir -p shards
          read -ra target <<<"$TARGET"
          zoobreak hunt --seeds "$SEEDS" --shard "$SHARD/4" --out "shards/$SHARD" --result "shards/$SHARD.json" "${target[@]}" ||
            [ -e "shards/$SHARD.json" ]
      - uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: shards
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: |
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: ${{ steps.cache.outputs.cache-primary-key }}
  merge:
    needs: hunt
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - name: Install zoobreak
        run: |
          mkdir -p "$RUNNER_TEMP/zoobreak"
          curl -fsSL "$ARCHIVE" | tar -xz --strip-components=1 -C "$RUNNER_TEMP/zoobreak"
          echo "$RUNNER_TEMP/zoobreak" >>"$GITHUB_PATH"
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: shards
          merge-multiple: true
      - run: zoobreak merge shards/*.json
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: report
          path: |
            zoobreak-out
            shards
