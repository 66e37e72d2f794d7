#!/usr/bin/env bash
# Usage: first-hunt.sh BINARY...
#
# Prints what a first hunt of the Kafka example costs with each binary of zoobreak, and what it finds. A hunt has 20 seeds, Kafka's
# default settings and an empty cache, so it also makes the class-data archives. It confirms each finding, and shrinks none.
set -euo pipefail
[ $# -gt 0 ] || { echo "usage: $0 BINARY..." >&2; exit 64; }
mapfile -t binaries < <(realpath -e "$@")
cd "$(dirname "$0")/../../examples/kafka"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mvn -B -q test-compile dependency:build-classpath -Dmdep.outputFile="$work/jars"
CLASSPATH=$PWD/target/test-classes:$(cat "$work/jars")
export CLASSPATH FLUSH=9223372036854775807

TIMEFORMAT='%0U + %0S CPU s (user + system)'
for binary in "${binaries[@]}"; do
  echo "$binary"
  own=$(mktemp -d "$work/XXXXXX")
  # A finding makes the hunt exit with 1.
  time XDG_CACHE_HOME=$own "$binary" hunt kafka.yaml --seeds 1..20 --keep-going --shrink 0 --workers 1 --out "$own/out" --json >"$own/lines" || [ $? = 1 ]
  jq -r 'select(.type == "finding") | "  seed \(.seed): \(.signature)"' "$own/lines"
done
