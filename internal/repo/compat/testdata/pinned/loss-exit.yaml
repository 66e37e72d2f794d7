roles:
  - {name: user, command: [./endings, loss, "Traceback (most recent call last):", "  File \"user.py\", line 9, in main", kazoo.exceptions.ConnectionLoss, "1"]}
