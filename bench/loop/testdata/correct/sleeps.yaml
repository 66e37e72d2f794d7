roles:
  - name: program
    command: python3 programs.py sleeps
    finish: true
