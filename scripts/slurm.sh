#!/usr/bin/env bash
# Runs a command with a Slurm of one node, which lives as long as the command does. It needs root, and
# Debian's slurmctld, slurmd, slurm-client and munge.
set -eu

dir=$(mktemp -d)
trap 'kill $(jobs -p); wait; rm -rf "$dir"' EXIT
export SLURM_CONF=$dir/slurm.conf ZOOBREAK_SLURM=1 # a test submits jobs to no other cluster
cat >"$SLURM_CONF" <<CONF
ClusterName=zoobreak
SlurmctldHost=localhost(127.0.0.1)
CommunicationParameters=NoInAddrAny,NoCtldInAddrAny
AuthInfo=socket=$dir/munge
StateSaveLocation=$dir
SlurmdSpoolDir=$dir
SlurmctldPidFile=$dir/slurmctld.pid
SlurmdPidFile=$dir/slurmd.pid
ProctrackType=proctrack/linuxproc
MpiDefault=none
NodeName=localhost NodeAddr=127.0.0.1
PartitionName=all Nodes=ALL Default=YES
CONF

mungekey --create --keyfile="$dir/key"
munged --foreground --force --key-file="$dir/key" --socket="$dir/munge" --pid-file="$dir/munged.pid" --seed-file="$dir/seed" >"$dir/munged.log" 2>&1 &
slurmctld -D >"$dir/slurmctld.log" 2>&1 &
slurmd -D -N localhost >"$dir/slurmd.log" 2>&1 &
timeout 60 sh -c 'until sinfo --noheader --format=%T 2>/dev/null | grep -qx idle; do sleep 1; done' || {
  tail "$dir"/*.log >&2
  exit 1
}
"$@"
