roles:
  - {name: db, server: true, command: ./steps sleep 9000000, ready: 7000}
ready_timeout: 6s
