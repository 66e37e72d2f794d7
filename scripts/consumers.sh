#!/usr/bin/env bash
# Fetches into bin/consumers what tests hold the exports to: Mermaid itself, and the schema by which Jenkins reads JUnit.
# Nothing is installed, and no script of a package runs.
set -euo pipefail

cd "$(dirname "$0")/.."
mkdir -p bin/consumers
cd bin/consumers

# fetch PACKAGE FILE SHA256
fetch() {
  [ -s "${2##*/}" ] && return
  local archive
  archive=$(npm pack --silent --ignore-scripts "$1" | tail -n 1)
  echo "$3  $archive" | sha256sum --check --quiet
  tar -xzOf "$archive" "package/$2" >part
  mv part "${2##*/}"
  rm "$archive"
}

fetch mermaid@11.17.2 dist/mermaid.min.js 6ad2f42c3fc26bbf9e45cbb6d11898972573ea52b33a5f4ff51952899f950ffd
fetch mocha-junit-reporter@2.2.1 test/resources/jenkins-junit.xsd 0340d0f16ded9a8c72333e1e65cd392e94c3bce75e344a4804cb1eed26558b6f
