roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, command: [./rules, dial, "zoobreak: within done a 100ms", "zoobreak: within done b 100ms", idle]}
check: [./rules, dial, "12:00:00.000 [LOG-WRITER-1] ERROR the ledger is short", goodbye, fail]
