roles:
  - {name: db, server: true, disk: true, command: ./store server, ready: 7000}
  - {name: user, finish: true, command: [./rules, dial, "--- FAIL: TestSum (0.00s)", "    sum_test.go:3: the sum is wrong", FAIL, fail]}
