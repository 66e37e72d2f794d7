roles:
  - {name: app, count: 1, finish: true, disk: true, command: [./notes]}
faults: {max: 0}
