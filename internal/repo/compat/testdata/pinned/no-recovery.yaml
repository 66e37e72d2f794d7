# After a restart one server exits with 0, and the other recovers too late.
roles:
  - {name: quitter, server: true, disk: true, command: ./steps if-restarted 1 exit 0 serve 0}
  - {name: sleeper, server: true, disk: true, command: ./steps if-restarted 1 sleep 30000 serve 0}
probe: ./steps need 2
