roles:
  - {name: user, command: ./odd spin}
duration: 45s
