roles:
  - {name: user, command: [./endings, loss, abort]}
