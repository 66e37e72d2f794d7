package neighbors

import (
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/scenarios"
)

// When says which passing plans get neighbors. Each value includes those before it.
type When int

// The values of When.
const (
	Never     When = iota // only the exact plan runs
	IfDrifted             // a plan of real processes whose faults no longer do what they did, or that is of another architecture
	IfSaved               // a plan that says what it showed, and has not been edited since
	Always                // any plan: it is a regression test
)

// Exact says how a saved plan itself is run. Its run keeps its history if it fails.
type Exact struct {
	Scenario       string // the name that workers know; empty for that in the plan
	Fresh          bool   // it does not start from a snapshot
	History, Trace bool   // it keeps these, even if it passes
	Until          uint64 // if set, it ends after this event, and gets no neighbors
	BeforeHunt     bool   // a hunt will follow on the same worker, whose audits then cover this run too
}

// Options are what a command or a test chooses when it keeps a plan, or runs a saved one.
type Options struct {
	Scenario *scenarios.Scenario // may be nil
	Accepted []string            // patterns of the findings that fail nothing
	Exact    Exact
	When     When
	Effort   Effort
	Budget   *effort.Budget // for measuring; may be nil
	Hunt     string         // the command that shows more than weak evidence does; may be empty
	Progress func(Progress) // may be nil
	Notice   func(string)   // gets a line that should not wait for the result; may be nil
}
