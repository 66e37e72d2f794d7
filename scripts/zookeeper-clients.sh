#!/usr/bin/env bash
# Holds our clients and recipes to their suites against a real ZooKeeper: the one at
# ZOOBREAK_ZOOKEEPER, or, if that is not set, one of Debian's package that ends with this script.
set -eu
cd "$(dirname "$0")/.."
if [ -z "${ZOOBREAK_ZOOKEEPER:-}" ]; then
  scripts/zookeeper.sh --install
  data=$(mktemp -d)
  export ZOOBREAK_ZOOKEEPER=127.0.0.1:21811
  scripts/zookeeper.sh --data "$data" --client "$ZOOBREAK_ZOOKEEPER" --id 1 --opt reconfigEnabled=false >"$data/log" 2>&1 &
  trap 'kill $!; wait; rm -rf "$data"' EXIT
  for _ in $(seq 300); do
    (exec 3<>"/dev/tcp/${ZOOBREAK_ZOOKEEPER/://}") 2>/dev/null && break
    sleep 0.1
  done
fi
go test -count=1 -run 'TestAgainstZooKeeper|TestNullLists|TestRecipesInRealTime' ./internal/testkit/clienttest ./scenarios/catalogue "$@"
