roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, finish: true, command: ./python3 dial groups catch_abort idle}
