package lab

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Activity is what the workers have done. It depends on real time and on their number.
type Activity struct {
	Runs       int       // that have ended with an answer
	FirstEnded time.Time // that run has paid for the archives and the start-up
	Audits     int       // that are under way
	// ByPurpose counts all requests that a worker was given.
	ByPurpose map[string]int

	unshared map[string]int // the runs that have repeated a start-up, by the reason
}

// Activity returns a copy of the counts so far.
func (l *Lab) Activity() Activity {
	l.mu.Lock()
	defer l.mu.Unlock()
	a := l.activity
	a.ByPurpose, a.unshared = maps.Clone(a.ByPurpose), maps.Clone(a.unshared)
	return a
}

// Purposes returns the line of verbose output that counts the runs.
func (a Activity) Purposes() string {
	var parts []string
	sum := 0
	for _, p := range sorting.Keys(a.ByPurpose) {
		parts, sum = append(parts, fmt.Sprint(a.ByPurpose[p], " ", p)), sum+a.ByPurpose[p]
	}
	return fmt.Sprintf("Runs by purpose, %d in all: %s.", sum, cmp.Or(strings.Join(parts, ", "), "none"))
}

// Unshared says why many runs repeat their start-up, or returns "". A few do in any hunt.
func (a Activity) Unshared() string {
	const few, oneIn = 2, 3
	for _, why := range sorting.Keys(a.unshared) {
		if runs := a.unshared[why]; runs > few && runs*oneIn >= a.Runs {
			return fmt.Sprintf("%d of %d runs have repeated the start-up: %s", runs, a.Runs, why)
		}
	}
	return ""
}

// RecordSeeds returns a function that gives the trials which seeds have made since. No run may be under way at either call.
func (l *Lab) RecordSeeds() func() []trial.Trial {
	l.seeds = []trial.Trial{}
	return func() []trial.Trial { return l.seeds }
}

// count takes in what came of one request.
func (l *Lab) count(t trial.Trial, x trial.Result) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if x.Sent {
		l.activity.ByPurpose[t.Purpose.Name]++
	}
	if x.Outcome == nil || x.Lost {
		return
	}
	if l.seeds != nil && slices.Contains([]trial.Purpose{trial.Search, trial.Observe, trial.Repeat}, t.Purpose) {
		l.seeds = append(l.seeds, t)
	}
	l.activity.Runs++
	if l.activity.Runs == 1 {
		l.activity.FirstEnded = time.Now()
	}
	why := x.Unshared
	if isolation := l.auditOf(t.Of.Key()).isolation; isolation != nil && ofProcesses(x.Outcome) {
		why = isolation.Reason
	} else if x.Snapshot.Why != "" && x.Snapshot.Why != tape.NoneYet {
		why = x.Snapshot.Why
	}
	if why != "" {
		l.activity.unshared[why]++
	}
	for _, f := range x.Outcome.Findings() {
		if f.Rule == programs.BusyLoop && !slices.Contains(l.loops, f.Signature) {
			l.loops = append(l.loops, f.Signature)
		}
	}
}

func (l *Lab) countAudits(change int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.activity.Audits += change
}
