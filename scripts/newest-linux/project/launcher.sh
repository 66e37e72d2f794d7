#!/bin/dash
# A launcher as many servers have one. It sends its argument to ZooKeeper, and expects the answer imok.
set -e
cd "$(dirname "$0")"
sleep 1
answer=$(echo "$1" | busybox nc -w 2 "${ZOOKEEPER%:*}" 2181 | cat)
if [ "$answer" = imok ]; then
  echo 'zoobreak: always answered true'
else
  echo "zoobreak: always answered false no answer to $1"
fi
