name: kazoo-busy-leader
roles:
  - name: worker
    count: 2
    command: /usr/bin/python3 busy_leader.py
