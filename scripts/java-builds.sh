#!/usr/bin/env bash
# Runs the project in java-builds/ with several JDKs, versions of JUnit and build tools. In each, two tests must pass, and another
# must fail at the right line of another module, and again by the command that it prints. The row spring follows the README
# of examples/spring. The last three run java-frameworks/ with one framework alone, which must fail, and pass after its fix.
# Arguments select rows, such as gradle or 25.
#
# It needs the installed Java library, mvn, unshare, and micromamba for conda-forge. Variables:
#
#   ENVS               a directory that keeps those tools for the next time
#   JAVA8, JAVA17 ...  the homes of other JDKs
#   ROW                one row in place of the others: its name, the JDK and the version of the framework
#   ARTIFACT_VERSIONS  other versions for the POMs, such as 'maven-surefire-plugin=3.6.0 zookeeper=3.8.4'
set -euo pipefail

rows=('gradle 8 5.13.4' 'gradle 25 6.1.3' 'maven 25 5.13.4' 'kotlin 17 6.0.1' 'spring 25 managed' 'jupiter 17 6.1.3' 'junit4 17 4.13.2' 'testng 17 7.13.0')
[ -z "${ROW:-}" ] || rows=("$ROW")
root=$(cd "$(dirname "$0")/.." && pwd)
export GRADLE_OPTS=-Dorg.gradle.daemon=false
# shellcheck source=scripts/projects.sh
. "$root/scripts/projects.sh"

# set_versions edits the POM in this directory.
set_versions() {
  local pair
  for pair in ${ARTIFACT_VERSIONS:-}; do
    sed -z -i -E "s|(<artifactId>${pair%=*}</artifactId>)(\s*<version>[^<]*</version>)?|\1<version>${pair#*=}</version>|" pom.xml
  done
}

# prepare fetches the dependencies, turns the tool's network off, and sets the command of the tests.
# Maven fetches some only to run a test, so its argument selects tests that need no simulator.
prepare() {
  local home=JAVA$java
  home=${!home:-$(environment "java-$java" "openjdk=$java")}
  if [ "$tool" = gradle ]; then
    printf '%s\n' "junit=$junit" "jdk=$home" >gradle.properties
    command -v gradle || PATH=$PATH:$(environment gradle gradle openjdk=17)/bin
    gradle -q fetch || return
    echo 'gradle.startParameter.offline = true' >>settings.gradle
    command='gradle hunts'
  else
    set_versions
    mkdir .mvn
    printf '%s\n' "-Dframework.version=$junit" "-Djvm=$home/bin/java" --batch-mode >.mvn/maven.config
    command='mvn test'
    [ "$tool" = spring ] || command+=" -P$tool"
    $command -q "${1:--Dgroups=nothing}" || return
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
  ends 0 "ZOOBREAK_NO_NEIGHBORS=1 $command" 'issuesInvoices: pass'
}

check_framework() {
  local command
  mv "src/$tool" src/test
  prepare -Dtest=PlainTest >log 2>&1 || { cat log; return 1; }
  ends 1 "ZOOBREAK_SHRINK=0 $command" 'rule lost-reply' 'Orders\.java:14' 'Tests run: 2, Failures: 1, Errors: 0, Skipped: 0' || return
  ends 1 "$(sed -n 's/^ *To reproduce: *//p' log | head -1)" 'rule lost-reply' || return
  sed -i 's/withMode(.*_SEQUENTIAL)/idempotent()/' src/main/java/shop/Orders.java
  ends 0 "ZOOBREAK_NO_NEIGHBORS=1 $command" 'placesOneOrder: pass' 'Tests run: 2, Failures: 0, Errors: 0, Skipped: 0'
}

work=$(mktemp -d -p /var/tmp)
trap 'rm -rf "$work"' EXIT
wrong=0
for row in "${rows[@]}"; do
  for word; do [[ " $row " == *" $word "* ]] || continue 2; done
  read -r tool java junit <<<"$row"
  case $tool in
    spring) project=examples/spring check=check_spring ;;
    jupiter | junit4 | testng) project=scripts/java-frameworks check=check_framework ;;
    *) project=scripts/java-builds check=check_project ;;
  esac
  cp -R "$root/$project" "$work/${row// /-}"
  if (cd "$work/${row// /-}" && $check); then result=ok; else result=WRONG wrong=1; fi
  echo "$result: $tool, Java $java, framework $junit"
done
exit $wrong
