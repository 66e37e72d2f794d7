#!/usr/bin/env bash
# Hunts each mistake with 20 seeds, and prints the size of its shrunk plan and its headline.
# Arguments choose mistakes; "correct" is none. SESSION is the timeout that clients ask for, in seconds.
set -euo pipefail
cd "$(dirname "$0")"
mistakes=("$@")
[ $# -gt 0 ] || mapfile -t mistakes < <(sed -nE 's/^    ([A-Z_]+)[,;]$/\1/p' src/main/java/jobs/Mistake.java)
mkdir -p target

failure() {
  local plans=(zoobreak-plans/*/*/*.json)
  [ -f "${plans[0]}" ] || return 0
  echo "fails with $(jq '.plan.faults | length' "${plans[0]}") faults: $(sed -n 's/^java.lang.AssertionError: //p' "$1" | head -n 1)"
}

code=0
for mistake in "${mistakes[@]}"; do
  rm -rf zoobreak-plans # the plan of one mistake must not find the next
  log=target/$mistake.log start=$SECONDS result=passes
  mvn -B test -Dzoobreak.keep-going=false -Dsession="${SESSION:-4}" -Dmistake="${mistake#correct}" >"$log" 2>&1 || result=$(failure "$log")
  printf '%-23s %3d s  %s\n' "$mistake" $((SECONDS - start)) "${result:-error: see $log}"
  [ -n "$result" ] || code=1
done
exit $code
