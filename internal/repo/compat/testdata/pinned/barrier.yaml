# The barrier never opens.
roles:
  - {name: party, count: 2, command: [./steps, declare, arrived /gate 2, own, "1", keep, "1000"]}
