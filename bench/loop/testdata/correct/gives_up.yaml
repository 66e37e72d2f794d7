roles:
  - name: program
    command: python3 programs.py gives_up
    count: 2
