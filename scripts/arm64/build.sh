#!/usr/bin/env bash
# Builds the machine of run.sh from Debian's packages, unless it is cached, and prints its folder. It installs nothing on the host,
# which must be Debian with fetched package lists, and have qemu-system-arm, cpio, e2fsprogs and xz-utils.
#
#   ARM64_CACHE   where machines are kept (~/.cache/zoobreak-arm64); one takes 2 GB
#   ARM64_SUITE   the release of Debian (the host's)
#   ARM64_KERNEL  the package of the kernel (linux-image-arm64); trixie has linux-image-arm64-16k, with pages of 16 KiB
set -euo pipefail
here=$(dirname "$(realpath "$0")")
PATH=$PATH:/usr/sbin:/sbin
# shellcheck source=scripts/debian.sh
. "$here/../debian.sh"

packages=(base-files bash busybox-static coreutils dash diffutils findutils grep gzip hostname iproute2 libc-bin mawk mount netbase
  procps sed strace tar util-linux binutils gcc git libc6-dev musl-tools curl openssl
  default-jdk-headless maven junit5 libcurator-recipes-java libslf4j-java zookeeper
  python3 python3-kazoo python3-pytest python3-redis redis-server)
suite=${ARM64_SUITE:-$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)}
kernel=${ARM64_KERNEL:-linux-image-arm64}
cache=$(realpath -m "${ARM64_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/zoobreak-arm64}")
machine=$cache/$suite-$kernel-$(cksum <<<"${packages[*]}" | cut -d' ' -f1)

fail() {
  echo "scripts/arm64/build.sh: $*" >&2
  exit 1
}

# set_up_root does what the tests need of the packages' scripts, as far as the host can.
set_up_root() (
  cd "$1"
  mkdir -p dev proc sys run/job root
  printf '%s\n' root:x:0:0::/root:/bin/bash nobody:x:65534:65534::/nonexistent:/bin/false >etc/passwd
  printf '%s\n' root:x:0: nogroup:x:65534: >etc/group
  echo '127.0.0.1 localhost' >etc/hosts
  ln -s gcc usr/bin/cc
  ln -s mawk usr/bin/awk
  ln -s conf_example etc/zookeeper/conf
  ln -s /usr/share/maven/bin/mvn /usr/lib/jvm/default-java/bin/{java,javac,jar} usr/bin/
  # Bytecode is the same on every architecture, so the host's Python saves the machine this work if it is the same release.
  python=/usr/bin/$(readlink usr/bin/python3)
  if [[ -x $python ]]; then "$python" -m compileall -qq -s "$PWD" -p / "$PWD"/usr/lib/python3* || true; fi
)

# add_module copies a module of the kernel into the initrd, after those that it needs. One that is built in has no file.
add_module() {
  local file dependency copy=$work/initrd/modules/$1.ko
  file=$(find "$work/linux/usr/lib/modules" -name "${1//[-_]/[-_]}.ko*" -print -quit)
  [[ $file && ! -e $copy ]] || return 0
  xz -dcf "$file" >"$copy"
  for dependency in $(grep -aoP '(?<![a-z])depends=\K[\w,-]*' "$copy" | tr , ' '); do add_module "$dependency"; done
  echo "busybox insmod /modules/$1.ko" >>"$work/initrd/init"
}

# make_initrd ends in switch_root, because the kernel lets no process in a chroot make a user namespace.
make_initrd() {
  local module
  mkdir -p "$work"/initrd/{bin,modules,dev,root}
  cp "$work/root/usr/bin/busybox" "$work/initrd/bin/"
  printf '%s\n' '#!/bin/busybox sh' 'set -e' 'busybox mount -t devtmpfs dev /dev' >"$work/initrd/init"
  for module in virtio_pci virtio_blk crc32c_generic ext4 9pnet_virtio 9p overlay; do add_module $module; done
  printf '%s\n' 'busybox mount -t ext4 /dev/vda /root' 'busybox mount -t 9p -o trans=virtio job /root/run/job' \
    'exec busybox switch_root /root /bin/bash /run/job/init.sh' >>"$work/initrd/init"
  chmod +x "$work/initrd/init"
  (cd "$work/initrd" && find . | cpio --quiet -o -H newc -R 0:0) >"$work/machine/initrd"
}

build() {
  local tool
  for tool in qemu-system-aarch64:qemu-system-arm cpio:cpio mke2fs:e2fsprogs xz:xz-utils apt-get:apt; do
    command -v "${tool%:*}" >/dev/null || fail "${tool%:*} is missing: on Debian, install ${tool#*:}"
  done
  echo "Building $machine"
  work=$(mktemp -d "$cache/build.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  mkdir "$work/machine"
  fetch_lists arm64 "$suite"
  with_dependencies "$kernel" | grep '^linux-image-[0-9]' | unpack "$work/linux"
  with_dependencies "${packages[@]}" | unpack "$work/root"
  set_up_root "$work/root"
  cp "$work"/linux/boot/vmlinuz-* "$work/machine/kernel"
  make_initrd
  mke2fs -q -t ext4 -O ^has_journal -d "$work/root" "$work/machine/root" 8G >/dev/null
  (cd "$here" && ARM64_UNFINISHED=$work/machine ./run.sh sh -ec 'ldconfig; java -Xshare:dump >/dev/null; python3 -m compileall -qq /usr/lib/python3* || true')
  mv "$work/machine" "$machine"
}

mkdir -p "$cache"
exec 9>"$cache/lock" # go test starts several machines at once
flock 9
[[ -d $machine ]] || build >&2
echo "$machine"
