name: curator-closing
with: [threads]
faults: {max: 0}
roles:
  - name: worker
    count: 1
    command: java -cp examples.jar Closing
