roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, command: ./rules dial auxiliary_vector idle}
