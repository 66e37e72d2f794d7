# The server answers its first write with 201, and later ones with 202.
roles:
  - {name: web, server: true, disk: true, command: ./web mixed /simdisk/values}
workload: {kind: set, clients: 2, interval: 900ms, http: {add: "POST http://$HOST:7000/$VALUE", read: "GET http://$HOST:7000/"}}
