roles:
  - {name: web, server: true, command: ./odd register, ready: 7000}
workload:
  kind: register
  clients: 1
  interval: 200ms
  http:
    write: PUT http://$HOST:7000/$KEY/$VALUE
    read: GET http://$HOST:7000/$KEY
    cas: {url: "http://$HOST:7000/$KEY/$OLD/$VALUE", method: POST, matched: swapped}
