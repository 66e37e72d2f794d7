roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, command: [./rules, dial, survive_refusal, "zoobreak: fail the sum is wrong", idle]}
