package runchecks

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// BrokenAssumptions returns a warning for each way in which the declarations of a run have turned off a check.
func BrokenAssumptions(log *history.Log) []history.Warning {
	return slices.Concat(assumptionsOfQueues(log), unequalPermits(log), uncheckedViews(log), splitCounters(log), assumptionsOfTerms(log))
}

func brokenAssumption(subject, remedy, format string, args ...any) history.Warning {
	return history.Warning{Kind: warnings.AssumptionBroken, Subject: subject, Message: fmt.Sprintf(format, args...), Remedy: remedy}
}

// unequalPermits finds a lock whose limit is checked only against the greatest of several numbers.
func unequalPermits(log *history.Log) []history.Warning {
	first := map[string]*history.Fact{}
	for i := range log.Facts {
		f := &log.Facts[i]
		if f.Kind != factkind.DeclaredPermits || f.Guest == nil {
			continue
		}
		if other := first[string(f.Path)]; other == nil {
			first[string(f.Path)] = f
		} else if other.Guest.Permits != f.Guest.Permits {
			return []history.Warning{brokenAssumption("a lock has several numbers of permits", "declare the same number everywhere",
				"%s declared %d permits for %s, and %s declared %d, so only the greater limit is checked",
				log.HostName(other.Client), other.Guest.Permits, f.Path, log.HostName(f.Client), f.Guest.Permits)}
		}
	}
	return nil
}

// uncheckedViews finds a view of a node whose changes the history does not have.
func uncheckedViews(log *history.Log) []history.Warning {
	for i := range log.Facts {
		f := &log.Facts[i]
		isView := f.Kind == history.DeclaredData || f.Kind == history.DeclaredChildren
		if isView && (held.Within(f.Path, "/zookeeper") || f.Path == "/" && f.Kind == history.DeclaredData) {
			return []history.Warning{brokenAssumption("a view is of a built-in node", "declare views of the program's own nodes, with their full paths",
				"%s declared a view of %s, which is not checked because the node is ZooKeeper's own", log.HostName(f.Client), f.Path)}
		}
	}
	return nil
}

// splitCounters finds a name that is written both with and without fencing. Those are two counters, which lose no update to each other.
func splitCounters(log *history.Log) []history.Warning {
	first := map[string]*history.Op{}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.EffectWrite {
			continue
		}
		if other := first[op.Name]; other == nil {
			first[op.Name] = op
		} else if other.Fenced != op.Fenced {
			return []history.Warning{brokenAssumption("a counter is written with and without a token", "pass a token with every access of that name, or with none",
				"%s and %s wrote %s, once with a fencing token and once without, so they used two counters and cannot lose each other's updates",
				log.HostName(other.Client), log.HostName(op.Client), op.Name)}
		}
	}
	return nil
}

// assumptionsOfTerms looks at the holds that no rule compares, or that a token excuses.
func assumptionsOfTerms(log *history.Log) []history.Warning {
	if !slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.DeclaredLeader }) {
		return nil // most runs need no index
	}
	x := held.Of(log)
	terms := x.Holds()[len(x.Locks()):]
	return slices.Concat(fallingToken(x, terms), lockBesideTerm(x, terms))
}

// fallingToken finds a leader whose token does not fence off the one whose place it takes, although tokens excuse their overlap.
// A term that is declared late may be the older one, so the two count only if the second outlasts the first on a node of its own.
func fallingToken(x *held.Index, terms []*held.Hold) []history.Warning {
	if slices.ContainsFunc(x.Faults(), func(f held.Fault) bool { return f.Is("redeploy", "restore") }) {
		return nil // zxids begin again
	}
	for i, next := range terms {
		for _, old := range terms[:i] {
			if !old.Rivals(next) || old.Until < next.From || next.Token == 0 || next.Token >= old.Token || !old.Exclusive() {
				continue
			}
			if old.Node() != nil && next.Node() != nil && old.Node().Deleted < next.From && next.From < next.Node().Deleted {
				return []history.Warning{brokenAssumption("a later leader has a lower token", "declare a token that grows with each term, such as the czxid of the leader's node",
					"%s began to lead %s with token %d at %s, while the deposed %s still led with token %d, so fencing would refuse the wrong one",
					x.HostName(next.Client), next.Name, next.Token, next.At, x.HostName(old.Client), old.Token)}
			}
		}
	}
	return nil
}

// lockBesideTerm finds a name that one process declares only as a lock, and another at the same time only as an election.
func lockBesideTerm(x *held.Index, terms []*held.Hold) []history.Warning {
	declares := func(all []*held.Hold, like *held.Hold) bool {
		return slices.ContainsFunc(all, func(h *held.Hold) bool { return h.Client == like.Client && h.Name == like.Name })
	}
	for _, term := range terms {
		for _, lock := range x.Locks() {
			overlaps := lock.Name == term.Name && lock.From < term.Until && term.From < lock.Until
			if overlaps && !declares(terms, lock) && !declares(x.Locks(), term) {
				return []history.Warning{brokenAssumption("one name is both a lock and an election", "declare it in the same way in all programs",
					"%s led %s while %s held it as a lock, and no rule compares a leader with a holder", x.HostName(term.Client), term.Name, x.HostName(lock.Client))}
			}
		}
	}
	return nil
}
