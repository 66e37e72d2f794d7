"""Runs transactions on MongoDB, with read concern snapshot and write concern majority."""
import json
import sys
import time

from pymongo import MongoClient, WriteConcern, errors
from pymongo.read_concern import ReadConcern

mongo = MongoClient("router1", socketTimeoutMS=1500, connectTimeoutMS=1000, serverSelectionTimeoutMS=2000)
for line in sys.stdin:
    id, _, _, steps = line.split()
    lists: list[list[int]] = []
    committing = False
    try:
        with mongo.start_session() as session:
            session.start_transaction(ReadConcern("snapshot"), WriteConcern("majority"))
            for step in json.loads(steps):
                if step["op"] == "sleep":
                    time.sleep(step["ms"] / 1000)
                    continue
                table, key = mongo[f"t{step['table']}"].lists, {"_id": step["key"]}
                if step["op"] == "append":
                    table.update_one(key, {"$push": {"v": step["value"]}}, upsert=True, session=session)
                else:
                    lists.append((table.find_one(key, session=session) or {}).get("v", []))
            committing = True
            while True:  # as with_transaction does, repeat the commit until its outcome is known
                try:
                    session.commit_transaction()
                    break
                except errors.PyMongoError as e:
                    if not e.has_error_label("UnknownTransactionCommitResult"):
                        raise
                    time.sleep(0.5)
        print(id, "ok", lists, flush=True)
    except errors.PyMongoError as e:
        aborted = e.has_error_label("TransientTransactionError")  # the label promises that running it again is safe
        print(id, "unknown" if committing and not aborted else "fail", repr(e), flush=True)
