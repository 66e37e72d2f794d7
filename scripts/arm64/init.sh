#!/bin/bash
# The first process of the machine of run.sh. It runs /run/job/command, writes its exit code beside it, and turns the machine off.
export PATH=/usr/local/bin:/usr/bin:/usr/sbin HOME=/root LANG=C.UTF-8

mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t devtmpfs dev /dev
mkdir /dev/pts /dev/shm
mount -t devpts pts /dev/pts
mount -t tmpfs shm /dev/shm
ln -s /proc/self/fd /dev/fd
ln -s fd/0 /dev/stdin
ln -s fd/1 /dev/stdout
ln -s fd/2 /dev/stderr
ip link set lo up
hostname localhost
stty -onlcr

# share TAG FOLDER ro|rw mounts a folder of the host. Programs can map its files only if the machine caches them.
share() { mkdir -p "$2" && mount -t 9p -o "trans=virtio,cache=loose,msize=512000,$3" "$1" "$2"; }
export -f share

# The output goes through a file: the command must see no terminal, and a process that outlives it would keep a pipe open.
bash -e /run/job/command </dev/null >/tmp/.output 2>&1 &
command=$!
tail -n +1 -s 0.2 -F --pid=$command /tmp/.output 2>/dev/null
wait $command
echo $? >/run/job/status

sync
stty -onlcr # waits until the output is sent
busybox poweroff -f
