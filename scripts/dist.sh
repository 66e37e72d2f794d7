#!/usr/bin/env bash
# Builds the packages that docs/install.md lists. On Debian it needs python3, npm and maven. Variables:
#
#   PLATFORMS  any of linux/amd64, linux/arm64, darwin/amd64 and darwin/arm64; the default is Linux on this architecture
#   FORMATS    any of archive, deb, wheel, npm and maven; the default is all, but maven only where Maven is installed
#   VERSION    such as v1.2.3 or v1.2.3-rc.1; the default comes from git
#   BINARY     a binary to package as it is, for one platform
#   HOST_ONLY  if set, build as go install does, which shares its cache; that binary has local paths, and may need this C library
#   PYTHON     the interpreter that packs the wheel
#   DIST       the directory to fill; the default is dist in the checkout
set -euo pipefail
umask 022

die() { echo "dist: $*" >&2; exit 1; }

# pip runs this script on a Mac too, so the wheel needs only Bash 3.2, and none of GNU's tools.
absolute() { if [[ $1 = /* ]]; then echo "$1"; else echo "$PWD/$1"; fi; }
command -v sha256sum >/dev/null || sha256sum() { shasum -a 256 "$@"; }

root=$(cd "$(dirname "$0")/.." && pwd)
packages=$root/cmd/zoobreak/packages
dist=$(absolute "${DIST:-$root/dist}")
binary=${BINARY:+$(absolute "$BINARY")}
read -ra platforms <<<"${PLATFORMS:-linux/$(go env GOHOSTARCH)}"
read -ra formats <<<"${FORMATS:-archive deb wheel npm}"
if [ -z "${FORMATS:-}" ]; then
  if command -v mvn >/dev/null; then formats+=(maven); else echo "dist: mvn is missing, so the Maven artifact is left out" >&2; fi
fi
cd "$root"

# git_version prints the commit's tag, or a development version that sorts between the last release and the next.
git_version() {
  local last next=v0.1.0 dirty=
  git diff --quiet HEAD || dirty=.dirty
  [ -n "$dirty" ] || ! git describe --tags --match 'v[0-9]*' --exact-match 2>/dev/null || return 0
  if last=$(git describe --tags --match 'v[0-9]*' --exclude '*-*' --abbrev=0 2>/dev/null); then
    next=${last%.*}.$((${last##*.} + 1))
  fi
  echo "$next-dev.$(git rev-list --count HEAD)+g$(git rev-parse --short=8 HEAD)$dirty"
}

revision=$(git rev-parse HEAD 2>/dev/null) || revision=
[ -n "${VERSION:-}$revision" ] || die "this is no git checkout; set VERSION"
version=${VERSION:-$(git_version)}
version=${version#v}
[[ $version =~ ^([0-9]+\.[0-9]+\.[0-9]+)(-(dev|alpha|beta|rc)\.([0-9]+))?(\+[a-z0-9.]+)?$ ]] ||
  die "the version $version is not like v1.2.3 or v1.2.3-rc.1"
case ${BASH_REMATCH[3]} in dev) stage=.dev ;; alpha) stage=a ;; beta) stage=b ;; *) stage=${BASH_REMATCH[3]} ;; esac
python_version=${BASH_REMATCH[1]}$stage${BASH_REMATCH[4]}${BASH_REMATCH[5]}
deb_version=${version/-/\~}

# A static binary runs with any C library.
wheel_tags() {
  if [[ -n ${HOST_ONLY:-} && $1 = linux/* ]]; then
    echo "linux_$(uname -m)"
    return
  fi
  case $1 in
  linux/amd64) echo manylinux_2_17_x86_64 musllinux_1_1_x86_64 ;;
  linux/arm64) echo manylinux_2_17_aarch64 musllinux_1_1_aarch64 ;;
  darwin/amd64) echo macosx_12_0_x86_64 ;;
  darwin/arm64) echo macosx_12_0_arm64 ;;
  esac
}

# The tools take their timestamps from this, so that one commit gives the same bytes.
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
export SOURCE_DATE_EPOCH

# check_inputs fails before anything is compiled.
check_inputs() {
  local platform format
  [ -z "$binary" ] || [ ${#platforms[@]} = 1 ] || die "BINARY goes with one platform"
  for platform in "${platforms[@]}"; do
    [ -n "$(wheel_tags "$platform")" ] || die "$platform is not one of linux/amd64, linux/arm64, darwin/amd64 and darwin/arm64"
  done
  for format in "${formats[@]}"; do
    case $format in
    archive) ;;
    deb) command -v dpkg-deb >/dev/null || die "the deb needs dpkg-deb; or leave it out of FORMATS" ;;
    npm) command -v npm >/dev/null || die "the npm package needs npm; or leave it out of FORMATS" ;;
    maven) command -v mvn >/dev/null || die "the Maven artifact needs Maven and a JDK; or leave it out of FORMATS" ;;
    wheel)
      for python in "${PYTHON:-python3}" /usr/bin/python3 ''; do
        [ -n "$python" ] || die "the wheel needs Python 3.11 or later, or an older one with tomli; or leave it out of FORMATS"
        ! "$python" -c 'import sys; sys.version_info >= (3, 11) or __import__("tomli")' 2>/dev/null || break
      done
      ;;
    *) die "$format is not one of archive, deb, wheel, npm and maven" ;;
    esac
  done
}

# prepare puts what all formats hold into $work.
prepare() {
  local stamp=github.com/zoobreak/zoobreak/internal/lib/release build=(env CGO_ENABLED=0 go build -trimpath)
  [ -z "${HOST_ONLY:-}" ] || build=(go build)
  mkdir -p "$work/legal"
  if [ -n "$binary" ]; then
    cp "$binary" "$work/zoobreak"
  else
    GOOS=$os GOARCH=$arch "${build[@]}" -buildvcs=false -o "$work/zoobreak" \
      -ldflags "-s -w -X $stamp.Version=v$version -X $stamp.Revision=$revision" ./cmd/zoobreak
  fi
  install -m 644 LICENSE NOTICE "$work/legal"
  go run ./internal/repo/licenses "$os" "$arch" >"$work/legal/THIRD-PARTY"
}

# put DIRECTORY FILE... copies files with modes that do not depend on the checkout's.
put() {
  local file
  for file in "${@:2}"; do
    install -D -m "$([ "$file" = "$work/zoobreak" ] && echo 755 || echo 644)" -t "$1" "$file"
  done
}

# pip takes any tar file whose name begins with "zoobreak-" for the source of a Python package, so these have underscores.
pack_archive() {
  local name=zoobreak_${version}_${os}_$arch
  put "$work/$name" "$work/zoobreak" "$work"/legal/* "$packages/java/Zoobreak.java"
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -c "$name" | gzip -n >"$out/$name.tar.gz"
}

pack_deb() {
  [ "$os" = linux ] || return 0
  local tree=$work/deb size
  put "$tree/usr/bin" "$work/zoobreak"
  put "$tree/usr/share/zoobreak" "$packages/java/Zoobreak.java"
  mkdir -p "$tree/DEBIAN" "$tree/usr/share/doc/zoobreak"
  cat "$work"/legal/{NOTICE,LICENSE,THIRD-PARTY} >"$tree/usr/share/doc/zoobreak/copyright"
  size=$(($(stat -c %s "$work/zoobreak") / 1024))
  sed "s/@VERSION@/$deb_version/; s/@ARCH@/$arch/; s/@SIZE@/$size/" "$packages/deb/control" >"$tree/DEBIAN/control"
  # GitHub would rename a file with a tilde, and its checksum would no longer be found.
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$tree" "$out/zoobreak_${version}_$arch.deb" >/dev/null
}

pack_wheel() {
  "$python" "$packages/python/backend/zoobreak_wheel.py" "$out" "$python_version" "$(wheel_tags "$platform")" "$work/zoobreak" "$work/legal"
}

pack_npm() {
  local tree=$work/npm cpu=${arch/amd64/x64}
  put "$tree" "$work/zoobreak" "$work"/legal/*
  sed "s/@VERSION@/$version/; s/@OS@/$os/; s/@ARCH@/$cpu/" "$packages/npm/package.json" >"$tree/package.json"
  (cd "$tree" && npm pack --offline --loglevel=error >/dev/null)
  mv "$tree"/zoobreak-*.tgz "$out/zoobreak_${version}_${os}_$cpu.tgz"
}

# The one artifact has the command of each platform with the simulator. Elsewhere, mvn install builds one for its host.
pack_maven() {
  [ "$os" = linux ] || return 0
  if [ -e "$scratch/bundle" ]; then
    install -m 755 "$work/zoobreak" "$scratch/bundle/zoobreak-other"
  else
    put "$scratch/bundle" "$work/zoobreak" "$work"/legal/*
  fi
}

build_maven() {
  local tree=$scratch/maven
  mkdir -p "$tree"
  cp -R "$packages/java/src" "$tree"
  sed "s|<version>.*-SNAPSHOT</version>|<version>$version</version>|" "$packages/java/pom.xml" >"$tree/pom.xml"
  mvn -B -q -f "$tree" -Dbundle="$scratch/bundle" -Dmaven.test.skip -Dproject.build.outputTimestamp="$SOURCE_DATE_EPOCH" package >&2
  cp "$tree/target/zoobreak-$version.jar" "$out"
  put "$out/maven" "$tree/target/zoobreak-$version"-{sources,javadoc}.jar # dist/*.jar must remain one file
  cp "$tree/pom.xml" "$out/zoobreak-$version.pom"
}

check_inputs
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
out=$scratch/out
mkdir -p "$out" "$dist"
for platform in "${platforms[@]}"; do
  os=${platform%/*} arch=${platform#*/} work=$scratch/$platform
  prepare
  for format in "${formats[@]}"; do "pack_$format"; done
done
[ ! -e "$scratch/bundle" ] || build_maven
(cd "$out" && sha256sum zoobreak* >SHA256SUMS)

# Packages of an earlier version would match the same patterns.
rm -f "$dist"/zoobreak[-_][0-9]*.{tar.gz,deb,whl,tgz,jar,pom} "$dist"/maven/zoobreak-*.jar
[ ! -d "$out/maven" ] || { put "$dist/maven" "$out"/maven/* && rm -r "$out/maven"; }
mv "$out"/* "$dist"
cat "$dist/SHA256SUMS"
