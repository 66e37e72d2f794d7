package warnings

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Level is a value of the setting strict. A test fails on the warnings of its own level, and on those of the lower ones.
type Level = recorded.StrictLevel

// The levels.
const (
	Lax    Level = iota // of a test that is not strict, and of a warning that fails no test
	Level1              // frozen: it gains neither kinds nor cases
	Level2
)

// LevelOf returns the least level that fails on a warning, or Lax if none does.
func LevelOf(w history.Warning) Level {
	row, _ := Find(w.Kind)
	if w.Kind == GaveUp && w.Rule == "" { // the program has ended in a long outage without breaking a rule
		return w.Level
	}
	return max(row.FailsAt, w.Level)
}

// IsDoubt reports whether a warning fails a test at some level.
func IsDoubt(w history.Warning) bool { return LevelOf(w) != Lax }

// Fails reports whether a warning fails a test of the given level.
func Fails(w history.Warning, strict Level) bool { return IsDoubt(w) && LevelOf(w) <= strict }

// HowToFail returns the variable with which a test fails on a doubt whose field Level has the given value.
func HowToFail(level Level) string { return fmt.Sprintf("ZOOBREAK_STRICT=%d", max(level, Level1)) }

// ModeLost returns the warning that a mode, such as "lost-replies", cannot work on a runtime, such as "CPython 3.16".
// Lost is a clause that says what is not tested or checked.
func ModeLost(mode, runtime, lost, remedy string) history.Warning {
	return history.Warning{Kind: ToolchainLimit, Subject: mode, Message: mode + " cannot work on " + runtime + ": " + lost, Remedy: remedy}
}

// DialsOutside is the warning of a run on the stock Go runtime whose clients may have tried the real network.
var DialsOutside = history.Warning{
	Kind: ServersUnreached, Subject: "p.Dial",
	Message: "a client has called p.Servers, and none has dialed through p.Dial; a library that dials by itself reaches no simulated server from one process",
	Remedy:  `give p.Dial to the library, run the test with zoobreak test, or give zootest.Hunt the option zootest.Setting("processes", "true")`,
}

// WhyItFails returns the reason why a strict test with a warning of that kind does not pass.
func WhyItFails(kind history.WarningKind) string {
	if GroupOf(kind) == MayBeBug {
		return fmt.Sprintf("the test is strict, and the warning %s may be a bug", kind)
	}
	return fmt.Sprintf("the test is strict at level 2, and the warning %s says that a part of it did not work", kind)
}

// FailsOutsideRuns reports whether a warning about a test as a whole, which no judge has seen, fails that test.
// At level 1 none does.
func FailsOutsideRuns(w history.Warning, strict Level) bool {
	return LevelOf(w) == Level2 && Fails(w, strict)
}
