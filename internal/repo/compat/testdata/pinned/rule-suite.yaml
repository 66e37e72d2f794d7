roles:
  - {name: db, server: true, command: ./steps serve 0, ready: 7000}
  - {name: suite, finish: true, command: [./rules, survive_refusal, survive_refusal, survive_refusal, "--- PASS: TestSum (24.00s)", idle]}
