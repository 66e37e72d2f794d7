#!/usr/bin/env bash
# Tries zoobreak with what a user would install today: no version is pinned. In each part a project must fail, and pass after its fix.
# Arguments select parts:
#
#   go         the README's Go test in both tiers, with the newest Go, and with a release candidate if one is newer
#   pytest     python-project/, with the newest CPython, pytest and kazoo
#   jupiter    java-frameworks/ with JUnit's Jupiter alone, and the newest JDK, Maven, Surefire, Curator and ZooKeeper client
#   junit4     the same with JUnit 4 alone
#   testng     the same with TestNG alone
#   gradle     java-builds/ with the newest Gradle, and the last release of JUnit 5
#   spring     examples/spring with the newest Spring Boot
#   zookeeper  a naive and a correct recipe on the newest servers of Apache ZooKeeper
#   readme     the README's Java test with the newest Java tools, and its scenario file with the newest Redis
#   linux      a launcher script with the kernel and the uutils coreutils of Debian unstable, where only a tracer may change code
#
# It needs Go, git, unshare, ip, and micromamba for conda-forge. It installs the Java library into the local Maven repository.
# The part linux needs Debian on amd64, with qemu-system-x86 and cpio. WITHOUT names a part to leave out.
# Downloads stay in the caches of those tools. ENVS names a directory that keeps the environments, which then stop being the newest.
# shellcheck disable=SC2329 # the parts are called by their names
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=scripts/projects.sh
. "$root/scripts/projects.sh"
# shellcheck source=scripts/debian.sh
. "$root/scripts/debian.sh"

all=(go pytest jupiter junit4 testng gradle spring zookeeper readme linux)
artifacts=(
  org.junit.jupiter:junit-jupiter junit:junit org.testng:testng org.apache.maven.plugins:maven-surefire-plugin
  org.apache.curator:curator-framework org.apache.zookeeper:zookeeper io.dropwizard.metrics:metrics-core org.xerial.snappy:snappy-java
  org.slf4j:slf4j-simple org.springframework.boot:spring-boot-starter-parent org.springframework.integration:spring-integration-zookeeper
)
metadata=${XDG_CACHE_HOME:-$HOME/.cache}/zoobreak-newest
export MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1"

# took notes a version for the summary.
took() { echo "$*" | tee -a "$work/versions"; }

# once runs a function unless an earlier part has.
once() { [ -e "$work/$1.done" ] || { "$1"; touch "$work/$1.done"; }; }

build_command() { go build -C "$root" -o "$work/zoobreak" ./cmd/zoobreak; }

install_library() { mvn -B -q -f "$root/cmd/zoobreak/packages/java" install -DskipTests; }

# pom DEPENDENCIES
pom() {
  echo "<project><modelVersion>4.0.0</modelVersion><groupId>org.example</groupId><artifactId>newest</artifactId><version>1</version>"
  echo "<dependencies>$1</dependencies></project>"
}

# dependency GROUP:ARTIFACT VERSION [ELEMENTS]
dependency() { echo "<dependency><groupId>${1%:*}</groupId><artifactId>${1#*:}</artifactId><version>$2</version>${3:-}</dependency>"; }

# fetch_metadata has Maven list the versions of each artifact, from the repository that its settings name.
fetch_metadata() {
  local artifact alone='<type>pom</type><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>'
  mkdir -p "$work/metadata"
  pom "$(for artifact in "${artifacts[@]}"; do dependency "$artifact" RELEASE "$alone"; done)" >"$work/metadata/pom.xml"
  mvn -B -q --update-snapshots -f "$work/metadata" -Dmaven.repo.local="$metadata" compile
}

# newest ARTIFACT [MAJOR] prints a version. Maven's own RELEASE can be a milestone.
newest() {
  local version
  version=$(find "$metadata" -path "*/$1/maven-metadata-*.xml" -exec grep -ohE "<version>${2:-[0-9]+}\.[0-9.]+<" {} + | tr -dc '0-9.\n' | sort -V | tail -1)
  took "$1 ${version:?Maven lists no release of $1}" >&2
  echo "$version"
}

# use_versions ARTIFACT... has the projects take the newest release of each.
use_versions() {
  local artifact
  export ARTIFACT_VERSIONS=''
  for artifact; do ARTIFACT_VERSIONS+=" $artifact=$(newest "$artifact")"; done
}

# use_java puts the newest JDK and Maven first in PATH, and sets java to the JDK's major version.
use_java() {
  local jdk maven
  jdk=$(environment java-newest openjdk)
  maven=$(environment maven-newest --no-deps maven) # its dependencies could hold the JDK back
  export JAVA_HOME=$jdk/lib/jvm
  tools=$JAVA_HOME/bin:$maven/bin
  PATH=$tools:$PATH
  java=$(java --version | sed -nE '1s/^[^ ]+ ([0-9]+).*/\1/p')
  export "JAVA$java=$JAVA_HOME"
  took "$(java --version | sed -n 1p)"
  took "$(mvn -B --version | grep -oE 'Apache Maven [^ ]+')"
  once fetch_metadata
}

# java_row NAME VERSION runs a row of java-builds.sh.
java_row() {
  once install_library
  ROW="$1 $java $2" "$root/scripts/java-builds.sh"
}

# framework ROW ARTIFACT
framework() {
  use_java
  use_versions maven-surefire-plugin curator-framework zookeeper
  java_row "$1" "$(newest "$2")"
}

