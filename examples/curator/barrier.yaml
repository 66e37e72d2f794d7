name: curator-barrier
without: [kills] # the batch runs once: a second life would set the removed barriers again
roles:
  - name: worker
    count: 2
    command: java -cp examples.jar Barrier
