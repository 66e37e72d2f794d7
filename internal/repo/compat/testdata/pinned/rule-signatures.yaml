roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, env: [PINNED_PASSWORD], command: [./rules, dial, "zoobreak: fail correct-horse-battery lost 0x5fe3ab9c41d7e2fa and 9c41d7e2fa5fe3ab", idle]}
check: [./rules, dial, "2026/01/01 12:00:00 [emerg] 7#7: the port is taken", goodbye, fail]
