roles:
  - name: program
    command: python3 programs.py finishes
    count: 2
    finish: true
