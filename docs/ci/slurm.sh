#!/bin/sh
# One hunt as a job array of Slurm, and a job behind it that merges the shards into shards/report.txt. Call it in a
# directory that all nodes share, with what `zoobreak hunt` is to be told:
#
#     SHARDS=100 sh slurm.sh 'recipe-*' --seeds 1..20000
#
# A task that is preempted and requeued goes on where it was.
set -eu
: "${SHARDS:=4}"
mkdir -p shards
rm -f shards/*.json # of an earlier hunt

array=$(sbatch --parsable --requeue --array="1-$SHARDS" --job-name=zoobreak --output=shards/%a.txt /dev/stdin "$@" <<'TASK'
#!/bin/sh
i=$SLURM_ARRAY_TASK_ID
exec zoobreak hunt "$@" --shard "$i/$SLURM_ARRAY_TASK_COUNT" --workers "${SLURM_CPUS_PER_TASK:-1}" --resume --out "shards/$i" --result "shards/$i.json"
TASK
)

# After any end: a shard that finds something fails, and merge says which are missing. Its exit code is this script's.
sbatch --wait --dependency="afterany:${array%%;*}" --job-name=zoobreak-merge --output=shards/report.txt --wrap='zoobreak merge shards/*.json'
