# The consumer has declared nothing when the faults end.
roles:
  - {name: producer, command: [./steps, own, "1", declare, enqueued q a, keep, "9000"]}
  - {name: consumer, command: [./steps, sleep, "19000", declare, processed q a, sleep, "9000000"]}
