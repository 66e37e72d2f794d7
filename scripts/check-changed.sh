#!/usr/bin/env bash
# Checks the Go packages that have a file which differs from a commit, by default HEAD: gofmt, go vet and their short tests.
# Packages that only import them are left to make test.
set -euo pipefail

cd "$(dirname "$0")/.."
base=${1:-HEAD}
files=$(git diff --name-only --no-renames "$base" -- && git ls-files --others --exclude-standard)

packages=()
while read -r file; do
  dir=$(dirname "${file/\/testdata\/*//testdata}")
  if [ -n "$file" ] && compgen -G "$dir/*.go" >/dev/null && [[ " ${packages[*]-} " != *" $dir "* ]]; then
    packages+=("$dir")
  fi
done <<<"$files"

if [ ${#packages[@]} = 0 ]; then
  echo "no Go package differs from $base; name an earlier commit with BASE=" >&2
  exit 1
fi

# Each runs in its own directory, because some are in nested modules.
failed=0
for dir in "${packages[@]}"; do
  if gofmt -l "$dir"/*.go | sed 's/^/not gofmt-clean: /' | grep .; then
    failed=1
  fi
  go test -C "$dir" -short -vet=all . || failed=1
done
exit $failed
