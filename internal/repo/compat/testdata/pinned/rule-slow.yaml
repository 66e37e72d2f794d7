roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, command: ./steps try 2 repeat 300}
  - {name: web, server: true, command: ./steps serve 0}
with: [slowness]
