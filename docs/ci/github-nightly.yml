# Every night: seeds that nobody has run, on four machines. What they find is put together: a plan is named after what it
# shows, so the same finding of two machines is one file. Commit those files, and each pull request runs them.
name: coordination, at night
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  hunt:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        machine: [1, 2, 3, 4]
    env:
      ZOOBREAK_FOR: 20m
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      - run: go test -count=1 -timeout 50m ./...
        env:
          ZOOBREAK_OUT: ${{ runner.temp }}/zoobreak
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: plans-${{ matrix.machine }}
          path: "**/testdata/zoobreak/*.json"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: reports-${{ matrix.machine }}
          path: ${{ runner.temp }}/zoobreak
  merge:
    needs: hunt
    if: failure()
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      - uses: actions/download-artifact@v4
        with:
          pattern: plans-*
          merge-multiple: true
      # Once: go mod edit -tool=github.com/zoobreak/zoobreak/cmd/zoobreak && go mod tidy
      - run: go tool zoobreak plans ./...
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: plans
          path: "**/testdata/zoobreak/*.json"
