# After a restart the file's ready succeeds late.
roles:
  - {name: db, server: true, disk: true, command: ./steps sleep 800 if-restarted 1 sleep 48000 serve 0}
ready: ./steps need 1
probe: ./steps exit 0
settle: 20s
