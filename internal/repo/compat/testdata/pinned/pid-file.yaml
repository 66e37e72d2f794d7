# The server cannot start if a power loss has left its PID file blank.
roles:
  - {name: db, server: true, disk: true, command: ./steps pid-file /simdisk/db.pid sleep 400 serve 0, ready: 7000}
  - {name: web, server: true, depends_on: [db], command: ./steps need 1 serve 0}
probe: ./steps need 1
with: [startup-crashes]
