#!/bin/sh
# Runs go test in tier B on the release of etcd in go.mod, or on any v3.5.x:
#
#	releases/test.sh v3.5.7 -run TestEtcd/three -zoobreak.seeds 1..100
set -eu
cd "$(dirname "$0")/.."
release=$1
shift
environment=$(go tool zoobreak env)
eval "$environment"
if [ "$release" != "$(go list -m -f '{{.Version}}' go.etcd.io/etcd/server/v3)" ]; then
	dir=$(mktemp -d)
	trap 'rm -r "$dir"' EXIT
	sed "s/RELEASE/$release/" releases/go.mod.in >"$dir/go.mod"
	GOFLAGS="$GOFLAGS -mod=mod -modfile=$dir/go.mod -tags=zoobreak_exact,etcd35"
fi
go test -count=1 . "$@"
