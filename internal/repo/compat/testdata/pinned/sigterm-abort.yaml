roles:
  - {name: user, command: [./endings, sigterm, abort]}
