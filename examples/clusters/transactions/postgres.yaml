# PGBIN is the folder of the server's programs. That of release 12.3 shows G2-item; Debian's 15 is the control.
roles:
  - name: db
    server: true
    disk: true
    env: [PGBIN]
    init: |
      ${PGBIN:-/usr/lib/postgresql/15/bin}/initdb -D /simdisk/data -U postgres -A trust --locale=C --wal-segsize=1 --no-sync >/dev/null
      echo 'host all all all trust' >> /simdisk/data/pg_hba.conf
    # Without the last timeout, the transaction of a client that is cut off would hold its locks for hours.
    command: >-
      exec ${PGBIN:-/usr/lib/postgresql/15/bin}/postgres -D /simdisk/data -h '*' -k /tmp -c shared_buffers=4MB -c log_min_messages=fatal
      -c deadlock_timeout=20ms -c idle_in_transaction_session_timeout=2s
accept: [pid-file-removed] # see README.md
setup: for t in t1 t2 t3 t4; do /usr/lib/postgresql/15/bin/psql -h db1 -U postgres -c "create table if not exists $t (k int primary key, v int[])" || exit; done
workload:
  kind: transactions
  isolation: serializable
  driver: /usr/bin/python3 postgres_driver.py
  env: {LEVEL: serializable}
