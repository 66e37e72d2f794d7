#!/usr/bin/env bash
# Runs the project in java-builds/ with several JDKs, versions of JUnit and build tools. In each, two tests must pass, and another
# must fail at the right line of another module, and again by the command that it prints. The last row follows the README
# of examples/spring. Arguments select rows, such as gradle or 25.
#
# It needs the installed Java library, mvn, unshare, and micromamba for conda-forge. ENVS names a directory that keeps those
# tools for the next time. JAVA8, JAVA17 and JAVA25 can name the homes of other JDKs.
set -euo pipefail

rows=('gradle 8 5.13.4' 'maven 25 5.13.4' 'kotlin 17 6.0.1' 'spring 17 5')
root=$(cd "$(dirname "$0")/.." && pwd)
export GRADLE_OPTS=-Dorg.gradle.daemon=false

# offline runs a command line with only a loopback network, so that no simulated address can reach a real one.
offline() { unshare -rn bash -c "ip link set lo up && $1"; }

# expect FILE PATTERN...
expect() {
  local pattern
  for pattern in "${@:2}"; do
    grep -qE -- "$pattern" "$1" || { tail -60 "$1"; echo "missing: $pattern"; return 1; }
  done
}

# environment NAME PACKAGE... prints the directory that has those packages.
environment() {
  local directory=${ENVS:-$work}/$1
  [ -d "$directory" ] || micromamba create -y -q -p "$directory" -c conda-forge "${@:2}" >&2
  echo "$directory"
}

# prepare fetches the dependencies, turns the tool's network off, and sets the command of the tests.
prepare() {
  local home=JAVA$java
  home=${!home:-$(environment "java-$java" "openjdk=$java")}
  if [ "$tool" = gradle ]; then
    printf '%s\n' "junit=$junit" "jdk=$home" >gradle.properties
    command -v gradle || PATH=$PATH:$(environment gradle gradle openjdk=17)/bin
    gradle -q fetch
    echo 'gradle.startParameter.offline = true' >>settings.gradle
    command='gradle hunts'
  else
    mkdir .mvn
    printf '%s\n' "-Djupiter.version=$junit" "-Djvm=$home/bin/java" --batch-mode >.mvn/maven.config
    command='mvn test'
    [ "$tool" = spring ] || command+=" -P$tool"
    $command -q -Dgroups=nothing
    echo --offline >>.mvn/maven.config
  fi
}

check_project() {
  local command replay finding='Orders\.java:9'
  prepare >log 2>&1 || { cat log; return 1; }
  offline "ZOOBREAK_NO_FAULTS=1 $command" >log 2>&1 || true
  expect log 'readsItsNode: pass' 'waitsForItsThread: pass' 'placesOrders: fail' "$finding.*breaks the rule here" "runs on Java $java\$" || return
  [ -f "$(sed -n 's/^ *Report: *//p' log)" ] || { echo 'the report does not open'; return 1; }
  replay=$(sed -n 's/^ *To reproduce: *//p' log)
  offline "$replay" >log 2>&1 && { echo "this passes: $replay"; return 1; }
  expect log 'placesOrders: fail' "$finding"
}

check_spring() {
  local command
  prepare >log 2>&1 || { cat log; return 1; }
  offline "ZOOBREAK_SHRINK=0 $command" >log 2>&1 || true
  expect log '"noNumberTwice" does not hold' 'Invoices\.java:[0-9]+' || return
  if grep -rq 'Mockito is currently self-attaching' zoobreak-out; then echo 'Mockito has started without a mock'; return 1; fi
  sed -i "s/.*setData().*/$(sed -n 's/^+//p' README.md)/" src/main/java/billing/Invoices.java
  offline "$command" >log 2>&1 || true
  expect log 'issuesInvoices: pass'
}

work=$(mktemp -d -p /var/tmp)
trap 'rm -rf "$work"' EXIT
wrong=0
for row in "${rows[@]}"; do
  for word; do [[ " $row " == *" $word "* ]] || continue 2; done
  read -r tool java junit <<<"$row"
  project=scripts/java-builds check=check_project
  [ "$tool" != spring ] || project=examples/spring check=check_spring
  cp -R "$root/$project" "$work/${row// /-}"
  if (cd "$work/${row// /-}" && $check); then result=ok; else result=WRONG wrong=1; fi
  echo "$result: $tool, Java $java, JUnit $junit"
done
exit $wrong
