roles:
  - {name: user, command: ./steps own 0 keep 9000}
