roles:
  - {name: user, command: [./endings, sigterm, "3"]}
