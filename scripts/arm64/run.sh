#!/usr/bin/env bash
# Runs one command in an emulated Debian arm64 machine, and exits with its exit code, or with 125 if it gave none.
#
#   scripts/arm64/run.sh python3 -c 'import platform; print(platform.machine())'
#   GOARCH=arm64 go test -exec "$PWD/scripts/arm64/run.sh" ./sim/host/trap -run Threads
#
# The command runs as root in the current directory. The checkout is at its own path, and can be written. So is the folder
# of the command, if that is an arm64 program of the host. Maven's local repository can be read. The machine forgets all
# other writes, and has no network. Variables named ZOOBREAK_* or *_TESTS are passed on. Standard output has both streams.
#
#   ARM64_SHARE    more folders of the host, separated by colons
#   ARM64_CPU      QEMU's processor (neoverse-n1); cortex-a72 has no LSE atomics, and max,pauth-impdef=on,sve=off has PAC, BTI and RNDR
#   ARM64_CORES    1, whose clock counts instructions, so that a busy host causes no timeout; or more, on the real clock
#   ARM64_TIMEOUT  in seconds (3600)
#
# The first run builds the machine. build.sh has the variables for that.
set -euo pipefail
here=$(dirname "$(realpath "$0")")

fail() {
  echo "scripts/arm64/run.sh: $*" >&2
  exit 125
}

is_arm64_program() { [[ $1 == /* && -f $1 && $(od -An -tx1 -j18 -N2 "$1") == ' b7 00' ]]; }

# share HOST_FOLDER MACHINE_FOLDER ro|rw
share() {
  [[ -d $1 ]] || fail "cannot share $1: it is no folder"
  local tag=share${#qemu[@]} readonly=off
  [[ $3 == rw ]] || readonly=on
  qemu+=(-virtfs "local,path=${1//,/,,},mount_tag=$tag,security_model=none,multidevs=remap,readonly=$readonly")
  printf 'share %q %q %q\n' "$tag" "$2" "$3" >>"$job/command"
}

share_folders() {
  local folder folders
  IFS=: read -ra folders <<<"${ARM64_SHARE-}"
  if is_arm64_program "$1"; then folders+=("$(dirname "$1")"); fi
  for folder in "${folders[@]}" "$here/../.."; do
    folder=$(realpath -m "$folder")
    share "$folder" "$folder" rw
  done
  if [[ -d ~/.m2/repository ]]; then share ~/.m2/repository /root/.m2/repository ro; fi
}

write_command() {
  local name
  for name in $(compgen -e | grep -E '^ZOOBREAK_|_TESTS$'); do printf 'export %s=%q\n' "$name" "${!name}"; done
  printf 'cd %q\nset +e\n' "$(pwd -P)"
  printf '%q ' "$@"
  echo
}

(($#)) || fail 'usage: scripts/arm64/run.sh COMMAND [ARGUMENT]...'
# build.sh itself names a machine, which it finishes from the inside.
machine=${ARM64_UNFINISHED:-$("$here/build.sh")} || exit 125
forget=on
[[ -z ${ARM64_UNFINISHED-} ]] || forget=off

job=$(mktemp -d)
trap 'rm -rf "$job"' EXIT
cp "$here/init.sh" "$job/"

qemu=(qemu-system-aarch64 -machine virt -accel tcg -cpu "${ARM64_CPU:-neoverse-n1}" -smp "${ARM64_CORES:-1}" -m 4096
  -nic none -display none -monitor none -serial stdio -no-reboot
  -kernel "$machine/kernel" -initrd "$machine/initrd" -append 'console=ttyAMA0 loglevel=0 panic=-1 cryptomgr.notests'
  -drive "file=$machine/root,format=raw,if=virtio,snapshot=$forget"
  -virtfs "local,path=$job,mount_tag=job,security_model=none")
[[ ${ARM64_CORES:-1} != 1 ]] || qemu+=(-icount shift=0)
share_folders "$1"
write_command "$@" >>"$job/command"

TMPDIR=$job timeout --foreground "${ARM64_TIMEOUT:-3600}" "${qemu[@]}" </dev/null ||
  fail "QEMU failed, or took more than ${ARM64_TIMEOUT:-3600} seconds"
[[ -s $job/status ]] || fail 'the machine stopped before the command ended'
exit "$(<"$job/status")"
