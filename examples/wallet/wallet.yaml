roles:
  - name: db
    server: true
    disk: true
    init: |
      set -e
      /usr/lib/postgresql/15/bin/initdb -D /simdisk/data -U postgres -A trust --locale=C --wal-segsize=1 --no-sync >/dev/null
      echo 'host all all all trust' >> /simdisk/data/pg_hba.conf
    # The timeout frees the row locks of a web server that has lost power. A crash can leave a blank PID file.
    command: >-
      rm -f /simdisk/data/postmaster.pid;
      exec /usr/lib/postgresql/15/bin/postgres -D /simdisk/data -h 0.0.0.0 -k /tmp -c shared_buffers=4MB -c idle_in_transaction_session_timeout=2s
    ready: /usr/lib/postgresql/15/bin/pg_isready -h db -U postgres
  - name: migrate
    once: true
    depends_on: [db]
    command: /usr/lib/postgresql/15/bin/psql -h db -U postgres -v ON_ERROR_STOP=1 -f schema.sql
  - name: web
    server: true
    count: 2
    depends_on: [migrate]
    env: {BUG: race}  # or retry, or none
    command: /usr/bin/python3 -m gunicorn -b 0.0.0.0:8000 --threads 4 app:app
    ready: 8000
  - name: customer
    count: 3
    command: /usr/bin/python3 customer.py
probe: curl -fsS -m 3 http://web1:8000/balance && curl -fsS -m 3 http://web2:8000/balance
check: /usr/lib/postgresql/15/bin/psql -h db -U postgres -v ON_ERROR_STOP=1 -f invariants.sql
