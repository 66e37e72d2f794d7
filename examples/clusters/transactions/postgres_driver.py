"""Runs transactions on PostgreSQL, at the SQL level in $LEVEL."""
import json
import os
import sys
import time
from contextlib import suppress

import psycopg2

APPEND = "insert into t{table} as t values ({key}, array[{value}]) on conflict (k) do update set v = t.v || {value}"
db = None
for line in sys.stdin:
    id, host, _, steps = line.split()
    lists: list[list[int]] = []
    committing = False
    try:
        if not db or db.connection.closed or db.connection.info.host != host:
            db = psycopg2.connect(host=host, user="postgres", sslmode="disable", gssencmode="disable").cursor()
            db.connection.set_session(isolation_level=os.environ["LEVEL"])
        for step in json.loads(steps):
            if step["op"] == "sleep":
                time.sleep(step["ms"] / 1000)
            elif step["op"] == "append":
                db.execute(APPEND.format(**step))
            else:
                db.execute("select v from t{table} where k = {key}".format(**step))
                lists.append([value for v, in db for value in v])
        committing = True
        db.connection.commit()
        print(id, "ok", lists, "@" + host, flush=True)
    except psycopg2.Error as e:
        conflict = e.pgcode in ("40001", "40P01")  # a serialization failure, or a deadlock
        print(id, "unknown" if committing and not conflict else "fail", repr(e), flush=True)
        if db and conflict:
            with suppress(psycopg2.Error):  # a failure closes the connection
                db.connection.rollback()
        elif db:
            db.connection.close()
