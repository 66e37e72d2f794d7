# Runs the checks that CI leaves out. Each run goes on where the last one stopped, and no merge waits for it.
name: long
on:
  schedule:
    - cron: "23 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  long:
    runs-on: ubuntu-latest
    container:
      image: debian:12 # the plans of the examples were found with its packages
      options: --init --cap-add SYS_ADMIN --cap-add SYS_PTRACE --security-opt seccomp=unconfined --security-opt apparmor=unconfined
    timeout-minutes: 360
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git make zstd
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # some rows read earlier releases
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - uses: mamba-org/setup-micromamba@v2
      - name: Install the programs
        run: |
          git config --global --add safe.directory "$PWD"
          micromamba create -y -q -p /opt/java -c conda-forge openjdk=25 maven
          echo /opt/java/bin >>"$GITHUB_PATH"
          .ci/run tools
          go run ./internal/repo/long -packages | DEBIAN_FRONTEND=noninteractive xargs apt-get install -y --no-install-recommends
      - uses: actions/cache/restore@v6
        with:
          path: internal/repo/long/record.json
          key: long-${{ github.run_id }}
          restore-keys: long-
      - run: make long FOR=4h
      - uses: actions/cache/save@v6
        if: ${{ always() }}
        with:
          path: internal/repo/long/record.json
          key: long-${{ github.run_id }}
