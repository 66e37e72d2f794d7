# The first attempts of a ready command, and of a URL, exceed their limits.
roles:
  - {name: db, server: true, command: ./steps serve 0, ready: ./steps sleep 12000 need 1}
  - {name: web, server: true, depends_on: [db], command: ./steps stall 25000 serve 0, ready: "http://localhost:7000/"}
