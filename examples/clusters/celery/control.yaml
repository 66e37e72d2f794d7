# No job is lost if workers acknowledge late, and the broker itself keeps a job until then. Redis does not: see ../README.md.
roles:
  - name: rabbit
    server: true
    disk: true
    init: mkdir /simdisk/plugins; ln -s /usr/lib/rabbitmq/lib/*/plugins/rabbit-* /simdisk/plugins
    command: exec /usr/lib/rabbitmq/bin/rabbitmq-server
    ready: 5672
    env:
      RABBITMQ_PLUGINS_DIR: /simdisk/plugins
      RABBITMQ_LOGS: "-"
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -setcookie test -rabbit loopback_users [] +S 1:1 +SDio 1
  - name: worker
    server: true
    count: 2
    depends_on: [rabbit]
    command: /usr/bin/python3 -m celery -A tasks worker --concurrency 1 --without-mingle --without-gossip --without-heartbeat
    env: {CELERY_BROKER_URL: "amqp://rabbit1", ACKS_LATE: "1"}
workload:
  kind: jobs
  driver: /usr/bin/python3 driver.py
  env: {CELERY_BROKER_URL: "amqp://rabbit1"}
  clients: 1
  interval: 300ms
faults: {roles: [worker], kinds: [kill]}
