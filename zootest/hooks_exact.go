//go:build zoobreak_exact

package zootest

import "github.com/zoobreak/zoobreak/sim/exact"

var hookInputs, hideRuns = exact.HookInputs, exact.HideBubbles
