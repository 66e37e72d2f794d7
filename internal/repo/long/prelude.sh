# shellcheck shell=bash
# What the scripts of the rows can use. They run in the root of the checkout.

# shellcheck source=scripts/projects.sh
. scripts/projects.sh # for offline
root=$PWD
export PATH=$root/bin:$PATH
go mod download # an offline command cannot

# A test that is skipped for a reason that CI does not expect fails its row.
export EXPECTED_SKIPS=$root/bin/long-skips.txt
{ cat .ci/skips.txt; echo 'OTHER_PYTHON names no second interpreter'; } >"$EXPECTED_SKIPS"
[ "$(id -u)" = 0 ] || echo 'it needs root' >>"$EXPECTED_SKIPS"

tests() { suite -count=1 -timeout=120m "$@"; }

# tier_b makes the later go commands of this shell build for the deterministic runtime.
tier_b() {
  local variables
  variables=$(zoobreak env)
  eval "$variables"
}

# The modules of the examples show one finding each, or pass, under the faults that they ask for.
short_seeds() { export ZOOBREAK_WITHOUT=thorough,kills,pauses; }

# usual_sizes is for tests that measure what users get, or whose rows have no time for more.
usual_sizes() { unset LONG_TESTS; }

java_library() { mvn -B -q -f cmd/zoobreak/packages/java install -DskipTests; }

# maven_fetch PROJECT [ARG...] downloads what the project's tests need to run offline, and runs none of them.
maven_fetch() { mvn -B -q -f "$@" test -Dgroups=nothing; }

# maven_plans PATTERN replays the plans of these folders of examples.
maven_plans() { MAVEN_ARGS=-o offline "go run ./internal/repo/exampleplans -maven -run '^($1)/'"; }

# apache_release VERSION prints a folder with the jars of that release of ZooKeeper, and a logger.
apache_release() {
  local folder=$root/bin/zookeeper-$1
  mvn -B -q -f scripts/zookeeper-release.xml -Dzookeeper.version="$1" dependency:copy-dependencies -DoutputDirectory="$folder" >&2
  echo "$folder"
}
