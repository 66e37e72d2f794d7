roles:
  - {name: web, server: true, disk: true, command: ./web 200 /simdisk/values}
workload: {kind: set, clients: 2, interval: 900ms, redis: {port: 7000, add: SADD s $VALUE, read: SMEMBERS s}}
