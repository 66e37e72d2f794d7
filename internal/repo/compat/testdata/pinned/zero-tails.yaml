# The server cannot start if its journal ends with zeros.
roles:
  - {name: db, server: true, disk: true, command: ./steps journal /simdisk/journal serve 0}
probe: ./steps need 1
