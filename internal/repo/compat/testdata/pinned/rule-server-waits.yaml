roles:
  - {name: db, server: true, count: 2, command: [./steps, declare, acquiring, serve, "0"]}
probe: ./steps need 1
session_timeout: 4s
