# The final check fails if the second server was restarted.
roles:
  - {name: db, server: true, command: ./steps declare "leads 1" serve 0, ready: 7000}
  - {name: cache, server: true, disk: true, volumes: [/shared], command: ./steps if-restarted 2 create /shared/restarted sleep 4000 serve 0, ready: 7000}
probe: ./steps need 1
actions:
  - {name: backup, role: db, target: leader, command: ./steps need 1 sleep 1500}
  - {name: stop, role: cache, signal: TERM}
check: ./steps need 2 if-exists /shared/restarted fail "the cache is cold"
with: [server-clocks]
