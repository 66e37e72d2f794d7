roles:
  - {name: app, count: 1, finish: true, command: [./checkout]}
