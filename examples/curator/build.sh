#!/usr/bin/env bash
# Compiles the examples into examples.jar, whose manifest names Curator and ZooKeeper's client.
#
#   build.sh [JAR [SOURCE...]]
#
# LIBRARIES is their class path, with absolute names. The default is Debian's libcurator-recipes-java.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
jar=${1:-$here/examples.jar}
sources=("${@:2}")
[ ${#sources[@]} -gt 0 ] || sources=("$here"/*.java)
debian=$(printf '/usr/share/java/%s.jar:' curator-{recipes,framework,client} zookeeper{,-jute} guava slf4j-{api,simple})
libraries=${LIBRARIES:-${debian%:}}

classes=$(mktemp -d)
trap 'rm -rf "$classes"' EXIT
# Inline string concatenation saves each JVM the bootstrap of invokedynamic.
javac -J-XX:TieredStopAtLevel=1 -Xlint:all,-path,-classfile -Werror -XDstringConcat=inline -cp "$libraries" -d "$classes/jar" "${sources[@]}"
echo org.slf4j.simpleLogger.defaultLogLevel=error >"$classes/jar/simplelogger.properties"
# A line of a manifest has at most 72 bytes, and one that begins with a blank continues the previous one.
echo "Class-Path: ${libraries//:/ }" | fold -w 70 | sed '2,$s/^/ /' >"$classes/manifest"
# Fixed times and a fixed order give the same bytes on every machine, so the saved plans keep their digests.
export LC_ALL=C
(cd "$classes/jar" && jar --create --file ../out.jar --manifest ../manifest --no-compress --date 2026-01-01T00:00:00Z ./*)
mv "$classes/out.jar" "$jar"
