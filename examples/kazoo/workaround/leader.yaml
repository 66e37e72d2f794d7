name: kazoo-leader-workaround
roles:
  - name: worker
    count: 2
    command: /usr/bin/python3 leader.py
