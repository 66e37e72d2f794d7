roles:
  - {name: worker, command: ./steps declare acquired sleep 900 declare released repeat 900}
faults: {max: 1}
