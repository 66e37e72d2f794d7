# A tag such as v1.2.3 gets a draft release with the packages of `make dist`. Nothing goes to a package registry.
name: release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: write
jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
      - run: make dist VERSION="$GITHUB_REF_NAME" PLATFORMS='linux/amd64 linux/arm64 darwin/amd64 darwin/arm64'
      - name: Try the package
        working-directory: ${{ runner.temp }}
        run: |
          sudo dpkg -i "$GITHUB_WORKSPACE"/dist/zoobreak_*_amd64.deb
          [ "$(zoobreak version --json | jq -r .version)" = "$GITHUB_REF_NAME" ]
          zoobreak hunt servers --seeds 1..20
      - run: gh release create "$GITHUB_REF_NAME" $(find dist -type f) --draft --verify-tag --notes 'See CHANGELOG.md and docs/install.md.'
        env:
          GH_TOKEN: ${{ github.token }}
