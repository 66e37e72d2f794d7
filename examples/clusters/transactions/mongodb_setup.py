"""Forms the sharded cluster. Each table is a database of its own, and each shard has two of them."""
from pymongo import MongoClient

for host in "config1", "shard1", "shard2":
    admin = MongoClient(host).admin
    if "setName" not in admin.command("isMaster"):
        admin.command("replSetInitiate", {"_id": host, "members": [{"_id": 0, "host": host + ":27017"}]})
router = MongoClient("router1")
for host in "shard1", "shard2":
    router.admin.command("addShard", f"{host}/{host}:27017")
for table in 1, 2, 3, 4:
    router.admin.command("enableSharding", f"t{table}", primaryShard=f"shard{1 + table % 2}")
    router[f"t{table}"].lists.insert_one({})  # a transaction of release 4.2 cannot create a collection
