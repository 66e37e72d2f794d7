#!/bin/sh
# Replays the plan of each bug in bugs.txt. It must show its finding on the affected release, and pass on the fixed one.
set -u
cd "$(dirname "$0")"
status=0
while read -r bug affected fixed; do
	plan=$PWD/$bug.json
	field() { sed -n "s/^ *\"$1\": \"\(.*\)\",\$/\1/p" "$plan"; }
	replay() { ./test.sh "$1" -v -run "$(field scenario)" -zoobreak.plan "$plan" -zoobreak.out "${TMPDIR:-/tmp}/zoobreak-etcd" 2>&1 </dev/null; }
	if ! replay "$affected" | grep -qF "$(field signature)"; then
		echo "FAIL $bug: $affected does not show $(field signature)"
		status=1
	elif ! replay "$fixed" >/dev/null; then
		echo "FAIL $bug: the plan fails on $fixed too"
		status=1
	else
		echo "ok   $bug: fails on $affected, passes on $fixed"
	fi
done <bugs.txt
exit $status
