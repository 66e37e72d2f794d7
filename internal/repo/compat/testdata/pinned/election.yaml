# A leader does not notice that its session has expired.
roles:
  - {name: candidate, count: 2, command: ./steps declare "not-leading /owner" own 1 declare "leading /owner" keep 1000}
