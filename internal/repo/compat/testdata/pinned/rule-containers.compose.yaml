name: pinned
services:
  db: {image: ./steps.tar, command: serve 0, expose: [7000]}
  job: {image: ./steps.tar, command: sleep 100}
  user: {image: ./rules.tar, command: dial identity resolve idle, init: true}
