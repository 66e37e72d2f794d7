roles:
  - {name: db, server: true, command: ./steps serve 0, ready: 7000}
  - {name: user, image: ./rules.tar, command: [dial, ask_docker, idle]}
