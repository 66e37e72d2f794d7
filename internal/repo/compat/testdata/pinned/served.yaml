# A server for the clients in Go.
roles:
  - {name: db, server: true, disk: true, command: ./steps sleep 900 serve 0, ready: 7000}
probe: ./steps need 1