# readme_tests TEST... runs tests of the README's examples. One that is skipped has not passed.
readme_tests() {
  local IFS='|' test
  LONG_TESTS=1 go test -C "$root" -count=1 -timeout=60m -v -run "^($*)\$" ./internal/repo/readme >log 2>&1 || true
  for test; do expect log "^--- PASS: $test "; done
}

part_go() {
  local stable latest release
  stable=$(go list -C "$root" -m -f '{{.Version}}' go@latest)
  latest=$(go list -C "$root" -m -versions go | awk '{print $NF}')
  for release in $(printf '%s\n' "$stable" "$latest" | uniq); do
    export GOTOOLCHAIN=go$release
    took "$(go version)"
    readme_tests TestGoTestOfALock TestGoTestOfALockInTierB
  done
}

part_pytest() {
  once build_command
  BINARY=$work/zoobreak "$root/scripts/python-versions.sh" newest | tee log
  took "$(sed -n 's/^== //p' log)" >/dev/null
}

part_jupiter() { framework jupiter junit-jupiter; }

part_junit4() { framework junit4 junit; }

part_testng() { framework testng testng; }

# Gradle itself runs on a JDK that it supports, and its tests on the newest.
part_gradle() {
  local gradle
  use_java
  once install_library
  gradle=$(environment gradle-newest gradle)
  export JAVA_HOME=$gradle/lib/jvm
  PATH=$gradle/bin:$PATH
  took "$(gradle --version | grep '^Gradle ')"
  java_row gradle "$(newest junit-jupiter 5)"
}

# The module for ZooKeeper may be released later than the Spring Boot that names it.
part_spring() {
  use_java
  use_versions spring-boot-starter-parent spring-integration-zookeeper
  java_row spring managed
}

# A server needs three libraries that its POM leaves to the distribution.
part_zookeeper() {
  local apache='--apache --zookeeper release'
  use_java
  once build_command
  pom "$(
    dependency org.apache.zookeeper:zookeeper "$(newest zookeeper)"
    dependency io.dropwizard.metrics:metrics-core "$(newest metrics-core 4)"
    dependency org.xerial.snappy:snappy-java "$(newest snappy-java)"
    dependency org.slf4j:slf4j-simple "$(newest slf4j-simple)"
  )" >pom.xml
  mvn -B -q dependency:copy-dependencies -DoutputDirectory=release
  cp "$root/scenarios/catalogue/testdata/naive/B13.json" .
  ends 1 "$work/zoobreak replay B13.json $apache" 'ME-effect'
  ends 0 "$work/zoobreak run recipe-lock --seed 1 $apache" '^PASS'
}

part_readme() {
  local redis
  use_java
  once install_library
  once build_command
  use_versions maven-surefire-plugin curator-framework junit-jupiter
  redis=$(environment redis-newest redis-server)
  took "$("$redis/bin/redis-server" --version | cut -d ' ' -f 1-3)"
  export README_TESTS_BINARY=$work/zoobreak README_TESTS_PATH=$tools:$redis/bin:/usr/bin:/bin
  readme_tests TestMavenRunsTheREADME TestASystemOfPrograms
}

# Ubuntu has uutils for its coreutils. The option is the default from Linux 7.1 on, which a distribution may change.
part_linux() {
  local options='console=ttyS0 loglevel=0 panic=-1 cryptomgr.notests proc_mem.force_override=ptrace'
  fetch_lists amd64 unstable
  with_dependencies linux-image-cloud-amd64 | grep -E '^linux-(image|binary)-[0-9]' | unpack "$PWD/linux"
  with_dependencies busybox-static dash rust-coreutils | unpack "$PWD/machine"
  CGO_ENABLED=0 go build -C "$root" -o "$PWD/machine/usr/bin/zoobreak" ./cmd/zoobreak
  cp -R "$root/scripts/newest-linux/." machine
  (cd machine && mkdir -p dev proc tmp && ln -s usr/lib64 . && find . | cpio --quiet -o -H newc -R 0:0) >initrd
  timeout 1200 qemu-system-x86_64 -accel tcg -cpu max -m 2048 -nic none -display none -monitor none -serial stdio -no-reboot \
    -kernel "$(find linux -name 'vmlinuz*' -type f -print -quit)" -initrd initrd -append "$options" </dev/null | tr -d '\r' >log
  expect log '^took Linux' '^took .*uutils' '^doctor: exit code 0' '^broken: exit code 1' 'no answer to ruko' '^fixed: exit code 0'
  took "$(sed -n 's/^took //p' log)"
}

[ $# -gt 0 ] || set -- "${all[@]}"
for part; do
  [[ " ${all[*]} " == *" $part "* ]] || { echo "newest.sh: there is no part $part; the parts are ${all[*]}" >&2; exit 64; }
done
work=$(mktemp -d -p /var/tmp)
trap 'rm -rf "$work"' EXIT
touch "$work/versions"
results=() wrong=0
for part; do
  [ "$part" != "${WITHOUT:-}" ] || continue
  echo "== $part"
  began=$SECONDS result=ok
  # A subshell in a condition would ignore set -e.
  set +e
  (
    set -e
    cd "$(mktemp -d -p "$work")"
    "part_$part"
  )
  code=$?
  set -e
  [ $code = 0 ] || result=WRONG wrong=1
  results+=("$result: $part, in $((SECONDS - began)) s")
done
echo '== versions'
sort -u "$work/versions"
printf '%s\n' '== results' "${results[@]}"
exit $wrong
