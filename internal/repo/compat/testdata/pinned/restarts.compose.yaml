# Each restart policy, with services that exit when db, which is server 1, is away. The service user is a client with a health check.
name: pinned
services:
  db:
    image: ./steps.tar
    command: serve 0
    expose: [7000]
  endless: {image: ./steps.tar, command: sleep 500 serve 1, expose: [7000], restart: always}
  limited: {image: ./steps.tar, command: sleep 500 serve 1, expose: [7000], restart: "on-failure:1"}
  never: {image: ./steps.tar, command: sleep 500 serve 1, expose: [7000], restart: "no"}
  quits: {image: ./steps.tar, command: stall 14000, expose: [7000], restart: on-failure}
  unless: {image: ./steps.tar, command: sleep 6000, restart: unless-stopped}
  user:
    image: ./steps.tar
    command: try 1 sleep 1500 serve 0
    healthcheck: {test: [CMD, /steps, need, "0"]}
  web:
    image: ./steps.tar
    command: serve 0
    expose: [7000]
    depends_on:
      user: {condition: service_healthy}
