"""Runs transactions on MySQL, MariaDB or a server with their dialect, at the SQL level in $LEVEL."""
import json
import os
import sys
import time
from contextlib import suppress

import pymysql

APPEND = "insert into t{table} values ({key}, '{value}') on duplicate key update v = concat(v, ' {value}')"
db = None
for line in sys.stdin:
    id, host, _, steps = line.split()
    lists: list[list[int]] = []
    committing = False
    try:
        if not db or not db.connection.open or db.connection.host != host:
            level = "set session transaction isolation level " + os.environ["LEVEL"]
            db = pymysql.connect(host=host, user="root", database="test", init_command=level).cursor()
        for step in json.loads(steps):
            if step["op"] == "sleep":
                time.sleep(step["ms"] / 1000)
            elif step["op"] == "append":
                db.execute(APPEND.format(**step))
            else:
                db.execute("select v from t{table} where k = {key}".format(**step))
                lists.append([int(value) for v, in db for value in v.split()])
        committing = True
        db.connection.commit()
        print(id, "ok", lists, "@" + host, flush=True)
    except pymysql.Error as e:
        conflict = e.args[0] in (1020, 1213)  # the row has changed, or a deadlock
        print(id, "unknown" if committing and not conflict else "fail", repr(e), flush=True)
        if db and conflict:
            with suppress(pymysql.Error):  # a failure closes the connection
                db.connection.rollback()
        elif db and db.connection.open:
            db.connection.close()
