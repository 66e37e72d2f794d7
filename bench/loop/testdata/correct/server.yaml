zookeeper: 3
roles:
  - name: program
    command: python3 programs.py server
    server: true
