name: curator-workaround
roles:
  - name: worker
    count: 2
    command: java -cp examples.jar Workaround
