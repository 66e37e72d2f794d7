# For each pull request, with no Go: the saved plans and the same 20 seeds of a program or a scenario file.
name: zoobreak
on:
  pull_request:
  push:
    branches: [main, master] # your default branch, whose cache all pull requests can read
permissions:
  contents: read
env:
  # What follows the command, split at blanks. For a scenario file: -- system.yaml
  TARGET: --clients 3 -- python3 worker.py
  SEEDS: 1..20
  # Where you keep the archive for linux/amd64 that `make dist` builds.
  ARCHIVE: ${{ vars.ZOOBREAK_ARCHIVE_URL }}
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      # Keeps the class-data archives of JVMs, which can cost as much as a short hunt.
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: |
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: zoobreak-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: zoobreak-
      # Install or build what your programs need here.
      - name: Install zoobreak
        run: |
          mkdir -p "$RUNNER_TEMP/zoobreak"
          curl -fsSL "$ARCHIVE" | tar -xz --strip-components=1 -C "$RUNNER_TEMP/zoobreak"
          echo "$RUNNER_TEMP/zoobreak" >>"$GITHUB_PATH"
      - name: Saved plans
        run: |
          read -ra target <<<"$TARGET"
          [ ! -e zoobreak-plans ] || zoobreak plans zoobreak-plans "${target[@]}"
      - name: Seeds
        run: |
          read -ra target <<<"$TARGET"
          zoobreak hunt --seeds "$SEEDS" "${target[@]}"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: zoobreak
          path: zoobreak-out
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: |
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: ${{ steps.cache.outputs.cache-primary-key }}
