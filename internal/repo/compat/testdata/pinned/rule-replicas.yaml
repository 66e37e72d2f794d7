roles:
  - {name: web, server: true, count: 2, disk: true, command: ./web 200 /simdisk/values}
workload: {kind: set, clients: 2, interval: 900ms, http: {add: "POST http://$HOST:7000/$VALUE", read: "GET http://$HOST:7000/"}}
