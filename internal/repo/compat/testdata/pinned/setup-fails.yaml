roles:
  - {name: db, server: true, command: ./steps serve 0}
setup: [./steps, fail, no such table]
ready_timeout: 6s
