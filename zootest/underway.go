package zootest

import (
	"fmt"
	"maps"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

var stuckRule = checkers.Rule{
	ID: "program-stuck", Checker: "programs", Class: outcome.Bug, Severity: checkers.Progress, Threat: "waited for another client",
	Quote: "A program ends when all faults are over and some time has passed: who waits for a lock that is free gets it.",
}

// underway tracks the programs of a run that have not returned. A blocked program records nothing by itself.
type underway struct {
	mu         sync.Mutex
	goroutines map[int]string // by client
}

func (u *underway) run(p *Process, program func(*Process)) {
	u.set(p.Index(), thisGoroutine())
	defer u.set(p.Index(), "")
	program(p)
}

func (u *underway) set(client int, goroutine string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.goroutines == nil {
		u.goroutines = map[int]string{}
	}
	if u.goroutines[client] = goroutine; goroutine == "" {
		delete(u.goroutines, client)
	}
}

// observe records where each program that has not returned is blocked.
func (u *underway) observe(end *history.End) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, client := range slices.Sorted(maps.Keys(u.goroutines)) {
		function, place := whereIs(u.goroutines[client])
		end.Unfinished = append(end.Unfinished, history.Unfinished{Client: client, Function: function, Waits: []string{place}})
	}
}

// patience is for how long nobody may go on until who has not ended is stuck: the session of somebody who is gone must
// run out first, and a client connect again.
func patience(session time.Duration) time.Duration { return session + 4*time.Second }

// stuckChecker checks that every program ends once the faults are over.
func stuckChecker(session, settle time.Duration) checkers.Checker {
	return checkers.New(stuckRule.Checker, []checkers.Rule{stuckRule}, func(e *checkers.Evidence, r *checkers.Result) {
		turns, waits := turnsOf(e)
		r.Examined(turns)
		r.Threat(stuckRule.Threat, waits)
		if e.End == nil {
			r.Undecided(checkers.NoEnd)
			return
		}
		left, healed := e.End.Unfinished, lastHealed(e)
		if healed == nil || len(left) == 0 {
			return
		}
		end := healed.At.Add(settle)
		if e.Quiet(healed.At, end) <= patience(session) {
			return
		}
		r.Examined(len(left))
		waiting := map[string][]string{} // by the function: they are different failures
		evidence := map[string][]uint64{}
		for _, u := range left {
			process, function, place := checkers.ClientName(u.Client), u.Function, strings.Join(u.Waits, ", ")
			waiting[function] = append(waiting[function], fmt.Sprintf("that of %s waits at %s", process, place))
			evidence[function] = append(evidence[function], lastRequests(e, process)...)
		}
		for _, function := range slices.Sorted(maps.Keys(waiting)) {
			who := waiting[function]
			slices.Sort(who)
			r.Find(stuckRule.ID, "waits in "+function, outcome.Bug, slices.Concat(evidence[function], lastTurn(e), []uint64{healed.Seq}),
				"all faults were over at %s, and at %s programs have not ended: %s", healed.At, end, strings.Join(who, "; "))
		}
	})
}

// lastHealed is where all faults were over.
func lastHealed(e *checkers.Evidence) (healed *history.Fact) {
	for i := range e.Facts {
		if e.Facts[i].Kind == history.Healed {
			healed = &e.Facts[i]
		}
	}
	return healed
}

// lastRequests are what a process waits on, as far as anybody can tell: the last two that it has made about nodes, since it often takes one to
// look and one to watch, and the last deletion of the node that it asked for last.
func lastRequests(e *checkers.Evidence, process string) (evidence []uint64) {
	var requests []*history.Op
	for i := range e.Ops {
		if op := &e.Ops[i]; op.Kind == history.Wire && op.Path != "" && checkers.ClientName(op.Client) == process {
			requests = append(requests, op)
		}
	}
	if len(requests) == 0 {
		return nil
	}
	for _, op := range requests[max(0, len(requests)-2):] {
		evidence = append(evidence, op.Call)
	}
	if deleted := lastDeletion(e, string(requests[len(requests)-1].Path)); deleted != nil {
		evidence = append(evidence, deleted.Seq)
	}
	return evidence
}

// lastDeletion is where a node was deleted last, on the first server that did it.
func lastDeletion(e *checkers.Evidence, node string) (last *history.Fact) {
	for i := range e.Facts {
		if f := &e.Facts[i]; f.Kind == history.NodeDeleted && string(f.Path) == node && (last == nil || f.Zxid > last.Zxid) {
			last = f
		}
	}
	return last
}

// lastTurn is the last grant of a lock, and its release if there was one: they say whether there is anybody to wait for.
func lastTurn(e *checkers.Evidence) (evidence []uint64) {
	var grant *history.Op
	for i := range e.Ops {
		if op := &e.Ops[i]; op.Kind == history.Acquire && op.Status == history.OK && (grant == nil || op.Return > grant.Return) {
			grant = op
		}
	}
	if grant == nil {
		return nil
	}
	for i := range e.Ops {
		if op := &e.Ops[i]; op.Kind == history.Release && op.Client == grant.Client && op.Call > grant.Return {
			return []uint64{grant.Call, op.Call}
		}
	}
	return []uint64{grant.Call}
}

// turnsOf counts grants of locks, and those for which somebody else's release had to come first.
func turnsOf(e *checkers.Evidence) (turns, waits int) {
	var releases []uint64
	for i := range e.Ops {
		if op := &e.Ops[i]; op.Kind == history.Release && op.Return > 0 {
			releases = append(releases, op.Return)
		}
	}
	slices.Sort(releases)
	for i := range e.Ops {
		op := &e.Ops[i]
		if op.Kind != history.Acquire || op.Status != history.OK {
			continue
		}
		turns++
		next, _ := slices.BinarySearch(releases, op.Call+1)
		if next < len(releases) && releases[next] < op.Return {
			waits++
		}
	}
	return turns, waits
}

// thisGoroutine is how stacks name the running goroutine: "goroutine 7 ".
func thisGoroutine() string {
	var b [64]byte
	return goroutineName.FindString(string(b[:runtime.Stack(b[:], false)]))
}

var (
	goroutineName = regexp.MustCompile(`^goroutine \d+ `)
	stackFrame    = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(\S+):(\d+)`)
)

// whereIs says where in somebody's code a goroutine waits: in which function, and at which line, called from which one
// of the program.
func whereIs(name string) (function, place string) {
	b := make([]byte, 4<<20)
	for _, stack := range strings.Split(string(b[:runtime.Stack(b, true)]), "\n\n") {
		if !strings.HasPrefix(stack, name) {
			continue
		}
		var line, in string
		for _, f := range stackFrame.FindAllStringSubmatch(stack, -1) {
			if strings.HasSuffix(f[1], ".(*underway).run") {
				break
			}
			module, _, _ := strings.Cut(f[1], "/")
			line, in = path.Base(f[2])+":"+f[3], path.Base(f[1])
			if function == "" && (strings.Contains(module, ".") && strings.Contains(f[1], "/")) {
				function, place = in, fmt.Sprintf("%s (%s)", line, in)
			}
		}
		if function == "" {
			return in, line
		}
		if !strings.Contains(place, line) {
			place += ", called from " + line
		}
		return function, place
	}
	return "a place that is not known", "a place that is not known"
}
