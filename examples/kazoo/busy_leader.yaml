name: kazoo-busy-leader
roles:
  - name: worker
    count: 2
    command: /usr/bin/python3 busy_leader.py
# By default the defect that this shows, kazoo/silent-server, is only a warning.
fail_on_known_defects: true
