#!/usr/bin/env bash
# Checks the oldest and the newest Python that the docs name. It needs Go, git, unshare, and micromamba for conda-forge.
#
# pip builds the committed package from a git URL. On each version the package's own tests run, which include call sites, and so
# does the installed plugin. Call sites go back one version further than the package does. Variables:
#
#   BINARY  a zoobreak to install, in place of compiling one
#   ENVS    a directory that keeps the environments for the next time
set -euo pipefail
cd "$(dirname "$0")/.."

package=cmd/zoobreak/packages/python
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
envs=${ENVS:-$scratch}
export PYTHONDONTWRITEBYTECODE=1

# environment VERSION REQUIREMENT... sets bin to the programs of that Python.
environment() {
  bin=$envs/python-$1/bin
  [ -x "$bin/python" ] || micromamba create -y -q -p "$envs/python-$1" -c conda-forge "python=$1" pip
  "$bin/python" -m pip install -q --root-user-action=ignore kazoo "${@:2}"
  echo "== $("$bin/python" --version)"
}

# offline DIRECTORY COMMAND... has only loopback, so that no simulated address can reach a real network.
offline() {
  (cd "$1" && PATH=$bin:$PATH:/usr/sbin unshare -rn bash -c 'ip link set lo up && exec "$@"' - "${@:2}")
}

check_package() {
  local project
  project=$(mktemp -d -p "$scratch")
  "$bin/python" -m pip install -q --root-user-action=ignore --force-reinstall "$scratch"/zoobreak-*.whl
  cp examples/tests/pytest/*.py "$project"
  offline "$project" pytest -q --zoobreak-seeds 1
  offline "$package/tests" pytest -q -p no:cacheprovider
}

check_call_sites() {
  local project
  project=$(mktemp -d -p "$scratch")
  printf '%s\n' 'import os, kazoo.client' 'zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"])' 'zk.start()' 'zk.create("/a")' \
    'print("zoobreak: fail on purpose")' >"$project/worker.py"
  offline "$project" "$1" hunt --plans plans --no-faults --seeds 1 --shrink 0 --clients 1 -- python worker.py >"$project/log" 2>&1 || true
  grep 'create.* /a.*worker\.py:4' "$project/log" || { cat "$project/log" && false; }
}

plugins=(pytest-rerunfailures pytest-timeout pytest-xdist)
environment 3.9 'pytest==7.0.*' "${plugins[@]}"
"$bin/python" -m pip wheel -q -w "$scratch" ${BINARY:+--config-settings "binary=$BINARY"} "git+file://$PWD#subdirectory=$package"
check_package
environment 3.15 pytest "${plugins[@]}"
check_package
zoobreak=$bin/zoobreak
environment 3.8
check_call_sites "$zoobreak"
