# One item is processed at once, one long after the faults, and one never.
roles:
  - {name: db, server: true, command: ./steps serve 0, ready: 7000}
  - name: worker
    command: [./steps, try, "1", declare, enqueued q a, declare, processed q a, declare, enqueued q b, declare, enqueued q c,
      sleep, "25000", declare, processed q b, sleep, "9000000"]
