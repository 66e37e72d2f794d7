# After a restart the file's ready never succeeds.
roles:
  - {name: db, server: true, disk: true, command: ./steps if-restarted 1 sleep 9000000 serve 0}
ready: http://db:7000/
probe: ./steps exit 0
