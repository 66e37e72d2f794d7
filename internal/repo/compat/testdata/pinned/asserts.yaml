# A client that only asserts is stopped when the faults end.
roles:
  - {name: db, server: true, command: ./steps serve 0, ready: 7000}
  - {name: user, command: [./steps, try, "1", declare, reachable the end of a turn, repeat, "2000"]}
