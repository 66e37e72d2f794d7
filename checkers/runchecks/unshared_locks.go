package runchecks

import (
	"fmt"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// UnsharedLocks returns those warnings, for a run that has been judged. Clients that have used a volume can share
// a lock without any connection.
func UnsharedLocks(log *history.Log, findings []outcome.Finding, usedVolume bool) []history.Warning {
	if names := privateLockNames(log); len(names) > 1 {
		return []history.Warning{{
			Kind: warnings.InputSuspect, Subject: "names",
			Message: fmt.Sprintf("each client declares a lock of another name, such as %q and %q, so mutual exclusion is not checked", names[0], names[1]),
			Remedy:  "declare the name of the lock, which is the same in all clients, and not that of the client",
		}}
	}
	isIsolated := func(f outcome.Finding) bool { return f.Rule == "ME-belief" && overlapInIsolation(log, f.Evidence) }
	if !usedVolume && slices.ContainsFunc(findings, isIsolated) {
		return []history.Warning{{
			Kind: warnings.InputSuspect, Subject: "hosts",
			Message: "two clients got the lock at their first attempt, before any process had made a connection, so each may have locked something of its own",
			Remedy:  "keep a lock file in one of the role's volumes; each process has its own host, with its own /tmp and localhost",
		}}
	}
	return nil
}

// privateLockNames returns the name of each client's lock, if every client uses one lock repeatedly, and no other asks for it.
func privateLockNames(log *history.Log) []string {
	owners, attempts := map[string]int{}, map[int]int{}
	for i := range log.Ops {
		op := &log.Ops[i]
		if op.Kind != history.Acquire || op.Client == ProbeClient {
			continue
		}
		if owner, used := owners[op.Name]; used && owner != op.Client {
			return nil
		}
		owners[op.Name] = op.Client
		attempts[op.Client]++
	}
	const repeatedly = 3 // clients that choose among several locks can miss each other in fewer attempts
	if len(owners) == 0 || len(owners) != len(attempts) || sorting.Sorted(maps.Values(attempts))[0] < repeatedly {
		return nil
	}
	return sorting.Keys(owners)
}

// overlapInIsolation reports whether the evidence is the first two acquisitions of a run, and no connection came before them.
func overlapInIsolation(log *history.Log, evidence []uint64) bool {
	found, until := 0, uint64(0)
	for i := 0; i < len(log.Ops) && found < 2; i++ {
		op := &log.Ops[i]
		if op.Kind != history.Acquire {
			continue
		}
		if op.Client <= 0 || !slices.Contains(evidence, op.Call) {
			return false
		}
		found, until = found+1, max(until, op.Return)
	}
	return found == 2 && !slices.ContainsFunc(log.Facts, func(f history.Fact) bool {
		return f.Seq < until && (f.Kind == history.Dialed && f.Client > 0 || f.Kind == history.FaultOn)
	})
}
