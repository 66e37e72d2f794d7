roles:
  - {name: user, command: [./endings, sigterm, hang]}
