# A holder does not notice that its session has expired.
roles:
  - name: worker
    count: 2
    command: ./steps declare "acquiring /owner" own 1 declare "acquired /owner" keep 5 declare releasing disown 0 declare released repeat 900
with: [pauses, clocks]
