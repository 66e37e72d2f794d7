# By default a worker acknowledges a job before it runs it, so a crash loses the job. The control is control.yaml.
roles:
  - name: redis
    server: true
    disk: true
    command: redis-server --protected-mode no --dir /simdisk --appendonly yes --appendfsync always
    ready: redis-cli -e -h redis1 ping
  - name: worker
    server: true
    count: 2
    depends_on: [redis]
    command: /usr/bin/python3 -m celery -A tasks worker --concurrency 1 --without-mingle --without-gossip --without-heartbeat
    env: [ACKS_LATE]
workload:
  kind: jobs
  driver: /usr/bin/python3 driver.py
  clients: 1
  interval: 300ms
faults: {roles: [worker], kinds: [kill]}
settle: 5m # workers look for abandoned jobs every 100 s
