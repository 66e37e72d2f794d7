roles:
  - name: redis
    server: true
    disk: true
    command: redis-server --protected-mode no --dir /simdisk --appendonly yes --appendfsync always
checks: all
workload:
  kind: set
  redis:
    add: SADD s $VALUE
    read: SMEMBERS s
