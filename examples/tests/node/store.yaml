roles:
  - {name: store, server: true, disk: true, command: node store.js}
workload:
  kind: set
  http:
    add: POST http://$HOST:8080/$VALUE
    read: GET http://$HOST:8080/
