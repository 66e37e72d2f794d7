# The command exits with 0 after an error.
roles:
  - {name: web, server: true, disk: true, command: ./web 500 /simdisk/values}
workload: {kind: set, clients: 1, interval: 2s, commands: {add: ./web call POST $VALUE, read: ./web call GET all}}
faults: {max: 0}
