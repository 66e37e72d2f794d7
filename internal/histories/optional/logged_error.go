package optional

import "github.com/zoobreak/zoobreak/history"

// LoggedError is the warning of a programming error that a process logs only with faults, and survives.
const LoggedError history.WarningKind = "logged-error"
