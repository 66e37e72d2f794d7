#!/usr/bin/env bash
# Checks the oldest and the newest Python that the docs name. It needs Go, git, unshare, and micromamba for conda-forge.
#
# pip builds the committed package from a git URL. On each version the package's own tests run, which include call sites. With the
# installed plugin, python-project/ must fail, and pass after its fix. Call sites go back one version further than the package does.
# With the argument "newest", only that project runs, on the newest releases of Python, pytest and kazoo. Variables:
#
#   BINARY  a zoobreak to install, in place of compiling one
#   ENVS    a directory that keeps the environments for the next time
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=scripts/projects.sh
. "$root/scripts/projects.sh"

package=cmd/zoobreak/packages/python
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export PYTHONDONTWRITEBYTECODE=1 PIP_ROOT_USER_ACTION=ignore

# use_python VERSION REQUIREMENT... puts that Python first in PATH.
use_python() {
  local version=${1/newest/*} directory
  directory=$(environment "python-$1" "python=$version" pip)
  PATH=$directory/bin:$PATH
  python -m pip install -q --upgrade kazoo "${@:2}"
  echo "== $(python --version), $(python -m pip freeze | grep -E '^(pytest|kazoo)==' | xargs)"
}

install_package() {
  [ -d "$work/wheel" ] ||
    python -m pip wheel -q -w "$work/wheel" ${BINARY:+--config-settings "binary=$BINARY"} "git+file://$root#subdirectory=$package"
  python -m pip install -q --force-reinstall "$work"/wheel/zoobreak-*.whl
}

enter_new_project() { cd "$(mktemp -d -p "$work")"; }

check_project() {
  enter_new_project
  cp "$root"/scripts/python-project/*.py .
  ends 1 'pytest -q' 'rule lost-reply' 'orders\.py:10' '1 failed'
  ends 1 "$(sed -n 's/^[E ]*To reproduce: *//p' log | head -1)" 'rule lost-reply'
  sed -i 's/, sequence=True//' orders.py
  ends 0 'pytest -q --zoobreak-no-neighbors' '1 passed'
  enter_new_project
  cp "$root"/examples/tests/pytest/*.py .
  ends 0 'pytest -q --zoobreak-seeds 1' '1 passed'
}

check_package() {
  install_package
  check_project
  (cd "$root/$package/tests" && offline 'pytest -q -p no:cacheprovider')
}

# check_call_sites ZOOBREAK
check_call_sites() {
  enter_new_project
  printf '%s\n' 'import os, kazoo.client' 'zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"])' 'zk.start()' 'zk.create("/a")' \
    'print("zoobreak: fail on purpose")' >worker.py
  ends 1 "'$1' hunt --plans plans --no-faults --seeds 1 --shrink 0 --clients 1 -- python worker.py" 'create.* /a.*worker\.py:4'
}

if [ "${1:-}" = newest ]; then
  use_python newest pytest
  install_package
  check_project
  exit
fi
plugins=(pytest-rerunfailures pytest-timeout pytest-xdist)
use_python 3.9 'pytest==7.0.*' "${plugins[@]}"
check_package
use_python 3.15 pytest "${plugins[@]}"
check_package
zoobreak=$(command -v zoobreak)
use_python 3.8
check_call_sites "$zoobreak"
