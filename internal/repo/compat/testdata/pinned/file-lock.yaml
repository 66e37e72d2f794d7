roles:
  - name: worker
    count: 2
    volumes: [/shared]
    command: ./steps declare acquiring lock /shared/lock declare acquired sleep 900 declare releasing unlock 0 declare released repeat 300
with: [kills, pauses, clocks]
