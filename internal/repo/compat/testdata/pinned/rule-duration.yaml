roles:
  - {name: db, server: true, command: ./steps serve 0, ready: 7000}
  - {name: user, command: ./steps try 1 declare acquiring sleep 9000000}
session_timeout: 4s
