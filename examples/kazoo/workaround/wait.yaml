name: kazoo-wait-workaround
roles:
  - name: worker
    count: 2
    command: /usr/bin/python3 wait.py
