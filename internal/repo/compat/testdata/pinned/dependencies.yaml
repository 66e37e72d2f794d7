# Each form of readiness, and servers that exit if what they depend on is away at their start.
roles:
  - {name: db, server: true, disk: true, init: ./steps create /simdisk/db, command: ./steps sleep 700 if-restarted 1 sleep 1500 serve 0, ready: 7000}
  - {name: migrate, once: true, depends_on: [db], command: ./steps need 1}
  - {name: api, server: true, count: 2, sequential: true, depends_on: [db, migrate], command: ./steps need 1 serve 0, ready: "http://localhost:7000/"}
  - {name: web, server: true, depends_on: [api], command: ./steps sleep 1200 need 2 serve 0, ready: ./steps need 4}
  - {name: proxy, server: true, depends_on: [web], command: ./steps serve 0}
  - {name: user, command: ./steps try 5 repeat 2000}
setup: ./steps need 5
ready: db:7000
probe: ./steps need 1 need 4
check: ./steps need 2 need 3
