# No write succeeds.
roles:
  - {name: web, server: true, disk: true, command: ./web 500 /simdisk/values}
workload: {kind: set, clients: 2, interval: 900ms, http: {add: "POST http://$HOST:7000/$VALUE", read: "GET http://$HOST:7000/"}}
ready_timeout: 8s
