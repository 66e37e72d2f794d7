package optional

import "github.com/zoobreak/zoobreak/history"

// GaveUp is the warning that takes the place of a finding, if a program has given up in a long outage or at a late fault, or may have.
const GaveUp history.WarningKind = "gave-up"
