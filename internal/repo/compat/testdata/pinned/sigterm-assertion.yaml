roles:
  - {name: user, command: [./endings, sigterm, "Traceback (most recent call last):", "  File \"user.py\", line 9, in main", "AssertionError: the sum is wrong", "1"]}
