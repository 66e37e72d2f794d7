# Three bookies on ZooKeeper, and three clients that compete for ledgers. SYNC is the bookies' setting journalSyncData.
name: bookkeeper
zookeeper: 3
# A client with "ready" is part of the start-up, which the seeds share.
x-client: &client {depends_on: [bookie], ready: "true", volumes: [/notes]}
roles:
  - name: format
    once: true
    depends_on: [zookeeper]
    command: java bookkeepertest.Format
  - name: bookie
    server: true
    count: 3
    disk: true
    depends_on: [format, zookeeper]
    env: [SYNC]
    command: >-
      exec java -Xmx128m -Dorg.apache.bookkeeper.conf.readsystemproperties=true -DjournalSyncData=$SYNC
      bookkeepertest.Bookie --conf /simdisk/bookie.conf
    ready: 3181
    files:
      bookie.conf: |
        advertisedAddress=bookie${ZOOBREAK_INSTANCE}
        zkServers=${ZOOKEEPER}
        zkTimeout=4000
        journalDirectories=/simdisk/journal
        ledgerDirectories=/simdisk/ledgers
        # These only make a bookie smaller.
        journalPreAllocSizeMB=1
        journalRemoveFromPageCache=false
        skipListArenaChunkSize=262144
        allocatorPoolingPolicy=UnpooledHeap
        serverNumIOThreads=1
        numReadWorkerThreads=1
        numHighPriorityWorkerThreads=1
  - {name: writer, <<: *client, command: java -Xmx64m bookkeepertest.Writer}
  - {name: rival, <<: *client, command: java -Xmx64m bookkeepertest.Rival}
  - {name: reader, <<: *client, command: java -Xmx64m bookkeepertest.Reader}
# The clients warm up. What is written until then is durable, as in a cluster that was installed some time ago.
setup: sleep 3
check: java -Xmx64m bookkeepertest.FinalCheck
session_timeout: 4s
duration: 12s
