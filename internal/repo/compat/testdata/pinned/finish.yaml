# One client finishes after the faults, and one never does.
roles:
  - {name: db, server: true, command: ./steps serve 0, ready: 7000}
  - {name: short, finish: true, command: ./steps try 1 sleep 14000}
  - {name: endless, finish: true, command: ./steps try 1 sleep 9000000}
