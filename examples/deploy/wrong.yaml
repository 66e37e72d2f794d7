roles:
  - name: worker
    count: 3
    command: python3 counter_v2_wrong.py
    previous: python3 counter_v1.py
