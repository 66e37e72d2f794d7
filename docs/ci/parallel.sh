#!/bin/sh
# One hunt by GNU parallel, merged into shards/report.txt, with what `zoobreak hunt` is to be told:
#
#     SHARDS=16 sh parallel.sh 'recipe-*' --seeds 1..20000
#
# For other machines that share this directory: PARALLEL='--sshlogin one,two --workdir .'
set -eu
: "${SHARDS:=4}"
mkdir -p shards
rm -f shards/*.json # of an earlier hunt

# A shard that finds something fails, and merge says which are missing. Its exit code is this script's.
seq "$SHARDS" | parallel --quote zoobreak hunt "$@" --shard "{}/$SHARDS" --workers 1 --resume --out 'shards/{}' --result 'shards/{}.json' >shards/hunts.txt || true
zoobreak merge shards/*.json >shards/report.txt
