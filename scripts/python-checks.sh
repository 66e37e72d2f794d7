#!/usr/bin/env bash
# Runs flake8 on the project's Python files, and mypy on those outside testdata and the plugin's tests. On Debian, install flake8 and mypy.
set -euo pipefail
cd "$(dirname "$0")/.."

python_files() { git ls-files -z --cached --others --exclude-standard -- "$@"; }

# The samples of releases stay as users wrote them.
python_files '*.py' ':!internal/repo/compat/testdata/samples/*' | xargs -0 -r flake8 --max-line-length 140
# One directory at a time, because programs in different ones may have the same name.
python_files '*.py' ':!*/testdata/*' ':!*/packages/python/tests/*' | xargs -0 -r dirname -z | sort -zu | while read -r -d '' dir; do
  MYPYPATH=cmd/zoobreak/packages/python mypy --config-file scripts/mypy.ini --no-error-summary --cache-dir /dev/null "$dir"/*.py
done
