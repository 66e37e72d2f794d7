#!/usr/bin/env bash
# Hunts each mistake with 20 seeds, and prints the headline of its failure. Arguments choose mistakes; "correct" is none.
set -euo pipefail
cd "$(dirname "$0")"
mistakes=("$@")
[ $# -gt 0 ] || mapfile -t mistakes < <(sed -nE 's/^    ([A-Z_]+)[,;]$/\1/p' src/main/java/jobs/Mistake.java)
mkdir -p target
for mistake in "${mistakes[@]}"; do
  rm -rf zoobreak-plans # the plan of one mistake must not find the next
  log=target/$mistake.log start=$SECONDS result=passes
  mvn -B test -Dmistake="${mistake#correct}" -Dzoobreak.shrink=0 >"$log" 2>&1 ||
    result=$(sed -n 's/^java.lang.AssertionError: /fails: /p' "$log" | head -n 1)
  printf '%-23s %3d s  %s\n' "$mistake" $((SECONDS - start)) "${result:-error: see $log}"
done
