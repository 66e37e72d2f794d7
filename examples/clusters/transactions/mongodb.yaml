# MONGOBIN is the folder of mongod and mongos. Release 4.2.6 is that of Jepsen's analysis; the current one is the control.
# Each replica set has one member, which keeps runs cheap. Its restart stands for a failover.
x-mongod: &mongod
  mongod.conf: |
    net: {bindIpAll: true, port: 27017}
    replication: {replSetName: "${ZOOBREAK_ROLE}${ZOOBREAK_INSTANCE}", oplogSizeMB: 50}
    storage: {dbPath: /simdisk, wiredTiger: {engineConfig: {cacheSizeGB: 0.25, configString: "log=(file_max=1MB,prealloc=false)"}}}
    systemLog: {quiet: true}
    setParameter: {diagnosticDataCollectionEnabled: false, transactionLifetimeLimitSeconds: 2}
roles:
  - name: shard
    server: true
    count: 2
    env: [MONGOBIN]
    command: exec $MONGOBIN/mongod --shardsvr --config /simdisk/mongod.conf
    files: *mongod
  - name: config
    server: true
    env: [MONGOBIN]
    command: exec $MONGOBIN/mongod --configsvr --config /simdisk/mongod.conf
    files: *mongod
  - name: router
    server: true
    env: [MONGOBIN]
    command: exec $MONGOBIN/mongos --configdb config1/config1:27017 --bind_ip_all --quiet --setParameter diagnosticDataCollectionEnabled=false
setup: /usr/bin/python3 mongodb_setup.py
workload:
  kind: transactions
  isolation: snapshot-isolation
  role: router
  driver: /usr/bin/python3 mongodb_driver.py
  interval: 50ms
  timeout: 30s # a commit is retried until its shards are back
faults: {spare: [router, config]}
session_timeout: 2s
settle: 60s
