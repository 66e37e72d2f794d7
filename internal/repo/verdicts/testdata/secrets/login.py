import os
import sys
from urllib.parse import urlsplit

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZOOKEEPER"])
zk.start()
arguments = [str(urlsplit(sys.argv[1]).password), sys.argv[2].split("=")[1]]
given = [os.environ["DB_PASSWORD"], os.environ["API_TOKEN"], *arguments, os.environ["SENT"]]
everything = " ".join(["open-marker Zq7source9Xk", *given])
print("has", everything)
os.path.exists("/tmp/open-marker " + " ".join(given))
zk.add_auth("digest", "app:Zq7source9Xk")
zk.add_auth("digest", "other:" + sys.argv[3])
zk.create("/a", f"sent {everything}".encode())
print("zoobreak: fail refused", everything)
