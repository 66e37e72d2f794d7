# A client that must finish first states its condition after the faults.
roles:
  - {name: db, server: true, command: ./steps serve 0, ready: 7000}
  - {name: late, finish: true, command: ./steps try 1 sleep 30000 declare "eventually ok true"}
