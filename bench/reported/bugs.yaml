# The fields are those of the type bug, in bugs.go.

- name: kazoo-366
  report: https://github.com/python-zk/kazoo/issues/366
  summary: a LockingQueue keeps the lock of an entry that was already consumed
  libraries: ["kazoo==VERSION"]
  affected: 2.5.0
  fixed: 2.6.0
  sources: [bench/reported/programs/queue_locks.py]
  symptom: each lock has an entry
  function: _take

- name: kazoo-374
  report: https://github.com/python-zk/kazoo/issues/374
  summary: a call raises SessionExpiredError while its session lives
  libraries: ["kazoo==VERSION"]
  affected: 2.6.1
  fixed: 2.7.0
  sources: [bench/reported/programs/session_errors.py]
  flags: [--clients=1, --packages=kazoo]
  symptom: an expired session stays expired
  function: _call

- name: kazoo-631
  report: https://github.com/python-zk/kazoo/pull/631
  summary: after a failed lookup, the client never connects again
  libraries: ["kazoo==VERSION"]
  affected: 2.8.0
  fixed: 2.9.0
  sources: [examples/kazoo/data_watch.py]
  flags: [--clients=1, --writes=/config]
  symptom: view-converges
  function: _connect_loop

- name: kazoo-649
  report: https://github.com/python-zk/kazoo/issues/649
  summary: a reader and a later writer wait for each other
  libraries: ["kazoo==VERSION"]
  affected: 2.8.0
  fixed: 2.9.0
  sources: [examples/kazoo/rwlock.py]
  flags: [--clients=3]
  symptom: lock-granted.*__rlock__
  function: _get_predecessor

- name: curator-264
  report: https://issues.apache.org/jira/browse/CURATOR-264
  summary: in a namespace, the node of a failed create stays, and blocks its lock
  libraries: &curator ["org.apache.curator:curator-recipes:VERSION", &log "org.slf4j:slf4j-simple:1.7.36"]
  affected: 2.9.0
  fixed: 2.9.1
  sources: [bench/reported/programs/NamespacedMutex.java]
  flags: [--clients=1, --packages=org.apache.curator]
  symptom: U7-orphan-node|lock-granted
  function: CreateBuilderImpl.protectedPathInForeground

- name: curator-311
  report: https://issues.apache.org/jira/browse/CURATOR-311
  summary: a SharedValue stays stale after a reconnect
  libraries: &curator-on-3_5 ["org.apache.curator:curator-recipes:VERSION", &zookeeper-3_5 "org.apache.zookeeper:zookeeper:3.5.10"]
  affected: 2.13.0
  fixed: 4.0.0
  sources: [bench/reported/programs/SharedView.java]
  flags: [--clients=1, --writes=/config]
  symptom: view-converges
  function: SharedValue\S*stateChanged

- name: curator-315
  report: https://issues.apache.org/jira/browse/CURATOR-315
  summary: after a new session during acquire, a semaphore leaves a lease behind
  libraries: *curator
  affected: 2.10.0
  fixed: 2.11.0
  sources: [examples/curator/Semaphore.java]
  accept: [ME-belief, grant-is-live]
  symptom: lock-granted.*/leases/
  function: InterProcessSemaphoreV2.internalAcquire1Lease

- name: curator-358
  report: https://issues.apache.org/jira/browse/CURATOR-358
  summary: getLeader throws NoNode if the leader changes meanwhile
  libraries: *curator
  affected: 2.11.1
  fixed: 2.12.0
  sources: [bench/reported/programs/WhoLeads.java]
  symptom: process-crash.*NoNode for /latch/
  function: LeaderSelector.getLeader

- name: curator-483
  report: https://issues.apache.org/jira/browse/CURATOR-483
  summary: after a reconnect, a protected PersistentNode has a second node without a number
  libraries: *curator-on-3_5
  affected: 4.0.1
  fixed: 4.1.0
  sources: [examples/curator/Node.java]
  flags: [--clients=1]
  symptom: registered-once.*-node- and
  function: PersistentNode.createNode

- name: curator-518
  report: https://issues.apache.org/jira/browse/CURATOR-518
  summary: a LeaderSelector that is interrupted between two terms never stands again
  libraries: *curator
  affected: 5.4.0
  fixed: 5.5.0
  sources: [examples/curator/Selector.java]
  symptom: leader-elected.*joins? again
  function: LeaderSelector.(internalRequeue|interruptLeadership)

- name: curator-645
  report: https://issues.apache.org/jira/browse/CURATOR-645
  summary: latches on one client keep replacing their nodes, and none leads
  libraries: *curator
  affected: 5.3.0
  fixed: 5.4.0
  sources: [bench/reported/programs/SharedClient.java]
  flags: [--clients=1]
  symptom: each contender gets its turn|client-rests
  function: LeaderLatch.checkLeadership

