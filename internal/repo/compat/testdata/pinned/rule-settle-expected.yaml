# Its condition comes to hold long after the faults, but within the settle time. The file expects that it is late.
roles:
  - name: user
    command: [./steps, own, "1", declare, eventually done false, keep, "100", declare, eventually done true, keep, "9000"]
settle: 200s
expects: eventually
