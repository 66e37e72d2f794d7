# Two controllers and three participants. TAKE_OUT says how the operator takes a participant out of service.
name: helix
zookeeper: 3
roles:
  - name: create
    once: true
    depends_on: [zookeeper]
    command: java -Xmx64m helixtest.Cluster
  - name: controller
    server: true
    count: 2
    depends_on: [zookeeper, create]
    command: java -Xmx96m -Dzk.session.timeout=4000 helixtest.Controller
  - name: participant
    server: true
    count: 3
    depends_on: [zookeeper, create]
    command: java -Xmx64m -Dzk.session.timeout=4000 helixtest.Participant
  - name: operator
    depends_on: [controller, participant]
    env: [TAKE_OUT]
    command: java -Xmx64m helixtest.Operator
    ready: 7000
faults: {spare: [operator]}
session_timeout: 4s
# Helix's administrative clients ask for sessions of 30 s, which would make each run longer.
fixed: {knobs: {max_session: 4s}}