- name: curator-677
  report: https://issues.apache.org/jira/browse/CURATOR-677
  summary: the callback of a create never runs
  libraries: *curator
  affected: 5.5.0
  fixed: 5.6.0
  sources: [examples/curator/Callback.java, examples/curator/Batch.java]
  flags: [--clients=1, --packages=org.apache.curator]
  symptom: process-hang
  function: CreateBuilderImpl.(backgroundCreateParentsThenNode|java:794) # the line is in its anonymous class

- name: curator-696
  report: https://issues.apache.org/jira/browse/CURATOR-696
  summary: a LeaderLatch leads on the node of its old session
  libraries: *curator
  affected: 5.6.0
  fixed: 5.7.0
  sources: [examples/curator/Latch.java]
  accept: [one-holder, leader-elected]
  symptom: grant-is-live|leader-notified
  function: LeaderLatch.checkLeadership

- name: curator-724
  report: https://issues.apache.org/jira/browse/CURATOR-724
  summary: a LeaderLatch whose directory is gone never joins again
  libraries: *curator
  affected: 5.7.1
  fixed: 5.8.0
  sources: [examples/curator/Latch.java]
  flags: [--clients=1]
  symptom: leader-elected.*joins? again
  function: LeaderLatch.getChildren

- name: curator-1258
  report: https://github.com/apache/curator/issues/1258
  summary: the PersistentTtlNode of a process that dies early stays for ever
  libraries: *curator
  affected: 5.8.0
  fixed: 5.9.0
  sources: [examples/curator/TtlNode.java, examples/curator/Batch.java]
  flags: [--clients=1, --with=kills]
  symptom: the node of a dead process
  function: PersistentTtlNode.<init>

- name: zookeeper-4508
  report: https://github.com/apache/zookeeper/pull/2058
  summary: the client reports no expiry while no server answers
  libraries: ["org.apache.zookeeper:zookeeper:VERSION", *log]
  affected: 3.9.2
  fixed: 3.9.3
  sources: [examples/curator/Expiry.java]
  flags: [--clients=1]
  symptom: and no expiry
  function: SendThread.run

- name: zkclient-23
  report: https://github.com/sgroschupf/zkclient/issues/23
  summary: if a lookup fails after an expiry, the client is dead, and tells nobody
  libraries: ["com.101tec:zkclient:VERSION", &zookeeper-3_4 "org.apache.zookeeper:zookeeper:3.4.6"]
  affected: "0.3"
  fixed: "0.4"
  sources: [bench/reported/programs/ZkClientMember.java]
  flags: [--clients=1]
  symptom: registered-once
  function: ZkClient.processStateChanged

- name: spring-integration-1863
  report: https://github.com/spring-projects/spring-integration/issues/1863
  summary: tryLock ignores its timeout while ZooKeeper is away
  libraries: ["org.springframework.integration:spring-integration-zookeeper:VERSION", *log]
  affected: 4.3.1.RELEASE
  fixed: 4.3.2.RELEASE
  sources: [bench/reported/programs/TimedLock.java]
  flags: [--clients=1]
  symptom: tryLock returns in time
  function: ZkLock.tryLock

- name: seata-1234
  report: https://github.com/apache/incubator-seata/issues/1234
  summary: the recovery after an expiry dies of a ConcurrentModificationException, which is only logged
  libraries: ["io.seata:seata-all:VERSION", "com.101tec:zkclient:0.10", *zookeeper-3_4, *log]
  affected: 0.6.1
  fixed: 0.7.1
  sources: [bench/reported/programs/SeataRegistry.java]
  flags: [--clients=1]
  symptom: ConcurrentModificationException
  warning: true
  function: ZookeeperRegisterServiceImpl.subscribe

- name: dubbo-5125
  report: https://github.com/apache/dubbo/issues/5125
  summary: a provider takes its old session's node for its own, and is then missing for good
  libraries: ["org.apache.dubbo:dubbo:VERSION", "org.apache.curator:curator-recipes:4.0.1", *zookeeper-3_5]
  affected: 2.7.3
  fixed: 2.7.4
  sources: [examples/reported/dubbo/src/test/java/RegistryTest.java]
  symptom: theProviderIsRegistered
  function: CuratorZookeeperClient.createEphemeral

- name: bookkeeper-1967
  report: https://github.com/apache/bookkeeper/issues/1967
  summary: after a lost reply, a repeated request says that the ledger exists already, or does not exist
  libraries: ["org.apache.bookkeeper:bookkeeper-server:VERSION", *zookeeper-3_5]
  affected: 4.9.2
  fixed: 4.10.0
  sources: [examples/reported/bookkeeper/src/test/java/LedgersTest.java]
  symptom: NoSuchLedgerExists|LedgerExist
  function: AbstractZkLedgerManager.(remove|create)LedgerMetadata

