roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, command: [./rules, dial, "2026-01-01 12:00:00 INFO zoobreak: fail the sum is wrong", idle]}
