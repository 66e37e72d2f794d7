# Redis is killed between the write and the sync of its log. It restarts, and serves that entry without syncing it.
# A power loss then takes a value that a client has read. No acknowledged write is lost.
roles:
  - name: redis
    server: true
    disk: true
    command: redis-server --protected-mode no --dir /simdisk --appendonly yes --appendfsync always
checks: all
workload:
  kind: set
  commands:
    add: redis-cli -e -h $HOST sadd s $VALUE
    read: redis-cli -e -h $HOST smembers s
