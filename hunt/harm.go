package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// harm orders the list of a hunt's bugs. The lowest value is the worst.
type harm int

const (
	frozenRun   harm = iota // nothing else can be found before this is repaired
	wrongResult             // such as lost data, two holders, or a failed assertion
	crash
	stall
	hangAtShutdown
	nuisance // such as a logged exception or a leak
	limitation
	libraryDefect
)

// holderRules are broken when two programs hold one lock or leadership.
var holderRules = []string{
	"ME-effect", "ME-effect-fenced", "ME-belief", "U6-phantom-acquire", "lock-linearizable", "one-holder", "holder-notified",
	programs.GrantIsLive, programs.LeaderNotified,
}

// harmOfRule has the rules whose kind does not give their harm.
var harmOfRule = map[string]harm{
	"item-processed": wrongResult,

	string(history.Crashed):       crash,
	string(history.GuestPanicked): crash,
	"program-panic":               crash,
	runchecks.BackgroundCrash:     crash,
	runchecks.BusyThread:          crash,
	programs.BusyLoop:             crash,

	"U7-orphan-node":     stall,
	programs.Stuck:       hangAtShutdown,
	string(history.Hung): hangAtShutdown,

	programs.Rests:          nuisance,
	programs.GoroutineLeak:  nuisance,
	programs.ConnectionLeak: nuisance,
}

var nuisances = []history.WarningKind{warnings.LoggedError, warnings.UnhandledException, warnings.RetryStorm}

func (f *Found) harm() harm {
	x := f.Finding
	listed, isListed := harmOfRule[x.Rule]
	switch {
	case costly(x):
		return frozenRun
	case x.Defect != "" || knownInRelease(x):
		return libraryDefect
	case x.Class == outcome.Limitation:
		return limitation
	case f.isDeadlock():
		return stall
	case slices.Contains(nuisances, x.Warning):
		return nuisance
	case isListed:
		return listed
	case judge.KindOf(x) == recorded.Progress && !isAboutHolders(x):
		return stall
	}
	return wrongResult
}

// harmAsCause decides which of the findings of one bug gives it its name. A thread that has died and a known deadlock explain a
// stall, although they are listed no earlier.
func (f *Found) harmAsCause() harm {
	if f.Finding.Defect == "" && (f.Finding.Warning == warnings.UnhandledException || f.isDeadlock()) {
		return crash
	}
	return f.harm()
}

// isDeadlock reports whether a process has shown threads that wait for each other.
func (f *Found) isDeadlock() bool {
	return f.Outcome != nil && f.Outcome.History != nil && slices.ContainsFunc(f.Outcome.History.Facts, func(x history.Fact) bool {
		return x.Guest != nil && x.Guest.Failure != nil && x.Guest.Failure.Deadlock && slices.Contains(f.Finding.Evidence, x.Seq)
	})
}

func isAboutHolders(f outcome.Finding) bool { return slices.Contains(holderRules, f.Rule) }
