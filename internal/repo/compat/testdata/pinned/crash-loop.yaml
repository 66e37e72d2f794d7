# The second server exits whenever the first is away, and that is slow to recover.
roles:
  - {name: db, server: true, disk: true, command: ./steps if-restarted 1 sleep 6000 serve 0, ready: 7000}
  - {name: web, server: true, depends_on: [db], command: ./steps serve 1}
probe: ./steps need 2
settle: 24s
