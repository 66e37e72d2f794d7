roles:
  - {name: db, server: true, disk: true, command: ./rules names idle}
faults: {kinds: [powerloss]}
