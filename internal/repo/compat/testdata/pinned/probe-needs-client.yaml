# The server listens only after a client has started.
roles:
  - {name: db, server: true, volumes: [/shared], command: ./steps if-exists /shared/up serve 0 repeat 2000}
  - {name: user, volumes: [/shared], command: ./steps create /shared/up try 1 repeat 2000}
probe: ./steps need 1
ready_timeout: 6s
