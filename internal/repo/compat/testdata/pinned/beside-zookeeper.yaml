roles:
  - {name: db, server: true, count: 2, depends_on: [zookeeper], command: ./steps declare follows own 1 declare "leads 1" keep 1000}
zookeeper: 1
probe: ./steps exit 0
