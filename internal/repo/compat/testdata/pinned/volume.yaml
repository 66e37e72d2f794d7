# The data outlives the control run.
roles:
  - {name: web, server: true, volumes: [/shared], init: ./steps create /shared/values, command: ./web 200 /shared/values, ready: 7000}
  - {name: migrate, once: true, depends_on: [web], command: ./steps need 1}
setup: ./steps need 1
workload: {kind: set, clients: 2, interval: 900ms, http: {add: "POST http://$HOST:7000/$VALUE", read: "GET http://$HOST:7000/"}}
