# No value is ever delivered, and each empty poll makes the wait for it costly.
roles:
  - {name: web, server: true, disk: true, command: ./web 200 /simdisk/values}
workload:
  kind: queue
  clients: 1
  interval: 2s
  commands: {enqueue: ./web call POST $VALUE, dequeue: ./steps need 1, ack: ./steps need 1}
