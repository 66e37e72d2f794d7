# For GitLab: failures are shown in the merge request, from a JUnit file, and each has its plan in one line.
coordination:
  image: golang:1.27
  variables:
    ZOOBREAK_TIER: B
    ZOOBREAK_OUT: $CI_PROJECT_DIR/zoobreak-out
    XDG_CACHE_HOME: $CI_PROJECT_DIR/.cache # GitLab keeps only what is in the checkout
  cache:
    key: zoobreak
    when: always
    paths:
      - .cache/go-build
      - .cache/zoobreak
  # Set the variable ZOOBREAK_CLONE_URL to the git URL of your copy of zoobreak. The clone is in /tmp, because a runner
  # keeps what is beside the checkout. go.mod must have the tool: see "In your Go module" in docs/install.md.
  before_script:
    - git clone "$ZOOBREAK_CLONE_URL" /tmp/zoobreak
    - go mod edit -replace=github.com/zoobreak/zoobreak=/tmp/zoobreak
  script:
    - go run gotest.tools/gotestsum@v1.13.0 --junitfile report.xml --raw-command -- go tool zoobreak test -json -timeout 15m ./...
  artifacts:
    when: always
    paths:
      - zoobreak-out
      - "**/testdata/zoobreak/*.json"
    reports:
      junit: report.xml
