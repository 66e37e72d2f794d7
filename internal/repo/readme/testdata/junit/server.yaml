roles:
  - {name: server, server: true, count: 1, command: [java, ScenarioTest]}
probe: 'true'
faults: {max: 0}
