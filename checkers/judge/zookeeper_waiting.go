package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// waitedFor decides whether a finding that is no failure of a process is about a quitter, or about something that waited for it.
func (j *judge) waitedFor(f *entry, q quitter) proof {
	cited := j.citedBy(f.Finding)
	own := slices.Contains(cited.processes, q.process)
	switch f.Rule {
	case string(recorded.Eventually), string(history.Hung), programs.Stuck:
		if f.Property != nil {
			return j.dependsOn(q, nodesRead(f.Property), nil)
		}
		return max(proofIf(own), j.dependsOn(q, j.awaitedBy(cited.processes, q), cited.processes))
	case string(recorded.Within):
		return j.missedDeadline(cited, q)
	case "item-processed":
		return j.unprocessedItem(cited, q)
	case programs.LockGranted, programs.LeaderElected, "permit-freed", "barrier-opens": // the others must get past one that has ended
		deserted := f.Rule == programs.LeaderElected && cited.hasExitOfEach()
		return proofIf(own && (!q.ended || deserted) || j.keepsAwaitedNode(q, cited.processes))
	case "service-recovers":
		return min(proofIf(q.process < 0), max(unclear, proofIf(own)))
	}
	if slices.ContainsFunc(builtInRules, func(r checkers.Rule) bool { return r.ID == f.Rule }) {
		return proofIf(own)
	}
	if slices.Contains(j.run.Custom, f.Checker) && (own || !j.onlyRead(q)) { // nothing says what such a checker expects
		return unclear
	}
	return none
}

func proofIf(holds bool) proof {
	if holds {
		return shown
	}
	return none
}

// failedWithout decides whether a process may have failed for want of what a quitter had still to do.
func (j *judge) failedWithout(x failure, q quitter) proof {
	if x.process == q.process || x.at < q.at {
		return none
	}
	waiters := slices.DeleteFunc(j.suspects(x), func(process int) bool { return process == q.process })
	nodes := slices.DeleteFunc(j.awaitedBy(waiters, q), func(a awaited) bool { return j.onlyPolled(q, a) })
	return min(unclear, j.dependsOn(q, nodes, waiters))
}

// onlyPolled reports whether a quitter that wrote nothing had itself kept reading a node that nobody writes. It had its chances
// to write that node, so that was not its task.
func (j *judge) onlyPolled(q quitter, a awaited) bool {
	reads := slices.DeleteFunc(j.requestsBetween(q.process, 0, q.at), func(op *history.Op) bool { return !a.concerns(op.Path) || !held.IsAnswered(op) })
	return len(reads) > 1 && j.onlyRead(q) && len(j.writersOf(a)) == 0
}

func (j *judge) missedDeadline(cited citation, q quitter) proof {
	due := held.First(cited.facts, func(f *history.Fact) bool { return f.Kind == factkind.DeclaredWithin })
	if due == nil || due.Guest.Statement.DuringFaults {
		return none
	}
	doers := j.declarers(func(f *history.Fact) bool {
		return f.Kind == factkind.DeclaredHappened && f.Guest.Statement.Name == due.Guest.Statement.Name
	})
	switch {
	case slices.Contains(doers, q.process) && (due.Client == q.process || !slices.Contains(doers, due.Client)):
		return j.allHaveQuit(doers)
	case len(doers) == 0, due.Client == q.process && !j.hasSubmitted(due):
		return unclear
	case due.Client == q.process:
		return none
	}
	return min(unclear, j.dependsOn(q, j.awaitedBy(doers, q), doers))
}

// hasSubmitted reports whether the process that stated a deadline has done its own part: it wrote something at that time, and
// lost no write.
func (j *judge) hasSubmitted(due *history.Fact) bool {
	writes := slices.DeleteFunc(j.requestsBetween(due.Client, due.At.Add(-held.Prompt), due.At.Add(held.Prompt)), func(op *history.Op) bool { return !isUpdate(op) })
	return len(writes) > 0 && !slices.ContainsFunc(writes, func(op *history.Op) bool { return !held.IsAnswered(op) })
}

// unprocessedItem is no matter of its producer, whose put was acknowledged.
func (j *judge) unprocessedItem(cited citation, q quitter) proof {
	put := held.First(cited.facts, func(f *history.Fact) bool { return f.Kind == factkind.DeclaredEnqueued })
	if put == nil {
		return none
	}
	consumers := j.declarers(func(f *history.Fact) bool { return f.Kind == factkind.DeclaredProcessed && f.Path == put.Path })
	switch {
	case slices.Contains(consumers, q.process):
		return j.allHaveQuit(consumers)
	case len(consumers) == 0 && !j.TakesPart(q.process, string(put.Path)):
		return unclear
	}
	return none
}

