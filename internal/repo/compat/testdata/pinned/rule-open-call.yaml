# Its second call never ends.
roles:
  - name: user
    command: [./steps, own, "1", declare, attempt read 1, declare, attempt-ok read 1, declare, attempt read 2, keep, "9000"]
