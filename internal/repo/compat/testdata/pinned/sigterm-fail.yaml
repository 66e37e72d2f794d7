roles:
  - {name: user, command: [./endings, sigterm, "zoobreak: fail the sum is wrong", "0"]}