func (j *judge) declarers(declares func(*history.Fact) bool) (processes []int) {
	for i := range j.Facts {
		if f := &j.Facts[i]; declares(f) && !slices.Contains(processes, f.Client) {
			processes = append(processes, f.Client)
		}
	}
	return processes
}

// allHaveQuit is unclear if some are left. They should do the work, unless a quitter had taken it.
func (j *judge) allHaveQuit(workers []int) proof {
	for _, process := range workers {
		if !slices.ContainsFunc(j.quitters, func(q quitter) bool { return q.process == process }) {
			return unclear
		}
	}
	return shown
}

// awaited is a node that a process or a condition looks at.
type awaited struct {
	shape           wire.Path // its path without numbers
	listed, missing bool
}

// concerns reports whether a path is the node, a child that it lists, or another of a numbered series.
func (a awaited) concerns(p wire.Path) bool {
	p = shapeOf(p)
	return p == a.shape || a.listed && len(p) > 1 && p.Parent() == a.shape
}

func shapeOf(p wire.Path) wire.Path { return wire.Path(runchecks.Shape(string(p))) }

func nodesRead(v *recorded.Violation) (all []awaited) {
	for _, r := range v.Reads {
		all = append(all, awaited{shapeOf(wire.Path(r.Path)), r.Listed, !r.After.Exists})
	}
	return all
}

// awaitedBy returns the nodes that some processes watch, or have read since a quitter left. One that does neither waits for nobody.
func (j *judge) awaitedBy(processes []int, q quitter) (all []awaited) {
	for _, process := range processes {
		for _, op := range j.Requests(process, 0, held.Endless) {
			if process == q.process || !held.IsRead(op) || !isCall(op) || !held.IsAnswered(op) {
				continue
			}
			a := awaited{shapeOf(op.Path), held.IsListing(op), op.Code == wire.NoNode}
			if (op.CallAt > q.at || j.StillWatches(op)) && !slices.Contains(all, a) {
				all = append(all, a)
			}
		}
	}
	return all
}

// dependsOn decides whether some nodes, or the processes that look at them, depend on a quitter.
func (j *judge) dependsOn(q quitter, nodes []awaited, waiters []int) (best proof) {
	for _, a := range nodes {
		writers := j.writersOf(a)
		reads := func(op *history.Op) bool { return op.Path != "/" && a.concerns(op.Path) }
		switch {
		case slices.Contains(writers, q.process):
			best = max(best, j.allHaveQuit(writers))
		case slices.ContainsFunc(j.Requests(q.process, 0, held.Endless), reads):
			best = max(best, unclear)
		case len(writers) == 0 && (a.missing || a.listed): // the history does not show whose task that was
			best = max(best, unclear)
		}
	}
	if j.talksOtherwise(q.process) && slices.ContainsFunc(waiters, j.talksOtherwise) {
		best = max(best, unclear)
	}
	return best
}

// writersOf returns the processes that have changed a node, or have tried to.
func (j *judge) writersOf(a awaited) (all []int) {
	add := func(process int, p wire.Path) {
		if process != 0 && a.concerns(p) && !slices.Contains(all, process) {
			all = append(all, process)
		}
	}
	for i := range j.Ops {
		// Every process makes sure that its directories exist, so an attempt at that shows nothing.
		if op := &j.Ops[i]; op.Kind == history.Wire && (isUpdate(op) || held.IsDelete(op)) && op.Code != wire.NodeExists {
			add(op.Client, op.Path)
		}
	}
	for _, t := range j.Transactions() {
		for _, c := range t.Changes {
			add(t.Author, c.Path)
		}
	}
	return all
}

// talksOtherwise reports whether a process serves or calls others in a protocol that the history does not have.
func (j *judge) talksOtherwise(process int) bool { return process < 0 || j.hasDialed(process, false) }

func (j *judge) keepsAwaitedNode(q quitter, waiters []int) bool {
	nodes := j.awaitedBy(waiters, q)
	return slices.ContainsFunc(j.Nodes(), func(n *held.Node) bool {
		return n.Client == q.process && n.Exists() && slices.ContainsFunc(nodes, func(a awaited) bool { return a.concerns(n.Path) })
	})
}

// onlyRead reports whether all that the history shows of a process is that it has read nodes.
func (j *judge) onlyRead(q quitter) bool {
	calls := slices.DeleteFunc(j.requestsBetween(q.process, 0, clock.Never), func(op *history.Op) bool { return !isCall(op) })
	return len(calls) > 0 && !j.talksOtherwise(q.process) && !slices.ContainsFunc(calls, func(op *history.Op) bool { return !held.IsRead(op) })
}
