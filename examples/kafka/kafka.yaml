# Three brokers on ZooKeeper, and one partition with three replicas. FLUSH is the number of records between two syncs.
name: kafka
zookeeper: 3
roles:
  - name: broker
    server: true
    count: 3
    disk: true
    depends_on: [zookeeper]
    env: [FLUSH]
    command: exec java -Xmx256m kafka.Kafka /simdisk/server.properties --override log.flush.interval.messages=$FLUSH
    ready: 9092
    files:
      server.properties: |
        broker.id=${ZOOBREAK_INSTANCE}
        listeners=PLAINTEXT://broker${ZOOBREAK_INSTANCE}:9092
        zookeeper.connect=${ZOOKEEPER}
        zookeeper.session.timeout.ms=6000
        replica.lag.time.max.ms=6000
        log.dirs=/simdisk/logs
        min.insync.replicas=2
        unclean.leader.election.enable=false
        # These only make a broker smaller.
        log.cleaner.enable=false
        log.index.size.max.bytes=65536
        num.network.threads=1
        num.io.threads=2
        background.threads=2
setup: java kafkatest.CreateTopic
workload:
  kind: log
  clients: 2
  driver: java -Xmx64m kafkatest.Driver
session_timeout: 6s
