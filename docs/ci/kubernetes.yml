# One hunt as an indexed job. It needs an image with zoobreak, sh and your programs, and a volume that all pods can write.
# When the job is complete, in any pod that has the volume: zoobreak merge shards/*.json
apiVersion: batch/v1
kind: Job
metadata:
  name: zoobreak
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: hunt
          image: example.org/zoobreak
          workingDir: /hunt
          env:
            - {name: SHARDS, value: "4"} # must equal completions
            - {name: XDG_CACHE_HOME, value: /cache} # so the pods make each class-data archive once
          command:
            - sh
            - -c
            # A pod resumes the work of the evicted pod that it replaces. A pod that wrote a result is not retried.
            - |
              i=$((JOB_COMPLETION_INDEX + 1))
              mkdir -p shards && rm -f "shards/$i.json"
              zoobreak hunt --shard "$i/$SHARDS" --workers 2 --resume --out "shards/$i" --result "shards/$i.json" "$@" || [ -e "shards/$i.json" ]
            - hunt
          # For a program: [--seeds, 1..2000, --, python3, /app/worker.py]. For a scenario file: [/app/system.yaml].
          args: ["recipe-*", --seeds, 1..20000]
          resources:
            requests: {cpu: "2", memory: 2Gi}
          volumeMounts:
            - {name: hunt, mountPath: /hunt}
            - {name: hunt, mountPath: /cache, subPath: .cache}
      volumes:
        - name: hunt
          persistentVolumeClaim: {claimName: zoobreak}
