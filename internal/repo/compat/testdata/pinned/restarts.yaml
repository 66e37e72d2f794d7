compose:
  file: restarts.compose.yaml
  clients: [user]
  groups: {db: [db], endless: [endless], limited: [limited], never: [never], quits: [quits], unless: [unless], web: [web]}