- name: pulsar-21035
  report: https://github.com/apache/pulsar/pull/21035
  summary: the list of bookies stays wrong after a disconnect
  libraries: ["org.apache.pulsar:pulsar-metadata:VERSION", *log]
  affected: 2.10.5
  fixed: 3.0.2
  sources: [examples/reported/pulsar/src/test/java/BookiesTest.java]
  symptom: view-converges
  function: PulsarRegistrationClient.<init>

# The blind sample.

- name: libkv-148
  blind: true
  report: https://github.com/docker/libkv/pull/148
  summary: Put creates a node before it sets the value, so a reader gets an empty one
  libraries: ["github.com/docker/libkv@VERSION"]
  affected: v0.2.1
  sources: [bench/reported/gotests/libkv/libkv_test.go]
  symptom: which nobody has put

- name: go-zookeeper-34
  blind: true
  report: https://github.com/go-zookeeper/zk/pull/34
  summary: the connection's callback is not told that an expiry has removed a watch
  libraries: ["github.com/go-zookeeper/zk@VERSION"]
  affected: v1.0.2
  fixed: v1.0.3
  sources: [bench/reported/gotests/callback/callback_test.go]
  symptom: ^view-converges

- name: samuel-73
  blind: true
  report: https://github.com/samuel/go-zookeeper/pull/73
  summary: a new session resets the xid, so two requests can have the same one
  libraries: ["github.com/samuel/go-zookeeper@VERSION"]
  affected: v0.0.0-20150415181332-d0e0d8e11f31
  fixed: v0.0.0-20150817175050-177002e16a00
  sources: [bench/reported/gotests/sharedconn/sharedconn_test.go]
  symptom: ^(program-stuck|test-failed|guest-panic)

- name: samuel-67
  blind: true
  report: https://github.com/samuel/go-zookeeper/pull/67
  summary: timeouts follow the requested session and not the granted one, so a client notices an outage after its expiry
  libraries: ["github.com/samuel/go-zookeeper@VERSION"]
  affected: v0.0.0-20150817175050-177002e16a00
  fixed: v0.0.0-20161028232340-1d7be4effb13
  sources: [bench/reported/gotests/election/election_test.go]
  symptom: ^(one-holder|leader-notified)

- name: kazoo-645
  blind: true
  report: https://github.com/python-zk/kazoo/issues/645
  summary: a TreeCache announces a node as added after its removal
  libraries: ["kazoo==VERSION"]
  affected: 2.8.0
  sources: [bench/reported/programs/tree_events.py]
  symptom: a removed job stays removed

- name: kazoo-509
  blind: true
  report: https://github.com/python-zk/kazoo/pull/509
  summary: add_auth during a reconnect ends the connection's thread
  libraries: ["kazoo==VERSION"]
  affected: 2.5.0
  fixed: 2.6.0
  sources: [bench/reported/programs/tenants.py]
  flags: [--clients=1, --packages=kazoo]
  symptom: Set changed size|^client-recovers

- name: kazoo-577
  blind: true
  report: https://github.com/python-zk/kazoo/issues/577
  summary: after many failed starts, the client blocks on its full socket pair
  libraries: ["kazoo==VERSION"]
  affected: 2.6.1
  fixed: 2.7.0
  sources: [bench/reported/programs/restarted_client.py]
  flags: [--clients=1, --packages=kazoo]
  symptom: the job keeps working

- name: aiozk-87
  blind: true
  report: https://github.com/micro-fan/aiozk/issues/87
  summary: connecting has no timeout, so one silent server stops the client
  libraries: ["aiozk==VERSION"]
  affected: 0.31.1
  fixed: 0.32.0
  sources: [bench/reported/programs/async_reader.py]
  flags: [--clients=1, --packages=aiozk]
  symptom: a read succeeds|^client-recovers|slow-failover

- name: curator-181
  blind: true
  report: https://issues.apache.org/jira/browse/CURATOR-181
  summary: a reconnect registers a service as it was before updateService
  libraries: ["org.apache.curator:curator-x-discovery:VERSION", *log, &zoobreak "com.github.zoobreak:zoobreak:0.1.0-SNAPSHOT"]
  affected: 2.7.0
  fixed: 2.8.0
  sources: [bench/reported/programs/UpdatedService.java, bench/reported/programs/Retry.java]
  flags: [--clients=1, --packages=org.apache.curator]
  symptom: my payload is the latest

- name: curator-388
  blind: true
  report: https://issues.apache.org/jira/browse/CURATOR-388
  summary: a PathChildrenCache stops when its container is removed
  libraries: ["org.apache.curator:curator-recipes:VERSION", *zookeeper-3_5, *zoobreak]
  affected: 4.0.0
  fixed: 4.0.1
  sources: [bench/reported/programs/CachedGroup.java, bench/reported/programs/Retry.java]
  flags: [--packages=org.apache.curator]
  symptom: ^view-converges
