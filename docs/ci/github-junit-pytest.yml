# For each pull request: the saved plans and the same 20 seeds of tests in JUnit or pytest. Keep the job that you need.
name: zoobreak tests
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
  junit:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      # Keeps Go's builds, and the class-data archives of JVMs.
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: zoobreak-junit-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: zoobreak-junit-
      - name: Install zoobreak
        run: |
          git clone "$CLONE" ../zoobreak
          (cd ../zoobreak && mvn -f cmd/zoobreak/packages/java install)
      - run: mvn test
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: junit
          path: |
            **/zoobreak-out
            **/zoobreak-plans
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/zoobreak/*
            !~/.cache/zoobreak/images
          key: ${{ steps.cache.outputs.cache-primary-key }}
  pytest:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      # Keeps Go's builds.
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: ~/.cache/go-build
          key: zoobreak-pytest-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: zoobreak-pytest-
      - name: Install zoobreak
        run: |
          git clone "$CLONE" ../zoobreak
          (cd ../zoobreak && pip install ./cmd/zoobreak/packages/python)
      - run: pip install pytest kazoo # and what else your service needs
      - run: pytest
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: pytest
          path: |
            **/zoobreak-out
            **/zoobreak-plans
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: ~/.cache/go-build
          key: ${{ steps.cache.outputs.cache-primary-key }}
