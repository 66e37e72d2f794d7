# The service db is server 1.
name: pinned
services:
  db:
    image: ./steps.tar
    command: sleep 2500 journal /journal serve 0
    expose: [7000]
    healthcheck: {test: [CMD, /steps, need, "0"], timeout: 2s}
  early: # exits until db is up
    image: ./steps.tar
    command: need 1 serve 0
    restart: on-failure
  finishes:
    image: ./steps.tar
    command: sleep 100
  migrate: # a job that is repeated until db is up
    image: ./steps.tar
    command: need 1
    restart: on-failure
  user:
    image: ./steps.tar
    command: try 1 repeat 2000
  web:
    image: ./steps.tar
    command: need 1 serve 0
    ports: ["7000"]
    healthcheck: {test: [CMD, /steps, need, "0", need, "1"]}
    depends_on:
      db: {condition: service_healthy}
      migrate: {condition: service_completed_successfully}
