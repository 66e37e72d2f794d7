roles:
  - {name: setup, server: true, command: ./steps serve 0}
setup: ./rules identity
probe: ./steps need 1
