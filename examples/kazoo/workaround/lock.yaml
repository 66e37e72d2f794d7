name: kazoo-lock-workaround
roles:
  - name: worker
    count: 2
    command: /usr/bin/python3 lock.py
